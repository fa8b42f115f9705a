package dev.torc.store;

/**
 * How a value was written, as far as that decides its {@link KeyClass}. Like an expiry time, the origin is an attribute
 * of the entry, and a plain SET resets it.
 */
public enum Origin {
    /** Stored unconditionally, as a cache stores what it has loaded. */
    PLAIN,
    /** Accumulated by commands such as INCR, SETBIT or PFADD, so no database has a copy. */
    BUILT,
    /** Stored conditionally or by a script, as locks are. */
    CONDITIONAL;

    /** Returns the origin of a record's value. */
    public static Origin of(long record) {
        return Extension.originOf(Record.extension(record));
    }
}
