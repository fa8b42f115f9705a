package dev.torc.commands.feature.hosting;

/**
 * The cursor of SCAN through the proxy. It has all that any proxy needs to go on. It stays below 2^53, because
 * JavaScript and PHP keep it in a floating-point number.
 *
 * <pre>
 *   bit  52   51        50        49 … 12                   11 … 0
 *        0    the node's cursor, 40 bits                    node
 *        0    its upper 32 bits, and a mark of 19 bits with a 1 inserted as bit 11: a database with placement rules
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

    private static final int RULES_BIT = 11;
    private static final int RULES_DROPPED_BITS = 20;
    private static final int DIGEST_MASK = (1 << RULES_BIT) - 1;
    private static final int RULE_INDEX_MASK = 0xFF;

    /** Stands for the index of a home slot while a scan with placement rules lists the other keys. */
    public static final int FIRST_PASS = RULE_INDEX_MASK;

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

    /** Whether a client's cursor is that of a database with placement rules. No Torc cluster has 2,048 shards. */
    public static boolean isOfRules(long number, int shards) {
        return shards <= 1 << RULES_BIT && number >>> 52 == 0 && (number & 1 << RULES_BIT) != 0;
    }

    /** Returns the client's cursor for a {@link #ruleMark} and a position that is {@link #roundedForRules}. */
    public static long ofRules(int mark, long position) {
        return position | (long) ruleIndex(mark) << NODE_BITS | 1 << RULES_BIT | mark & DIGEST_MASK;
    }

    /** Returns the {@link #ruleMark} in a cursor that {@link #isOfRules}. */
    public static int ruleMarkOf(long number) {
        return (int) (number >>> NODE_BITS & RULE_INDEX_MASK) << RULES_BIT | (int) number & DIGEST_MASK;
    }

    /** Combines the index of a home slot among those of a database's rules with the upper bits of a digest. */
    public static int ruleMark(int index, int digest) {
        return index << RULES_BIT | digest >>> Integer.SIZE - RULES_BIT;
    }

    public static int ruleIndex(int mark) {
        return mark >>> RULES_BIT;
    }

    /** Rounds a position down to the bits that {@link #ofRules} keeps. Also returns the position in such a cursor. */
    public static long roundedForRules(long position) {
        return position >>> RULES_DROPPED_BITS << RULES_DROPPED_BITS;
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
