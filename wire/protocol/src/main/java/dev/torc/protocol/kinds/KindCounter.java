package dev.torc.protocol.kinds;

import java.util.Locale;

/** What a server counts for a kind of keys. */
public enum KindCounter {
    /** SETs that followed a miss. */
    LOADS,
    /** Loads that ended when another load had stored the key already. */
    DUPLICATE_LOADS,
    /** Loads that ended after a delete, and so may have stored an old value. */
    LATE_SETS,
    /** Loads that began with EXISTS alone. The shield does not count those. */
    LOADS_AFTER_EXISTS,
    /** The longest time from a miss to its SET. It is a maximum, not a sum. */
    LONGEST_LOAD_MS,
    /** SETs that followed a hit, or no read at all. */
    WRITES_WITHOUT_MISS,
    /** SET NX without a miss before it. That is how most locks are taken. */
    CLAIMS,
    /** Deletes of short values that SET NX had stored after a miss. That is how the other locks end. */
    RELEASES,
    /** Commands that change a string in place, like INCR, or use it up, like GETDEL. */
    EDITS,
    /** Writes and stored keys that are no strings. */
    OTHER_TYPES,
    /** Stored strings that were looked at, and expire. */
    WITH_TTL,
    /** Stored strings that were looked at, and never expire. */
    WITHOUT_TTL,
    /** Events that stood for several, because the server was busy and followed a sample of its keys. */
    SAMPLED;

    /** Returns the name in a reply. */
    public String field() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns what two figures make together. */
    public long join(long one, long other) {
        return this == LONGEST_LOAD_MS ? Math.max(one, other) : one + other;
    }
}
