package dev.torc.values;

import dev.torc.memory.Memory;
import dev.torc.memory.MemoryExhaustedException;
import java.nio.IntBuffer;

/**
 * A counted B+tree over {@link Nodes}. Leaves are packed blocks of entries. An {@link InnerNode} knows how many entries
 * are below each child.
 *
 * <p><b>Order.</b> Entries are found by their position or by a key of 64 bits. All keys below a child are at least the
 * child's key. All keys before the child are at most that. The first child's key counts as the smallest possible one.
 * In a <em>hashed</em> tree the key is a hash. All entries with the same hash lie in one leaf, and a leaf's entries
 * need not be in order. Splits and joins keep an order that they have, or that of {@link LeafBuckets}.
 *
 * <p><b>Use.</b> First call a method that seeks: it leads to a leaf. Then {@link #splice} makes room in that leaf, and
 * the caller writes the entry. Finally {@link #balance} splits the leaf if it is too large, or joins it with its
 * neighbour if it is too small.
 *
 * <p>{@link TreeCursor} seeks. This class changes the leaf that was found, and the nodes above it.
 */
abstract class Tree extends TreeCursor {
    private final int leafBytes;
    private final int childrenMax;
    private boolean isHashed;

    /** Lowest hash of the entries that {@link #sortByHalves} moved to the second half. */
    private long pivot;

    /** Offset in the leaf of the last {@link #splice}. */
    private int splicedAt;

    Tree(Sizes sizes) {
        this.leafBytes = sizes.leafBytes();
        this.childrenMax = sizes.children();
    }

    final void isHashed(boolean hashed) {
        isHashed = hashed;
    }

    /** Returns the size of an entry in bytes. */
    abstract int size(long entry);

    abstract long key(long entry);

    /**
     * Called before adjacent entries move from leaf {@code from} to leaf {@code to}. If this fails, nothing has
     * changed.
     *
     * @param entry address of the first entry
     */
    abstract void moving(long entry, int count, int from, int to);

    // ---- whole trees

    /** Creates an empty tree. */
    void create(Nodes of) {
        nodes = of;
        view = Nodes.LIVE;
        forgetLeaf();
        nodeBytes = 0;
        entryBytes = 0;
        int leaf = newLeaf(0);
        try {
            root = newNode(InnerNode.CHILD);
        } catch (MemoryExhaustedException e) {
            freeNode(leaf);
            throw e;
        }
        height = 1;
        describe(root, InnerNode.CHILD, 1);
        InnerNode.writeChild(nodes.address(root), 0, leaf, 0, Long.MIN_VALUE);
    }

    /**
     * Creates this tree as a copy of another one. Nodes are copied as a whole, without a look at their entries. On an
     * allocation failure no tree is created.
     *
     * @param leaves maps old to new numbers, of this tree's leaves or of those that its entries refer to
     */
    void copy(Tree other, Nodes to, IntBuffer leaves) {
        nodes = to;
        view = Nodes.LIVE;
        height = other.height;
        nodeBytes = 0;
        entryBytes = other.entryBytes;
        root = copyNode(other, other.root, 0, leaves);
    }

    private int copyNode(Tree other, int number, int level, IntBuffer leaves) {
        long from = other.address(number);
        int used = Nodes.used(from);
        int entries = Nodes.entries(from);
        int copy = newNode(used);
        long to = nodes.address(copy);
        Memory.copy(from + Nodes.HEADER, to + Nodes.HEADER, used);
        if (level == height) {
            describe(copy, used, entries);
            copiedLeaf(number, copy, leaves);
            return copy;
        }
        try {
            for (int slot = 0; slot < entries; slot++) {
                Memory.putInt(InnerNode.at(to, slot), copyNode(other, InnerNode.child(from, slot), level + 1, leaves));
                describe(copy, (slot + 1) * InnerNode.CHILD, slot + 1);
            }
        } catch (MemoryExhaustedException e) {
            freeAll(copy, level);
            throw e;
        }
        return copy;
    }

    private void freeAll(int number, int level) {
        long node = nodes.address(number);
        for (int slot = 0; level < height && slot < Nodes.entries(node); slot++) {
            freeAll(InnerNode.child(node, slot), level + 1);
        }
        freeNode(number);
    }

    /** Called after a leaf was copied. */
    abstract void copiedLeaf(int from, int to, IntBuffer leaves);

    /** Gives up all nodes of this tree. {@link Nodes#freeSome} frees them later. */
    void discard() {
        nodes.discard(root, height, nodeBytes);
    }

    /** Gives up all nodes of the tree with a given header. */
    static void discard(long header, Nodes of) {
        of.discard(root(header), height(header), nodeBytes(header));
    }

    // ---- nodes, counted

    private int newNode(long content) {
        int number = nodes.allocate(content);
        nodeBytes += nodes.capacity(number);
        return number;
    }

    private int newLeaf(long content) {
        int leaf = newNode(tableBytes + content);
        describe(leaf, tableBytes, 0);
        if (tableBytes > 0) {
            LeafBuckets.clear(nodes.address(leaf) + Nodes.HEADER);
        }
        return leaf;
    }

    private void freeNode(int number) {
        nodeBytes -= nodes.capacity(number);
        nodes.free(number);
    }

    private long grow(int number, long content) {
        int before = nodes.capacity(number);
        long node = nodes.grow(number, content);
        nodeBytes += nodes.capacity(number) - before;
        return node;
    }

    private long trim(int number, int tolerated) {
        int before = nodes.capacity(number);
        long node = nodes.trim(number, tolerated);
        nodeBytes += nodes.capacity(number) - before;
        return node;
    }

    // ---- changing

    /** Prepares the leaf and the inner nodes above it for a change, so that the change needs no memory. */
    void own() {
        if (!nodes.hasViews()) {
            return;
        }
        for (int level = 0; level <= height; level++) {
            nodes.own(path[level]);
        }
        nodes.reserve(HEIGHT_MAX); // comes last, so that a second call needs no memory
    }

    /**
     * Replaces {@code removed} bytes of the leaf by room for {@code inserted} bytes, which the caller fills. On an
     * allocation failure nothing has changed. After {@link #own} it cannot fail if the leaf does not grow.
     *
     * @param more change in the leaf's number of entries
     * @return address of the room for the inserted bytes
     */
    long splice(int offset, int removed, long inserted, int more) {
        own();
        int leaf = path[height];
        int used = Nodes.used(nodes.address(leaf));
        long after = (long) used - removed + inserted;
        long node = after > used ? grow(leaf, after) : nodes.address(leaf);
        long at = start(node) + offset;
        if (after != used) {
            Memory.copy(at + removed, at + inserted, used - tableBytes - offset - removed);
        }
        Nodes.used(node, (int) after);
        Nodes.entries(node, Nodes.entries(node) + more);
        if (after < used) {
            node = trim(leaf, Nodes.STEP);
        }
        for (int level = 0; level < height && more != 0; level++) {
            InnerNode.addBelow(nodes.address(path[level]), slots[level], more);
        }
        entryBytes += inserted - removed;
        splicedAt = offset;
        return start(node) + offset;
    }

    /**
     * Adds a leaf behind all others, and makes it the current one. The caller fills it, and clears its table of buckets
     * if it has one.
     *
     * @param content size in bytes of its entries
     * @param key of its first entry, not less than any key in the tree
     * @return address of the room for the entries
     */
    long append(int content, int entries, long key) {
        seekLast();
        if (Nodes.entries(nodes.address(path[height])) == 0) {
            return splice(0, 0, content, entries);
        }
        own();
        makeRoomAbove();
        int leaf = newLeaf(content);
        try {
            growForChild(height - 1);
        } catch (MemoryExhaustedException e) {
            freeNode(leaf);
            throw e;
        }
        insertChild(height - 1, leaf, 0, key);
        slots[height - 1]++;
        path[height] = leaf;
        describe(leaf, tableBytes + content, entries);
        for (int level = 0; level < height; level++) {
            InnerNode.addBelow(nodes.address(path[level]), slots[level], entries);
        }
        entryBytes += content;
        return start(nodes.address(leaf));
    }

    /**
     * Splits the leaf if a {@link #splice} made it too large, or joins it with its neighbour if it is too small.
     * Afterwards no leaf is current: seek again.
     */
    void balance() {
        long node = nodes.address(path[height]);
        int used = Nodes.used(node);
        int entries = Nodes.entries(node);
        try {
            if (entries == 0) {
                removeLeaf();
            } else if (used > leafBytes && entries > 1) {
                split();
            } else if (length(node) < leafBytes / 4) {
                join();
            }
        } catch (MemoryExhaustedException e) {
            // The leaf keeps its unusual size, which is harmless.
        }
    }

    /**
     * Splits the leaf like {@link #balance}, but joins none. So the entries of all other leaves stay where they are.
     */
    void splitIfLarge() {
        if (Nodes.used(node()) > leafBytes) {
            balance();
        }
    }

    // ---- dividing

    private void split() {
        forgetLeaf();
        makeRoomAbove();
        int left = path[height];
        int used = length(nodes.address(left));
        int right = newLeaf(used);
        try {
            long node = nodes.address(left);
            long start = start(node);
            int entries = Nodes.entries(node);
            int kept = isHashed
                    ? sortByHalves(start, entries, start(nodes.address(right)))
                    : splitPoint(start, entries, used);
            if (kept == entries) {
                freeNode(right); // all entries have the same hash
                return;
            }
            long moved = start;
            for (int i = 0; i < kept; i++) {
                moved += size(moved);
            }
            growForChild(height - 1);
            moving(moved, entries - kept, left, right);
            int keptBytes = (int) (moved - start);
            Memory.copy(moved, start(nodes.address(right)), used - keptBytes);
            describeLeaf(right, used - keptBytes, entries - kept);
            insertChild(height - 1, right, entries - kept, isHashed ? pivot : key(moved));
            describeLeaf(left, keptBytes, kept);
        } catch (MemoryExhaustedException e) {
            freeNode(right);
            describeLeaf(left, used, count()); // the entries may have changed their order
            throw e;
        }
        trim(left, 0);
        trim(right, 0);
    }

    /** Notes the entries that a leaf has now, and moves them into their buckets if it has any. */
    private void describeLeaf(int number, int length, int entries) {
        describe(number, tableBytes + length, entries);
        if (tableBytes > 0) {
            LeafBuckets.arrange(this, nodes.address(number) + Nodes.HEADER, length);
        }
    }

    private void describe(int number, int used, int entries) {
        long node = nodes.address(number);
        Nodes.used(node, used);
        Nodes.entries(node, entries);
    }

    /**
     * Returns how many entries stay in the left leaf, normally about half. If entries are being added at one end of the
     * tree, the new leaf takes only the outermost entry, because more will follow there.
     */
    private int splitPoint(long start, int entries, int used) {
        if (splicedAt == 0 && isFirstLeaf()) {
            return 1;
        }
        if (splicedAt + size(start + splicedAt) == used && isLastLeaf()) {
            return entries - 1;
        }
        long at = start + size(start);
        int kept = 1;
        while (kept < entries - 1 && at - start < used / 2) {
            at += size(at);
            kept++;
        }
        return kept;
    }

    private boolean isFirstLeaf() {
        for (int level = 0; level < height; level++) {
            if (slots[level] != 0) {
                return false;
            }
        }
        return true;
    }

    private boolean isLastLeaf() {
        for (int level = 0; level < height; level++) {
            if (slots[level] != Nodes.entries(nodes.address(path[level])) - 1) {
                return false;
            }
        }
        return true;
    }

    /**
     * Moves the entries whose hashes are below the mean to the front, and returns their number. If all have the same
     * hash, nothing moves and all are counted.
     */
    private int sortByHalves(long start, int entries, long scratch) {
        long[] keys = new long[entries];
        long sum = 0;
        long at = start;
        for (int i = 0; i < entries; i++) {
            keys[i] = key(at);
            sum += keys[i];
            at += size(at);
        }
        pivot = Math.ceilDiv(sum, entries);
        int kept = 0;
        long low = start;
        long high = scratch;
        at = start;
        for (long key : keys) {
            int size = size(at);
            if (key < pivot) {
                Memory.copy(at, low, size);
                low += size;
                kept++;
            } else {
                Memory.copy(at, high, size);
                high += size;
            }
            at += size;
        }
        Memory.copy(scratch, low, high - scratch);
        return kept == 0 ? entries : kept;
    }

    /** Splits the full inner nodes on the path, from the root down. So each parent has room for one more child. */
    private void makeRoomAbove() {
        if (Nodes.entries(nodes.address(root)) >= childrenMax) {
            raise();
        }
        for (int level = 1; level < height; level++) {
            if (Nodes.entries(nodes.address(path[level])) >= childrenMax) {
                splitInner(level);
            }
        }
    }

    private void raise() {
        int above = newNode(InnerNode.CHILD);
        long node = nodes.address(root);
        InnerNode.writeChild(
                nodes.address(above), 0, root, InnerNode.sum(node, 0, Nodes.entries(node)), Long.MIN_VALUE);
        describe(above, InnerNode.CHILD, 1);
        System.arraycopy(path, 0, path, 1, height + 1);
        System.arraycopy(slots, 0, slots, 1, height);
        path[0] = above;
        slots[0] = 0;
        root = above;
        height++;
    }

    private void splitInner(int level) {
        int left = path[level];
        int children = Nodes.entries(nodes.address(left));
        boolean isGrowingAtEnd = !isHashed && slots[level] == children - 1;
        int kept = isGrowingAtEnd ? children - 1 : children / 2;
        int right = newNode((long) (children - kept) * InnerNode.CHILD);
        try {
            growForChild(level - 1);
        } catch (MemoryExhaustedException e) {
            freeNode(right);
            throw e;
        }
        long node = nodes.address(left);
        Memory.copy(
                InnerNode.at(node, kept),
                InnerNode.at(nodes.address(right), 0),
                (long) (children - kept) * InnerNode.CHILD);
        describe(right, (children - kept) * InnerNode.CHILD, children - kept);
        insertChild(level - 1, right, InnerNode.sum(node, kept, children), InnerNode.key(node, kept));
        describe(left, kept * InnerNode.CHILD, kept);
        trim(left, 0);
        if (slots[level] >= kept) {
            path[level] = right;
            slots[level] -= kept;
            slots[level - 1]++;
        }
    }

    private void growForChild(int level) {
        grow(path[level], Nodes.used(nodes.address(path[level])) + InnerNode.CHILD);
    }

    /**
     * Inserts a node after the current one at {@code level}, from which it took {@code below} entries. The parent has
     * room.
     */
    private void insertChild(int level, int number, int below, long key) {
        long node = nodes.address(path[level]);
        int slot = slots[level];
        int children = Nodes.entries(node);
        Memory.copy(
                InnerNode.at(node, slot + 1),
                InnerNode.at(node, slot + 2),
                (long) (children - slot - 1) * InnerNode.CHILD);
        InnerNode.writeChild(node, slot + 1, number, below, key);
        InnerNode.addBelow(node, slot, -below);
        describe(path[level], (children + 1) * InnerNode.CHILD, children + 1);
    }

    // ---- joining

    private void join() {
        long parent = nodes.address(path[height - 1]);
        int children = Nodes.entries(parent);
        int slot = slots[height - 1];
        if (children == 1) {
            return;
        }
        int leftSlot = slot + 1 < children ? slot : slot - 1;
        int left = InnerNode.child(parent, leftSlot);
        int right = InnerNode.child(parent, leftSlot + 1);
        long from = nodes.address(right);
        int leftUsed = length(nodes.address(left));
        int moved = Nodes.entries(from);
        int total = leftUsed + length(from);
        if (total > leafBytes * 3 / 4) {
            return;
        }
        forgetLeaf();
        long to = grow(left, tableBytes + total);
        moving(start(from), moved, right, left);
        Memory.copy(start(from), start(to) + leftUsed, total - leftUsed);
        describeLeaf(left, total, Nodes.entries(to) + moved);
        InnerNode.addBelow(parent, leftSlot, moved);
        freeNode(right);
        removeChild(height - 1, leftSlot + 1);
    }

    private void removeLeaf() {
        forgetLeaf();
        int level = height - 1;
        while (level >= 0 && Nodes.entries(nodes.address(path[level])) == 1) {
            level--;
        }
        if (level < 0) {
            return; // the tree's last leaf stays, even empty
        }
        for (int below = level + 1; below <= height; below++) {
            freeNode(path[below]);
        }
        removeChild(level, slots[level]);
    }

    private void removeChild(int level, int slot) {
        long node = nodes.address(path[level]);
        int children = Nodes.entries(node);
        Memory.copy(
                InnerNode.at(node, slot + 1), InnerNode.at(node, slot), (long) (children - slot - 1) * InnerNode.CHILD);
        describe(path[level], (children - 1) * InnerNode.CHILD, children - 1);
        trim(path[level], Nodes.STEP);
        while (height > 1 && Nodes.entries(nodes.address(root)) == 1) {
            int below = InnerNode.child(nodes.address(root), 0);
            freeNode(root);
            root = below;
            height--;
        }
    }

    // ---- checks

    /** Walks the whole tree. Throws AssertionError at the first broken invariant. */
    void check(int entries) {
        long[] sums = new long[2];
        int found = check(root, 0, Long.MIN_VALUE, Long.MAX_VALUE, sums);
        if (found != entries || sums[0] != nodeBytes || sums[1] != entryBytes) {
            throw new AssertionError("tree of " + found + " entries, " + sums[0] + " and " + sums[1]
                    + " bytes (expected: " + entries + ", " + nodeBytes + ", " + entryBytes + ")");
        }
    }

    private int check(int number, int level, long least, long most, long[] sums) {
        long node = address(number);
        sums[0] += nodes.capacity(number);
        int entries = Nodes.entries(node);
        if (level == height) {
            long at = start(node);
            for (int i = 0; i < entries; i++) {
                if (key(at) < least || key(at) > most || isHashed && key(at) == most) {
                    throw new AssertionError("key " + key(at) + " (expected: " + least + " to " + most + ")");
                }
                at += size(at);
            }
            if (at != node + Nodes.HEADER + Nodes.used(node)) {
                throw new AssertionError("a leaf's bytes are not those of its entries");
            }
            sums[1] += length(node);
            return entries;
        }
        int found = 0;
        for (int slot = 0; slot < entries; slot++) {
            int below = check(
                    InnerNode.child(node, slot),
                    level + 1,
                    slot == 0 ? least : InnerNode.key(node, slot),
                    slot + 1 < entries ? InnerNode.key(node, slot + 1) : most,
                    sums);
            if (below != InnerNode.below(node, slot)) {
                throw new AssertionError(
                        "child of " + below + " entries (expected: " + InnerNode.below(node, slot) + ")");
            }
            found += below;
        }
        return found;
    }
}
