package dev.torc.values;

import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import dev.torc.memory.PageHeap;

/**
 * Loads into the processor's cache what the searches for several names in large sets and hashes need. One search waits
 * for memory five times in a row: for an inner node, its child, the child's address, the leaf's {@link LeafBuckets} and
 * the bucket. Here all searches take each of these steps together, so the processor waits once a step.
 *
 * <p>Buckets and reading ahead need each other. Buckets alone leave the five waits, and a whole leaf has too many cache
 * lines to read ahead.
 *
 * <p>Takes no lock, so any word that it reads may be garbage. It follows only addresses that can be read, bounds every
 * loop, and discards all results. Each thread needs its own object.
 */
public final class LeavesAhead {
    private static final int CACHE_LINE = 64;

    /** Most bytes that are read of a node: a full inner node. */
    private static final int NODE_BYTES_MAX = Nodes.HEADER + Sizes.CHILDREN_MAX * InnerNode.CHILD;

    /** Smaller collections that are in use stay in the processor's cache. */
    private static final int ENTRIES_MIN = 2_048;

    /** Trees of more levels would not fit into memory. */
    private static final int HEIGHT_MAX = 6;

    private final NativeBuffer number = NativeBuffer.automatic(Long.BYTES);
    private final Nodes[] trees;
    private final long[] hashes;

    /** For each search, the node that it has reached: its number, its address, and how far it is above the leaves. */
    private final int[] numbers;

    private final long[] nodes;
    private final int[] heights;

    /** For each search, the hashes that its node covers: from the start to before the end. */
    private final long[] starts;

    private final long[] ends;

    /** For each search, the child at which the hash is likely. */
    private final int[] guesses;

    private int searches;

    @SuppressWarnings("unused") // prevents the compiler from removing the loads
    private long read;

    public LeavesAhead(int searchesMax) {
        trees = new Nodes[searchesMax];
        hashes = new long[searchesMax];
        numbers = new int[searchesMax];
        nodes = new long[searchesMax];
        heights = new int[searchesMax];
        starts = new long[searchesMax];
        ends = new long[searchesMax];
        guesses = new int[searchesMax];
    }

    /** Returns whether an address seems to hold the head of a collection that is worth reading ahead. */
    public static boolean isWorthwhile(long head) {
        return isReadable(head) && CollectionHead.isLarge(head) && CollectionHead.count(Kind.SET, head) >= ENTRIES_MIN;
    }

    private static boolean isReadable(long address) {
        return address >= PageHeap.BASE && address <= PageHeap.readableEnd() - NODE_BYTES_MAX;
    }

    /**
     * Adds the search for a name to the next run.
     *
     * @param kind {@link Kind#SET} or {@link Kind#HASH}
     * @param head an address that {@link #isWorthwhile}
     */
    public void add(Nodes in, Kind kind, long head, long name, int length) {
        int seed = Memory.getInt(head + CollectionHead.SEED);
        int i = searches++;
        if (kind.keepsNumbers() && Strings.isNumber(name, length)) {
            long value = Bytes.integer(name, length);
            Memory.putLong(number.address(), value);
            hashes[i] = EntryTree.hash(number.address(), Strings.codeOf(value), seed);
        } else {
            hashes[i] = EntryTree.hash(name, length, seed);
        }
        trees[i] = in;
        numbers[i] = TreeCursor.root(head + CollectionHead.TREE);
        heights[i] = Math.clamp(TreeCursor.height(head + CollectionHead.TREE), 0, HEIGHT_MAX);
        starts[i] = 0;
        ends[i] = TreeCursor.HASHES;
    }

    /** Loads what the added searches need, and removes them from the list. Returns how many have reached a leaf. */
    public int run() {
        int n = searches;
        searches = 0;
        if (n < 2) {
            return 0; // a single search has nothing to overlap with
        }
        int height = 0;
        for (int i = 0; i < n; i++) {
            height = Math.max(height, heights[i]);
        }
        for (; height > 0; height--) { // searches in lower trees wait at their roots
            readHeaders(n);
            readChildren(n, height);
            descend(n, height);
        }
        readHeaders(n);
        return readBuckets(n);
    }

    private void readHeaders(int n) {
        for (int i = 0; i < n; i++) {
            nodes[i] = trees[i].peekAddress(numbers[i]);
        }
        long sum = 0;
        for (int i = 0; i < n; i++) {
            long node = nodes[i];
            if (isReadable(node)) {
                sum += Nodes.used(node) + Memory.getByte(node + Nodes.HEADER + LeafBuckets.BYTES - 1);
            } else {
                nodes[i] = 0;
            }
        }
        read += sum;
    }

    private static int children(long node) {
        return Math.clamp(Nodes.entries(node), 1, Sizes.CHILDREN_MAX);
    }

    /** Loads the likely child of each inner node, and those beside it. */
    private void readChildren(int n, int height) {
        long sum = 0;
        for (int i = 0; i < n; i++) {
            long node = nodes[i];
            if (node != 0 && heights[i] >= height) {
                int last = children(node) - 1;
                long guess = (hashes[i] - starts[i]) * (last + 1) / Math.max(1, ends[i] - starts[i]);
                int slot = Math.clamp(guess, 0, last);
                guesses[i] = slot;
                sum += InnerNode.child(node, Math.max(0, slot - 1)) + InnerNode.child(node, Math.min(last, slot + 3));
            }
        }
        read += sum;
    }

    private void descend(int n, int height) {
        for (int i = 0; i < n; i++) {
            long node = nodes[i];
            if (node != 0 && heights[i] >= height) {
                int children = children(node);
                int slot = InnerNode.slotNear(node, children, Math.min(guesses[i], children - 1), hashes[i]);
                starts[i] = slot > 0 ? InnerNode.key(node, slot) : starts[i];
                ends[i] = slot + 1 < children ? InnerNode.key(node, slot + 1) : ends[i];
                numbers[i] = InnerNode.child(node, slot);
            } else if (node == 0) {
                numbers[i] = -1;
            }
        }
    }

    private int readBuckets(int n) {
        int reached = 0;
        long sum = 0;
        for (int i = 0; i < n; i++) {
            if (nodes[i] != 0) {
                long table = nodes[i] + Nodes.HEADER;
                int offset = Math.min(LeafBuckets.start(table, hashes[i]), NODE_BYTES_MAX / 2);
                long bucket = table + LeafBuckets.BYTES + offset;
                sum += Memory.getByte(bucket)
                        + Memory.getByte(bucket + CACHE_LINE)
                        + Memory.getByte(bucket + 2 * CACHE_LINE);
                reached++;
            }
        }
        read += sum;
        return reached;
    }

    /** Returns the address of the leaf that a search of the last run has reached, or 0. */
    long leaf(int search) {
        return nodes[search];
    }
}
