package dev.torc.protocol.request;

/**
 * Limits for a client's requests, checked before memory is allocated.
 *
 * @param authenticated whether the client may send requests of any size; if not, at most 10 arguments of 16 KiB
 * @param maxBulkLength {@code proto-max-bulk-len}: the longest argument, in bytes
 * @param maxArguments the most arguments of one request
 */
public record RequestLimits(boolean authenticated, int maxBulkLength, int maxArguments) {
    /** Longest inline request and longest line of a RESP header, in bytes without the line end. */
    public static final int MAX_LINE = 64 << 10;

    /** Most arguments in a request of a client that has not logged in. */
    public static final int UNAUTHENTICATED_ARGUMENTS = 10;

    /** Longest argument of a client that has not logged in, in bytes. */
    public static final int UNAUTHENTICATED_BULK = 16384;

    /** Smallest value of a limit. The parser's fast path does not check arguments below it. */
    private static final int MIN_LIMIT = 1024;

    public RequestLimits {
        if (maxBulkLength < MIN_LIMIT || maxArguments < MIN_LIMIT) {
            throw new IllegalArgumentException(
                    "limits " + maxBulkLength + " and " + maxArguments + " (expected: at least " + MIN_LIMIT + ")");
        }
    }

    /** Redis's default length of an argument, and Torc's own limit on their number. */
    public static final RequestLimits DEFAULT = new RequestLimits(true, 512 << 20, 4 << 20);

    /** Returns the lower limits for clients that have not logged in. */
    public RequestLimits unauthenticated() {
        return new RequestLimits(false, maxBulkLength, maxArguments);
    }
}
