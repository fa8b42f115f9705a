package dev.torc.commands.feature.shield;

import dev.torc.memory.Memory;
import dev.torc.settings.ShieldRule;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds the rule of a key. It never changes; other rules make another set. */
final class RuleSet {
    /**
     * Of several rules for one key a strict one counts, then one with WITHIN, and then the one with the longest time.
     */
    static final Comparator<ShieldRule> SAFEST_FIRST = Comparator.comparing(ShieldRule::isStrict)
            .thenComparing(rule -> !rule.isAdaptive())
            .thenComparingInt(ShieldRule::withinMs)
            .reversed();

    static final RuleSet EMPTY = new RuleSet(List.of());

    private final List<ActiveRule> all;

    /** The rules by the first byte of their keys, so that most other keys meet no pattern. */
    private final ActiveRule[][] byFirstByte = new ActiveRule[256][];

    RuleSet(List<ActiveRule> rules) {
        this.all = List.copyOf(rules);
        List<ActiveRule> sorted = all.stream()
                .sorted(Comparator.comparing(ActiveRule::rule, SAFEST_FIRST))
                .toList();
        for (int i = 0; i < byFirstByte.length; i++) {
            byte first = (byte) i;
            byFirstByte[i] =
                    sorted.stream().filter(rule -> rule.mayBeginWith(first)).toArray(ActiveRule[]::new);
        }
    }

    List<ActiveRule> all() {
        return all;
    }

    @Nullable ActiveRule of(long key, int length) {
        for (ActiveRule rule : byFirstByte[length == 0 ? 0 : Memory.getByte(key) & 0xFF]) {
            if (rule.matches(key, length)) {
                return rule;
            }
        }
        return null;
    }
}
