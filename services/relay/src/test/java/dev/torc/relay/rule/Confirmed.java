package dev.torc.relay.rule;

import java.util.Locale;

/** The values of {@code replicas-confirm}. Each includes those before it. */
public enum Confirmed {
    INVALIDATIONS,
    DELETES,
    WRITES;

    public String setting() {
        return name().toLowerCase(Locale.ROOT);
    }
}
