package dev.torc.store;

import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;

/**
 * How a value was written, as far as that decides its {@link KeyClass}. The origin is part of the entry's
 * {@link Extension}, so it travels with the entry, and a plain SET resets it.
 */
public enum Origin {
    /** Stored unconditionally, as a cache stores what it has loaded. */
    PLAIN,
    /** Accumulated by commands such as INCR, SETBIT or PFADD, so no database has a copy. */
    BUILT,
    /** Stored conditionally or by a script, as locks are. Also a built hash whose fields all have a TTL. */
    CONDITIONAL,
    /** A plain hash whose fields all have a TTL. */
    EXPIRING_FIELDS;

    private static final int HYPERLOGLOG_MAGIC = 'H' | 'Y' << 8 | 'L' << 16 | 'L' << 24;
    private static final int HYPERLOGLOG_HEADER_BYTES = 16;
    private static final int INTEGER_BYTES_MAX = 20;
    private static final long[] EXTENSIONS = new long[values().length];

    static {
        for (Origin origin : values()) {
            long address = NativeBuffer.permanent(Extension.BYTES_MAX).address();
            EXTENSIONS[origin.ordinal()] = new Extension().origin(origin).write(address);
        }
    }

    /** Returns the origin of a record's value. */
    public static Origin of(long record) {
        return Extension.originOf(Record.extension(record));
    }

    /** Returns the address of a constant {@link Extension} with only this origin, or 0 for {@link #PLAIN}. */
    public long extension() {
        return EXTENSIONS[ordinal()];
    }

    /** Returns the origin that a hash has after an edit, which depends on whether all its fields have a TTL. */
    public Origin ofHash(boolean allFieldsExpire) {
        return switch (this) {
            case PLAIN, EXPIRING_FIELDS -> allFieldsExpire ? EXPIRING_FIELDS : PLAIN;
            case BUILT, CONDITIONAL -> allFieldsExpire ? CONDITIONAL : BUILT;
        };
    }

    /**
     * Returns the extension for a string whose source records no origins, such as Redis. An integer without a TTL and a
     * HyperLogLog count as built, unless they have an extension already.
     */
    public static long assume(long extension, long value, int length, long expireAtMs) {
        boolean looksBuilt = extension == 0
                && (length >= HYPERLOGLOG_HEADER_BYTES && Memory.getInt(value) == HYPERLOGLOG_MAGIC
                        || expireAtMs == Record.NEVER && isInteger(value, length));
        return looksBuilt ? BUILT.extension() : extension;
    }

    private static boolean isInteger(long value, int length) {
        if (length == 0 || length > INTEGER_BYTES_MAX) {
            return false;
        }
        for (int i = length > 1 && Memory.getByte(value) == '-' ? 1 : 0; i < length; i++) {
            int digit = Memory.getByte(value + i) - '0';
            if (digit < 0 || digit > 9) {
                return false;
            }
        }
        return true;
    }
}
