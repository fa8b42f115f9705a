package dev.torc.app.up;

import java.util.Locale;

/** What a machine runs, in the order in which they stop. */
enum Part {
    PROXY,
    NODE,
    MANAGER;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
