package dev.torc.store.curve;

import java.util.Locale;

/** Why a read did not find its key. */
public enum MissCause {
    /** The key was never stored, or so long ago that the sample has forgotten it. */
    FIRST_USE,
    EXPIRED,
    EVICTED,
    /** A command deleted the key, emptied its database, or invalidated one of its tags. */
    INVALIDATED;

    /** Returns the name in INFO and in metrics, such as {@code first_use}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
