package dev.torc.commands.feature.hosting;

/**
 * The cursor of SCAN through the proxy. It has all that any proxy needs to go on. It stays below 2^53, because
 * JavaScript and PHP keep it in a floating-point number.
 *
 * <pre>
 *   bit  52   51        50        49 … 12                   11 … 0
 *        0    the node's cursor, 40 bits                    node
 *        1    bySlots   rounded   its upper 38 bits of 52   node
 * </pre>
 *
 * <p>Redis counts its cursors from below, so they are short. Torc's cursor is a place in the order of hashes. Its lower
 * bits are 0 unless a hash slot has some 100,000 keys. Then it is rounded down, which repeats a key at times and never
 * skips one.
 *
 * @param bySlots whether the scan goes from slot to slot; otherwise it goes from shard to shard
 * @param node by slots, the short name of the process that has made the position; otherwise the shard's index
 * @param position the node's cursor
 * @param isRounded whether the position lies before the one that the node has named
 */
public record ScanCursor(boolean bySlots, int node, long position, boolean isRounded) {
    private static final int NODE_BITS = 12;
    private static final int SHORT_BITS = 40;
    private static final int DROPPED_BITS = 14;

    private static final long LONG = 1L << 52;
    private static final long BY_SLOTS = 1L << 51;
    private static final long ROUNDED = 1L << 50;

    public static final int SHARDS_MAX = 1 << NODE_BITS;

    /** The least COUNT behind a rounded cursor. A page of the repeated keys alone would lead to the same cursor. */
    public static final int COUNT_IF_ROUNDED = 200;

    /** Reads a client's cursor. The longer ones of earlier releases have the first form. */
    public static ScanCursor of(long number) {
        int node = (int) (number & SHARDS_MAX - 1);
        if (number >>> 52 != 1) {
            return new ScanCursor(false, node, number >>> NODE_BITS, false);
        }
        long position = (number & ROUNDED - 1) >>> NODE_BITS << DROPPED_BITS;
        return new ScanCursor((number & BY_SLOTS) != 0, node, position, (number & ROUNDED) != 0);
    }

    /** Whether a server's cursor fits into a client's. That of another proxy may not. */
    public static boolean canHold(long position) {
        return position >>> 52 == 0;
    }

    /** Returns the client's cursor for a position. It is never 0, which ends a scan. */
    public static long number(boolean bySlots, int node, long position) {
        if (!bySlots && position != 0 && position >>> SHORT_BITS == 0) {
            return position << NODE_BITS | node;
        }
        long upper = position >>> DROPPED_BITS;
        long rounded = upper << DROPPED_BITS == position ? 0 : ROUNDED;
        return LONG | (bySlots ? BY_SLOTS : 0) | rounded | upper << NODE_BITS | node;
    }
}
