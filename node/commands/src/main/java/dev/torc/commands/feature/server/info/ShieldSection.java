package dev.torc.commands.feature.server.info;

import dev.torc.commands.feature.shield.ActiveRule.Counter;
import dev.torc.commands.feature.shield.Shield;
import java.util.stream.Stream;

/** INFO's section about the shield. A server that has no rule and has counted nothing has none. */
final class ShieldSection {
    private ShieldSection() {}

    static void shield(InfoSource now, InfoText out) {
        Shield shield = Shield.of(now.server());
        if (shield.rules().isEmpty() && Stream.of(Counter.values()).allMatch(figure -> shield.total(figure) == 0)) {
            return;
        }
        out.section("Shield");
        out.field("shield_rules", shield.rules().size())
                .field("shield_stored_rules", shield.store().all().size());
        for (Counter figure : Counter.values()) {
            out.field(figure.field(), shield.total(figure));
        }
    }
}
