package dev.torc.values;

import dev.torc.memory.Memory;

/**
 * The layout of a {@link Tree}'s inner nodes. Each child takes 16 bytes:
 *
 * <pre>
 * 0 4 number │ 4 4 entries below │ 8 8 key
 * </pre>
 *
 * <p>Parameters named {@code node} are addresses of inner nodes.
 */
final class InnerNode {
    /** Size in bytes of a child. */
    static final int CHILD = 16;

    private static final int BELOW = 4;
    private static final int KEY = 8;
    private static final int LONG_STEP = 12;

    private InnerNode() {}

    /** Returns the address of a child. */
    static long at(long node, int slot) {
        return node + Nodes.HEADER + (long) slot * CHILD;
    }

    /** Returns the number of the child's node. */
    static int child(long node, int slot) {
        return Memory.getInt(at(node, slot));
    }

    /** Returns the number of entries below a child. */
    static int below(long node, int slot) {
        return Memory.getInt(at(node, slot) + BELOW);
    }

    static void addBelow(long node, int slot, int more) {
        Memory.putInt(at(node, slot) + BELOW, below(node, slot) + more);
    }

    static long key(long node, int slot) {
        return Memory.peekLong(at(node, slot) + KEY); // LeavesAhead may read a freed node
    }

    static void writeChild(long node, int slot, int number, int below, long key) {
        long at = at(node, slot);
        Memory.putInt(at, number);
        Memory.putInt(at + BELOW, below);
        Memory.putLong(at + KEY, key);
    }

    /** Returns the number of entries below the children {@code from} to before {@code to}. */
    static int sum(long node, int from, int to) {
        int sum = 0;
        for (int slot = from; slot < to; slot++) {
            sum += below(node, slot);
        }
        return sum;
    }

    /**
     * Returns the last child whose key is below {@code key}, or equal to it if {@code inclusive}. Long steps and then
     * short ones beat a binary search, because the processor loads the keys of several steps at once.
     */
    static int slotOf(long node, long key, boolean inclusive) {
        if (!inclusive && key == Long.MIN_VALUE) {
            return 0;
        }
        long most = inclusive ? key : key - 1;
        int children = Nodes.entries(node);
        int slot = 0;
        while (slot + LONG_STEP < children && key(node, slot + LONG_STEP) <= most) {
            slot += LONG_STEP;
        }
        return slotNear(node, children, slot, most);
    }

    /** Returns the last child whose key is at most {@code key}. The search begins at the child {@code guess}. */
    static int slotNear(long node, int children, int guess, long key) {
        int last = children - 1;
        int slot = guess;
        while (slot < last && key(node, slot + 1) <= key) {
            slot++;
        }
        while (slot > 0 && key(node, slot) > key) {
            slot--;
        }
        return slot;
    }
}
