package dev.torc.values;

import dev.torc.memory.Heap;
import dev.torc.memory.Memory;
import dev.torc.memory.MemoryExhaustedException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Queue;

/**
 * The nodes of all large collections in one heap, each of about 1 KB. Trees refer to a node by its number. So when a
 * node moves, only the table of addresses changes.
 *
 * <pre>
 *  0  4  number
 *  4  4  time of creation, counted in views
 *  8  8  address of the previous version, valid while a view may need it
 * 16  4  capacity in bytes
 * 20  4  bytes in use after the header
 * 24  4  entries
 * 28     content
 * </pre>
 *
 * <p><b>Views.</b> {@link #openView} freezes all nodes as they are. The next write to a node makes a copy and changes
 * that. The old version stays until no view needs it any more.
 *
 * <p><b>Freeing.</b> {@link #discard} gives up a whole tree. {@link #freeSome} frees its nodes and old versions in
 * slices. {@link #heldBytes} is the memory that they use until then, which already counts as free.
 *
 * <p>The lock that guards the heap also guards this object.
 */
public final class Nodes {
    /** Stands for no view: reads nodes as they are now. */
    public static final int LIVE = -1;

    static final int HEADER = 28;

    private static final int MADE = 4;
    private static final int OLDER = 8;
    private static final int CAPACITY = 16;
    private static final int USED = 20;
    private static final int ENTRIES = 24;

    /** Node sizes are multiples of this many bytes, so that not every change moves a node. */
    static final int STEP = 64;

    private final Heap heap;
    private final NodeTable table;

    /**
     * Old versions and removed nodes, oldest first. Each is a pair: a version's address or the negative number of a
     * node, and the time when it ended.
     */
    private final LongQueue ended;

    /** Trees that were given up. Each number combines a root's number and the tree's height. */
    private final LongQueue discarded;

    /** Trees that were given up while {@link #discarded} got no memory. */
    private final Queue<Long> unqueued = new ArrayDeque<>(0);

    private int now;
    private int[] views = new int[2];
    private int viewCount;
    private int newestView = LIVE;

    /** Size in bytes of all nodes. {@link #held} is the part that belongs to no collection any more. */
    private long bytes;

    private long held;

    public Nodes(Heap heap) {
        this.heap = heap;
        this.table = new NodeTable(heap);
        this.ended = new LongQueue(heap);
        this.discarded = new LongQueue(heap);
    }

    // ---- a node

    static int used(long node) {
        return Memory.getInt(node + USED);
    }

    static void used(long node, int bytes) {
        Memory.putInt(node + USED, bytes);
    }

    static int entries(long node) {
        return Memory.getInt(node + ENTRIES);
    }

    static void entries(long node, int count) {
        Memory.putInt(node + ENTRIES, count);
    }

    /** Returns the size of a node in bytes. */
    int capacity(int number) {
        return Memory.getInt(table.get(number) + CAPACITY);
    }

    long address(int number) {
        return table.get(number);
    }

    /** Looks a number up without the lock. The result may be anything. */
    long peekAddress(int number) {
        return table.peek(number);
    }

    /** Returns the address of a node's version in a view. */
    long address(int number, int view) {
        long node = table.get(number);
        while (Memory.getInt(node + MADE) > view) {
            node = Memory.getLong(node + OLDER);
        }
        return node;
    }

    private static int capacityFor(long content) {
        long bytes = (HEADER + content + STEP - 1) & -STEP;
        if (bytes > Integer.MAX_VALUE) {
            throw new MemoryExhaustedException("part of a collection of " + bytes + " bytes");
        }
        return (int) bytes;
    }

    /**
     * Creates an empty node with room for {@code content} bytes, and returns its number. This method and those below
     * change nothing if an allocation fails.
     */
    int allocate(long content) {
        int capacity = capacityFor(content);
        discarded.reserve(4); // lets a tree be freed even without memory
        long node = newVersion(capacity);
        int number;
        try {
            number = table.add(node);
        } catch (MemoryExhaustedException e) {
            freeVersion(node);
            throw e;
        }
        Memory.putInt(node, number);
        Memory.putInt(node + MADE, now);
        Memory.putLong(node + OLDER, 0);
        Memory.putLong(node + USED, 0); // also sets the number of entries to 0
        return number;
    }

    private boolean isFrozen(long node) {
        return Memory.getInt(node + MADE) <= newestView;
    }

    /** Returns the address of a node for writing. If a view uses the node, it is copied first. */
    long own(int number) {
        long node = table.get(number);
        return isFrozen(node) ? replace(number, node, Memory.getInt(node + CAPACITY)) : node;
    }

    /** Returns the address of a node for writing, like {@link #own}, after making room for {@code content} bytes. */
    long grow(int number, long content) {
        long node = table.get(number);
        return HEADER + content > Memory.getInt(node + CAPACITY)
                ? replace(number, node, capacityFor(content))
                : own(number);
    }

    /**
     * Shrinks an owned node that is larger than necessary. If there is no memory for the smaller copy, the node stays
     * as it is.
     *
     * @param tolerated number of surplus bytes that the node may keep
     */
    long trim(int number, int tolerated) {
        long node = table.get(number);
        int capacity = capacityFor(used(node));
        if (Memory.getInt(node + CAPACITY) - capacity > tolerated) {
            try {
                return replace(number, node, capacity);
            } catch (MemoryExhaustedException e) {
                return node;
            }
        }
        return node;
    }

    private long replace(int number, long node, int capacity) {
        long copy = newVersion(capacity);
        Memory.copy(node, copy, HEADER + used(node));
        Memory.putInt(copy + CAPACITY, capacity);
        if (isFrozen(node)) {
            try {
                end(node);
            } catch (MemoryExhaustedException e) {
                freeVersion(copy);
                throw e;
            }
            held += Memory.getInt(node + CAPACITY);
            Memory.putLong(copy + OLDER, node);
        } else {
            freeVersion(node);
        }
        Memory.putInt(copy + MADE, now);
        table.put(number, copy);
        return copy;
    }

    private void end(long what) {
        ended.add(what);
        ended.add(now); // cannot fail: the pair lies in one chunk
    }

    /** Reserves memory for ending up to {@code nodes} nodes. The change that follows cannot fail for want of it. */
    void reserve(int nodes) {
        if (newestView != LIVE) {
            ended.reserve(2 * nodes);
        }
    }

    /** Removes a node. Its memory is freed once no view needs it. */
    void free(int number) {
        held += capacity(number);
        freeHeld(number);
    }

    private void freeHeld(int number) {
        long node = table.get(number);
        if (isFrozen(node) || newestView != LIVE && Memory.getLong(node + OLDER) != 0) {
            end(-number);
        } else {
            remove(number);
        }
    }

    private void remove(int number) {
        freeHeldVersion(table.get(number));
        table.remove(number);
    }

    private void freeHeldVersion(long node) {
        held -= Memory.getInt(node + CAPACITY);
        freeVersion(node);
    }

    private long newVersion(int capacity) {
        long node = heap.allocate(capacity, Heap.STRUCTURES);
        Memory.putInt(node + CAPACITY, capacity);
        bytes += capacity;
        return node;
    }

    private void freeVersion(long node) {
        bytes -= Memory.getInt(node + CAPACITY);
        heap.free(node, Heap.STRUCTURES);
    }

    /** Returns temporary memory, which must be freed before the heap's lock is released. */
    long allocateScratch(long size) {
        return heap.allocate(size, Heap.OTHER);
    }

    void freeScratch(long address) {
        heap.free(address, Heap.OTHER);
    }

    // ---- views

    /**
     * Freezes all nodes as they are now and returns the view's number. {@link #address(int, int)} finds them until
     * {@link #closeView}.
     */
    public int openView() {
        if (viewCount == views.length) {
            views = Arrays.copyOf(views, 2 * viewCount);
        }
        views[viewCount++] = now;
        newestView = now;
        return now++;
    }

    /** Ends a view. Versions that only this view needed can be freed then. */
    public void closeView(int view) {
        int i = 0;
        while (views[i] != view) {
            i++;
        }
        System.arraycopy(views, i + 1, views, i, viewCount - i - 1);
        viewCount--;
        newestView = viewCount == 0 ? LIVE : views[viewCount - 1];
    }

    /** Returns whether a view is open, so that a write may have to copy its node. */
    boolean hasViews() {
        return viewCount > 0;
    }

    // ---- freeing

    /** Returns the size in bytes of nodes and old versions that no collection uses any more. */
    public long heldBytes() {
        return held;
    }

    /**
     * Returns the size in bytes of all nodes that belong to collections. It is the sum of
     * {@link CollectionHead#nodeBytes}.
     */
    public long liveBytes() {
        return bytes - held;
    }

    /** Gives up a tree of nodes, even without free memory. {@link #freeSome} frees them later. */
    void discard(int root, int height, long bytes) {
        long tree = (long) root << 8 | height;
        try {
            discarded.add(tree);
        } catch (MemoryExhaustedException e) {
            unqueued.add(tree);
        }
        held += bytes;
    }

    /**
     * Frees a slice of the nodes that were given up.
     *
     * @param nodes approximate number of nodes to free; the result may exceed it by an inner node's children
     * @return whether more can be freed now
     */
    public boolean freeSome(int nodes) {
        int left = nodes;
        while (left > 0 && canFreeEnded()) {
            long what = ended.remove();
            ended.remove();
            if (what > 0) {
                freeHeldVersion(what);
            } else {
                remove((int) -what);
            }
            left--;
        }
        try {
            while (!unqueued.isEmpty()) {
                discarded.add(unqueued.element());
                unqueued.remove();
            }
            while (left > 0 && discarded.size() > 0) {
                reserve(Sizes.CHILDREN_MAX + 1);
                discarded.reserve(Sizes.CHILDREN_MAX);
                left -= takeApart();
            }
        } catch (MemoryExhaustedException e) {
            return false; // a view still needs all of it: try again later
        }
        return discarded.size() > 0 || canFreeEnded();
    }

    private boolean canFreeEnded() {
        return ended.size() > 0 && (viewCount == 0 || ended.peekSecond() <= views[0]);
    }

    private int takeApart() {
        long next = discarded.peek();
        int number = (int) (next >>> 8);
        int height = (int) next & 0xFF;
        long node = table.get(number);
        int children = entries(node);
        for (int i = 0; i < children; i++) {
            int child = InnerNode.child(node, i);
            if (height == 1) {
                freeHeld(child);
            } else {
                discarded.add((long) child << 8 | height - 1);
            }
        }
        freeHeld(number);
        discarded.remove();
        return children + 1;
    }

    /** Forgets all nodes and clears the heap. No view may be open. */
    void clear() {
        if (heap.usedBytes() == 0) {
            return;
        }
        heap.clear();
        table.forget();
        ended.forget();
        discarded.forget();
        unqueued.clear();
        held = 0;
        bytes = 0;
    }

    // ---- compaction

    /**
     * Updates the table after compaction moved a node. Returns false for an old version, which must stay where it is.
     */
    public boolean relocate(long from, long to) {
        int number = Memory.getInt(from);
        if (table.get(number) != from) {
            return false;
        }
        table.put(number, to);
        return true;
    }

    /**
     * Updates the table after compaction moved one of its chunks. Returns false if the chunk does not belong to the
     * table.
     */
    public boolean relocateTable(long from, long to) {
        return table.relocate(from, to);
    }

    /** Returns an upper bound of all node numbers. */
    int last() {
        return table.last();
    }

    /** Returns the number of nodes, including those that wait to be freed. */
    public int count() {
        return table.used();
    }
}
