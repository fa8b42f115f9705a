package dev.torc.copy;

import dev.torc.text.Plural;
import java.util.Locale;

/** A reason why a target lacks something of its source. */
public enum Loss {
    TYPES("key whose value the target cannot store", "keys whose values the target cannot store"),
    REFUSED("key that the target has refused", "keys that the target has refused"),
    EVICTED("key that the target has evicted", "keys that the target has evicted"),
    FIELD_TTLS("hash whose fields do not expire at the target", "hashes whose fields do not expire at the target"),
    ATTRIBUTES(
            "key without its tags, FRESH time or memcached's flags",
            "keys without their tags, FRESH time or memcached's flags"),
    IDEMPOTENT_IDS("stream without its idempotent ids", "streams without their idempotent ids"),
    FUNCTIONS("library of functions", "libraries of functions"),
    SHIELD_RULES("rule of the shield", "rules of the shield"),
    PLACEMENT_RULES("placement rule", "placement rules"),
    INDEXES("search index", "search indexes"),
    USERS("user", "users"),
    SCRIPTS(
            "cached script, which clients load again after NOSCRIPT",
            "cached scripts, which clients load again after NOSCRIPT"),
    COMMANDS("command without keys that has failed", "commands without keys that have failed");

    private final String one;
    private final String description;

    Loss(String one, String description) {
        this.one = one;
        this.description = description;
    }

    /** Returns a number with what it counts, such as "1 user". */
    public String counted(long count) {
        return Plural.grouped(count, one, description);
    }

    /** Returns what is counted, as a plural. */
    public String description() {
        return description;
    }

    /** Returns the name in options, JSON and metrics. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
