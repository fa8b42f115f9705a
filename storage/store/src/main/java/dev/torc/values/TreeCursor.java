package dev.torc.values;

import dev.torc.memory.Memory;

/**
 * Finds the leaves of a counted B+tree. {@link #open} points this object at one tree after another, and the methods
 * that seek point it at one of the tree's leaves.
 */
abstract class TreeCursor {
    static final int HEADER = 24;

    /** Upper bound of a tree's height. Even a tree whose nodes have only two children stays below it. */
    static final int HEIGHT_MAX = 32;

    /** Number of different hashes. */
    static final long HASHES = 1L << Integer.SIZE;

    @SuppressWarnings("NullAway.Init") // set by open, create or copy
    Nodes nodes;

    int view = Nodes.LIVE;
    int root;
    int height;

    /** Size in bytes of all nodes. {@link #entryBytes} is the size of the entries in them. */
    long nodeBytes;

    long entryBytes;

    /** Size in bytes of what stands before the entries in each leaf: {@link LeafBuckets}, or nothing. */
    int tableBytes;

    /**
     * Numbers of the nodes on the path from the root to the current leaf. {@link #slots} has the child taken in each.
     */
    final int[] path = new int[HEIGHT_MAX];

    final int[] slots = new int[HEIGHT_MAX];
    private long leafKey;

    /**
     * The leaf that {@link #seekHash} has reached covers the hashes from this one to before {@link #hashesEnd}. The
     * range is empty once the path leads elsewhere.
     */
    private long hashesStart;

    private long hashesEnd;

    /** Returns whether an entry comes after the sought one. Both have the same key. */
    abstract boolean isBehindSought(long entry);

    /**
     * Points this object at the tree with a given header: root (4 bytes), height (4), bytes of nodes (8) and of entries
     * (8).
     */
    void open(Nodes of, int inView, long header) {
        nodes = of;
        view = inView;
        forgetLeaf();
        root = root(header);
        height = height(header);
        nodeBytes = Memory.getLong(header + 8);
        entryBytes = Memory.getLong(header + 16);
    }

    void writeHeader(long header) {
        Memory.putInt(header, root);
        Memory.putInt(header + 4, height);
        Memory.putLong(header + 8, nodeBytes);
        Memory.putLong(header + 16, entryBytes);
    }

    static int root(long header) {
        return Memory.getInt(header);
    }

    static int height(long header) {
        return Memory.getInt(header + 4);
    }

    static long nodeBytes(long header) {
        return Memory.getLong(header + 8);
    }

    long entryBytes() {
        return entryBytes;
    }
    // ---- seeking

    final long address(int number) {
        return view == Nodes.LIVE ? nodes.address(number) : nodes.address(number, view);
    }

    /**
     * Seeks the leaf that contains a position of a tree with {@code entries} entries, or the last leaf. Searches each
     * node from the nearer end. Returns the position of the leaf's first entry.
     */
    int seekPosition(int position, int entries) {
        int first = 0;
        int total = entries;
        int number = root;
        for (int level = 0; level < height; level++) {
            long node = address(number);
            int last = Nodes.entries(node) - 1;
            int slot = 0;
            int below = InnerNode.below(node, 0);
            if (position - first > total / 2) {
                slot = last;
                below = InnerNode.below(node, last);
                first += total - below;
                while (slot > 0 && position < first) {
                    slot--;
                    below = InnerNode.below(node, slot);
                    first -= below;
                }
            } else {
                while (slot < last && position - first >= below) {
                    first += below;
                    slot++;
                    below = InnerNode.below(node, slot);
                }
            }
            total = below;
            number = enter(level, number, node, slot);
        }
        path[height] = number;
        return first;
    }

    /** Seeks the last leaf. */
    void seekLast() {
        int number = root;
        for (int level = 0; level < height; level++) {
            long node = address(number);
            number = enter(level, number, node, Nodes.entries(node) - 1);
        }
        path[height] = number;
    }

    private int enter(int level, int number, long node, int slot) {
        forgetLeaf();
        path[level] = number;
        slots[level] = slot;
        return InnerNode.child(node, slot);
    }

    /** Seeks the last leaf that may have entries with keys below {@code key}, or equal to it if {@code inclusive}. */
    void seekKey(long key, boolean inclusive) {
        int number = root;
        for (int level = 0; level < height; level++) {
            long node = address(number);
            number = enter(level, number, node, InnerNode.slotOf(node, key, inclusive));
        }
        path[height] = number;
    }

    /** Seeks the leaf for a hash of 32 bits. Hashes are spread evenly, so a hash tells about where its child is. */
    void seekHash(long hash) {
        if (hash >= hashesStart && hash < hashesEnd) { // usual when a command walks one set and searches another
            return;
        }
        long start = 0;
        long end = HASHES;
        int number = root;
        for (int level = 0; level < height; level++) {
            long node = address(number);
            int children = Nodes.entries(node);
            int slot = InnerNode.slotNear(node, children, guess(hash, children, start, end), hash);
            if (slot > 0) {
                start = InnerNode.key(node, slot);
            }
            if (slot + 1 < children) {
                end = InnerNode.key(node, slot + 1);
            }
            number = enter(level, number, node, slot);
        }
        path[height] = number;
        hashesStart = start;
        hashesEnd = end;
    }

    /** Must be called when the path no longer leads to the leaf that was sought. */
    final void forgetLeaf() {
        hashesEnd = 0;
    }

    /** Returns the likely index of a hash among the sorted entries of the node that {@link #seekHash} has reached. */
    final int guess(long hash, int entries) {
        return guess(hash, entries, hashesStart, hashesEnd);
    }

    private static int guess(long hash, int entries, long start, long end) {
        return (int) ((hash - start) * entries / (end - start));
    }

    /**
     * Seeks the leaf where the sought entry is or belongs. Several entries may have its key, so {@link #isBehindSought}
     * decides among them.
     */
    void seekSought(long key) {
        int number = root;
        for (int level = 0; level < height; level++) {
            long node = address(number);
            int high = InnerNode.slotOf(node, key, true);
            int low = high > 0 && InnerNode.key(node, high) == key ? InnerNode.slotOf(node, key, false) : high;
            while (low < high) {
                int middle = (low + high + 1) >>> 1;
                if (isBehindSought(firstBelow(InnerNode.child(node, middle), level + 1))) {
                    high = middle - 1;
                } else {
                    low = middle;
                }
            }
            number = enter(level, number, node, low);
        }
        path[height] = number;
    }

    private long firstBelow(int number, int level) {
        long node = address(number);
        for (int i = level; i < height; i++) {
            node = address(InnerNode.child(node, 0));
        }
        return start(node);
    }

    /** Moves to the next leaf. Returns false if this was the last one. */
    boolean nextLeaf() {
        for (int level = height - 1; level >= 0; level--) {
            long node = address(path[level]);
            int slot = slots[level] + 1;
            if (slot < Nodes.entries(node)) {
                leafKey = InnerNode.key(node, slot);
                int number = enter(level, path[level], node, slot);
                for (int below = level + 1; below < height; below++) {
                    number = enter(below, number, address(number), 0);
                }
                path[height] = number;
                return true;
            }
        }
        return false;
    }

    /** Returns the key of the leaf that {@link #nextLeaf} moved to. */
    long leafKey() {
        return leafKey;
    }

    // ---- the leaf

    int leaf() {
        return path[height];
    }

    long node() {
        return address(path[height]);
    }

    /** Returns the address of the leaf's first entry. */
    long start() {
        return start(node());
    }

    final long start(long leafNode) {
        return leafNode + Nodes.HEADER + tableBytes;
    }

    /** Returns the number of entries in the leaf. */
    int count() {
        return Nodes.entries(node());
    }

    /** Returns the size in bytes of the leaf's entries. */
    int length() {
        return length(node());
    }

    final int length(long leafNode) {
        return Nodes.used(leafNode) - tableBytes;
    }

    /** Returns the position of the leaf's first entry. */
    int first() {
        int first = 0;
        for (int level = 0; level < height; level++) {
            first += InnerNode.sum(address(path[level]), 0, slots[level]);
        }
        return first;
    }
}
