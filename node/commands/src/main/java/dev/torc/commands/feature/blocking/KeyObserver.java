package dev.torc.commands.feature.blocking;

import dev.torc.store.Change.Cause;

/** Hears what happens to one key. All methods run with the key's partition locked. */
interface KeyObserver {
    /** Called when the key has changed. */
    default void changed(Cause cause) {}

    /** Called when values that clients are loading for the key have become out of date. */
    default void outdated() {}

    /** Called before the key's record goes, because its database is emptied or swapped. */
    default void leaving() {}

    /**
     * Called after the key's database was swapped, if the key has a record now.
     *
     * @param isVolatile whether the record has an expiry time, and may have expired
     */
    default void arrived(boolean isVolatile) {}
}
