package dev.torc.store;

/**
 * The expiry time that a client has set for an entry which the shield expires earlier.
 *
 * <p>An {@link Extension}'s fresh-until field can hold this mark. The mark repeats some bits of the entry's real expiry
 * time, so that it lapses when that time changes.
 *
 * <pre>
 * bits 60-63  6
 * bits 16-59  the client's expiry time in Unix milliseconds, or 0 for none
 * bits  0-15  the low bits of the real expiry time
 * </pre>
 *
 * <p>If the value's FRESH time ends before its real expiry time, the mark holds both times relative to that:
 *
 * <pre>
 * bits 60-63  5
 * bits 25-59  how many milliseconds later the client's expiry time is, or 0 for none
 * bits  8-24  how many milliseconds earlier the FRESH time ends
 * bits  0-7   the low bits of the real expiry time
 * </pre>
 */
public final class ProvisionalMark {
    private static final long PREFIX = 6;
    private static final long TIME_MAX = (1L << 44) - 1;

    private static final long RELATIVE_PREFIX = 5;
    private static final long LATER_MS_MAX = (1L << 35) - 1;
    private static final long EARLIER_MS_MAX = (1L << 17) - 1;

    /** Replaces a relative FRESH time whose expiry time is unknown, so that the value is refreshed early, not late. */
    private static final long LONG_AGO = Extension.STALE + 1;

    private ProvisionalMark() {}

    /**
     * Returns the fresh-until field that marks an entry, or the plain FRESH time if relative times do not fit. Times
     * after the year 2527 are clamped.
     */
    static long of(long clientMs, long realMs, long freshUntilMs) {
        if (freshUntilMs >= realMs) {
            return PREFIX << 60 | Math.clamp(clientMs, 0, TIME_MAX) << 16 | realMs & 0xFFFF;
        }
        long laterMs = clientMs == Record.NEVER ? 0 : clientMs - realMs;
        long earlierMs = realMs - freshUntilMs;
        return laterMs > LATER_MS_MAX || earlierMs > EARLIER_MS_MAX
                ? freshUntilMs
                : RELATIVE_PREFIX << 60 | laterMs << 25 | earlierMs << 8 | realMs & 0xFF;
    }

    /** Returns whether an extension, which may be 0, has a mark. It may have lapsed. */
    public static boolean isIn(long extension) {
        return is(Extension.freshField(extension));
    }

    private static boolean is(long field) {
        return field >>> 60 == PREFIX || isRelative(field);
    }

    private static boolean isRelative(long field) {
        return field >>> 60 == RELATIVE_PREFIX;
    }

    private static boolean isValid(long field, long realMs) {
        return is(field) && realMs != Record.NEVER && ((field ^ realMs) & (isRelative(field) ? 0xFF : 0xFFFF)) == 0;
    }

    /** Returns a fresh-until field without its mark. */
    static long strip(long field) {
        return isRelative(field) ? LONG_AGO : is(field) ? Extension.ALWAYS : field;
    }

    /** Returns until when the value of any record is fresh, in Unix milliseconds. */
    public static long freshUntilMs(long record) {
        long field = Extension.freshField(Record.extension(record));
        return isRelative(field) && isValid(field, Record.expireAtMs(record))
                ? Record.expireAtMs(record) - (field >>> 8 & EARLIER_MS_MAX)
                : strip(field);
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
        if (!isValid(mark, realMs)) {
            return realMs;
        }
        if (isRelative(mark)) {
            long laterMs = mark >>> 25 & LATER_MS_MAX;
            return laterMs == 0 ? Record.NEVER : realMs + laterMs;
        }
        long clientMs = mark >>> 16 & TIME_MAX;
        return clientMs == 0 ? Record.NEVER : clientMs;
    }
}
