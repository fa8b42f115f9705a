package dev.torc.copy;

import java.util.Locale;

/** A reason why a target lacks something of its source. */
public enum Loss {
    TYPES("keys whose values the target cannot store"),
    REFUSED("keys that the target has refused"),
    EVICTED("keys that the target has evicted"),
    FIELD_TTLS("hashes whose fields do not expire at the target"),
    ATTRIBUTES("keys without their tags, FRESH time or memcached's flags"),
    IDEMPOTENT_IDS("streams without their idempotent ids"),
    FUNCTIONS("libraries of functions"),
    USERS("users"),
    SCRIPTS("cached scripts, which clients load again after NOSCRIPT"),
    COMMANDS("commands without keys that have failed");

    private final String description;

    Loss(String description) {
        this.description = description;
    }

    /** Returns what is counted, as a plural that follows a number. */
    public String description() {
        return description;
    }

    /** Returns the name in options, JSON and metrics. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
