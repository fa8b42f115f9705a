package dev.torc.store;

/**
 * The expiry time that a client has set for an entry which the shield expires earlier.
 *
 * <p>From {@link FormatLevel#PROVISIONAL_MARKS} on, an {@link Extension}'s fresh-until field can hold this mark. None
 * is written while an older server is known. A journal effect cannot change its length, so one that joins later may
 * still get a mark, and reads it as "fresh for millions of years". The mark repeats some bits of the entry's real
 * expiry time, so that it lapses when such a server changes that time.
 *
 * <pre>
 * bits 60-63  6
 * bits 16-59  the client's expiry time in Unix milliseconds, or 0 for none
 * bits  0-15  the low bits of the real expiry time
 * </pre>
 */
public final class ProvisionalMark {
    private static final long PREFIX = 6;
    private static final long TIME_MAX = (1L << 44) - 1;

    private ProvisionalMark() {}

    /** Returns the fresh-until time that marks an entry. Times after the year 2527 are clamped. */
    static long of(long clientExpireAtMs, long realExpireAtMs) {
        return PREFIX << 60 | Math.clamp(clientExpireAtMs, 0, TIME_MAX) << 16 | realExpireAtMs & 0xFFFF;
    }

    /** Returns whether an extension, which may be 0, has a mark. It may have lapsed. */
    public static boolean isIn(long extension) {
        return is(Extension.freshField(extension));
    }

    static boolean is(long freshUntilMs) {
        return freshUntilMs >>> 60 == PREFIX;
    }

    /** Returns whether an extension, which may be 0, holds anything that a client has set. */
    public static boolean hasOtherData(long extension) {
        return Extension.length(extension) > (isIn(extension) ? Extension.HEAD + Long.BYTES : 0);
    }

    /** Returns whether a record expires earlier than its client has asked for. */
    public static boolean isOn(long record) {
        return clientExpireAtMs(record) != Record.expireAtMs(record);
    }

    /** Returns the expiry time of any record as clients see it: Unix milliseconds or {@link Record#NEVER}. */
    public static long clientExpireAtMs(long record) {
        long layout = Record.layout(record);
        long realMs = Record.expireAtMs(record, layout);
        long mark = Extension.freshField(Record.extension(record, layout));
        if (!is(mark) || (short) mark != (short) realMs || realMs == Record.NEVER) {
            return realMs;
        }
        long clientMs = mark >>> 16 & TIME_MAX;
        return clientMs == 0 ? Record.NEVER : clientMs;
    }
}
