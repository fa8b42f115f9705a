package dev.torc.app.growth;

import dev.torc.commands.feature.combinations.Combination;
import dev.torc.commands.feature.combinations.NamePattern;
import dev.torc.terminal.Json;
import dev.torc.text.Plural;

/** Keys that no rule keeps together. They have got CROSSSLOT, or will get it once they move apart. */
public record MissingRule(Combination combination, long errors, long ageSeconds) {
    MissingRule plus(MissingRule other) {
        MissingRule latest = ageSeconds <= other.ageSeconds ? this : other;
        return new MissingRule(latest.combination, errors + other.errors, latest.ageSeconds);
    }

    public String text() {
        String problem = errors == 0
                ? " uses keys that are on one shard only by chance, and can fail when slots migrate"
                : " got CROSSSLOT " + Plural.grouped(errors, "time") + ", most recently "
                        + Plural.grouped(ageSeconds, "second") + " ago";
        return combination.origin() + problem + ".\n  To keep its keys on one shard: " + combination.remedy()
                + "\n  To dismiss this: torc cluster combinations --forget " + combination.id();
    }

    public Json data() {
        return new Json()
                .put("id", combination.id())
                .put("database", combination.db())
                .put(
                        "keys",
                        combination.keys().stream().map(NamePattern::encoded).toList())
                .put("command", combination.command())
                .put("client", combination.client())
                .put("errors", errors)
                .put("ageSeconds", ageSeconds)
                .put("remedy", combination.remedy());
    }
}
