package dev.torc.commands.data.collection;

/**
 * The cursor of HSCAN, SSCAN and ZSCAN. A position is valid only in the order that produced it, and a failover,
 * migration or restart may change that order. The scan then restarts, which repeats elements and skips none.
 *
 * <pre>
 *   bit  52 51      50 … 32   31 … 0
 *        restarts   order     position
 * </pre>
 *
 * @param order a fingerprint of the collection's order; never 0, which the cursors of earlier releases have there
 */
record ElementCursor(int restarts, int order, long position) {
    private static final int ORDER_SHIFT = 32;
    private static final int ORDER_MASK = (1 << 19) - 1;
    private static final int RESTARTS_SHIFT = 51;
    private static final int RESTARTS_MAX = 3;

    /** Returns where a client's cursor continues in a collection with this {@code scanOrder}. */
    static ElementCursor resume(long number, int scanOrder) {
        int order = Math.max(1, scanOrder & ORDER_MASK);
        int restarts = (int) (number >>> RESTARTS_SHIFT) & RESTARTS_MAX;
        if ((number >>> ORDER_SHIFT & ORDER_MASK) == order) {
            return new ElementCursor(restarts, order, number & 0xFFFFFFFFL);
        }
        return new ElementCursor(number == 0 ? 0 : restarts + 1, order, 0);
    }

    /** Whether the scan must end with this page. A client that alternates between nodes would restart forever. */
    boolean mustFinish() {
        return restarts > RESTARTS_MAX;
    }

    /** Returns the client's cursor for a later position, or 0 for the position 0, which ends the scan. */
    long numberAt(long next) {
        return next == 0 ? 0 : (long) restarts << RESTARTS_SHIFT | (long) order << ORDER_SHIFT | next;
    }
}
