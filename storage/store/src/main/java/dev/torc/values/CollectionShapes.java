package dev.torc.values;

import dev.torc.memory.Memory;
import dev.torc.memory.MemoryExhaustedException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.DoubleBinaryOperator;

/**
 * Makes room for entries in a collection's two shapes, the packed block and the trees, and changes one shape into the
 * other. {@link Collection} describes the shapes, decides what changes, and records it.
 */
public abstract class CollectionShapes extends CollectionCursor {
    /** A tree with fewer leaves is hardly faster than a packed collection. */
    private static final int LEAVES_MIN = 8;

    boolean changed;

    CollectionShapes(Space space, int seed, Sizes sizes) {
        super(space, seed, sizes);
    }

    void writeHeader() {
        long base = space.base();
        CollectionHead.write(base, count, isLarge, form);
        if (isLarge) {
            tree.writeHeader(base + CollectionHead.TREE);
            if (kind.isScored()) {
                names.writeHeader(base + CollectionHead.NAMES);
            }
        }
        changed = true;
        forgetPositions();
    }

    /** Returns whether the collection was changed since {@link Collection#open}. */
    public boolean isChanged() {
        return changed;
    }

    /** Updates tree and header after an entry was written. */
    void finish() {
        if (isLarge) {
            tree.balance();
        }
        writeHeader();
    }

    // ---- packed

    /**
     * Replaces {@code removed} bytes of a packed collection by room for {@code inserted} bytes. Returns the address of
     * that room, which the caller fills.
     */
    long splice(int at, int removed, int inserted) {
        int before = Math.max(space.length(), CollectionHead.PACKED);
        int after = before - removed + inserted;
        int behind = before - at - removed;
        if (after > before) {
            space.resize(after);
            Memory.copy(space.base() + at + removed, space.base() + at + inserted, behind);
        } else {
            space.own();
            if (after < before) {
                Memory.copy(space.base() + at + removed, space.base() + at + inserted, behind);
                space.shorten(after);
            }
        }
        return space.base() + at;
    }

    /** Returns the offset of an entry in a packed collection. {@link #count} is the end. */
    int packedOffset(int position) {
        return position == count
                ? Math.max(space.length(), CollectionHead.PACKED)
                : (int) (entry(position) - space.base());
    }

    boolean fitsPacked(int moreEntries, long moreBytes) {
        return sizes.fitsPacked(kind, count + moreEntries, space.length() + moreBytes);
    }

    // ---- large

    /** @param isSought whether a search has already found the entry's place */
    void insertInTree(double score, long name, int code, long value, int valueLength, boolean isSought) {
        long size = kind.form.sizeFor(code, valueLength);
        long at;
        if (kind == Kind.STREAM) {
            if (!isSought) {
                tree.seek(score, name, code);
            }
            at = tree.splice(tree.offsetOfSought(), 0, size, 1);
        } else if (kind.isScored()) {
            long hash = tree.hash(name, code);
            tree.seek(score, name, code);
            int leaf = tree.leaf();
            int offset = tree.offsetOfSought();
            names.add(hash, leaf);
            try {
                at = tree.splice(offset, 0, size, 1);
            } catch (MemoryExhaustedException e) {
                names.remove(hash, leaf);
                throw e;
            }
        } else {
            if (!isSought) {
                tree.seekName(name, code);
            }
            at = tree.insertName(size);
        }
        kind.form.write(at, score, name, code, value, valueLength);
        tree.balance();
    }

    /**
     * Prepares {@link #removeFromTree} for an entry that was just found, so that it needs no memory. Returns the
     * entry's offset in its leaf, which becomes the current one.
     */
    int ownMember(long entry) {
        if (kind.isScored()) { // otherwise the search has led to the entry's leaf already
            names.own(tree.nameHash(entry));
            tree.seekLeaf(score(entry), form.name(entry), form.nameCode(entry));
        }
        int offset = (int) (entry - tree.start());
        tree.own();
        return offset;
    }

    /** Removes the entry at an offset of the current leaf. */
    void removeFromTree(int offset) {
        long entry = tree.start() + offset;
        if (kind.isScored()) {
            names.remove(tree.nameHash(entry), tree.leaf());
        }
        tree.splice(offset, form.size(entry), 0, -1);
        tree.balance();
    }

    /** @param offset the first entry's offset in its leaf, or -1 if that is unknown */
    void cutTree(int from, int entries, int offset) {
        int left = entries;
        while (left > 0) {
            int index = from - tree.seekPosition(from, count);
            int n = Math.min(left, tree.count() - index);
            int start = left == entries && offset >= 0 ? offset : tree.offsetOf(index);
            int end = tree.offsetOf(index + n, index, start);
            tree.own();
            if (kind.isScored()) {
                tree.forgetNames(start, n);
            }
            tree.splice(start, end - start, 0, -n);
            count -= n;
            left -= n;
            tree.balance();
        }
    }

    void clear() {
        space.shorten(CollectionHead.PACKED);
        discardTrees();
        isLarge = false;
        count = 0;
    }

    private void discardTrees() {
        if (isLarge) {
            tree.discard();
            if (kind.isScored()) {
                names.discard();
            }
        }
    }

    // ---- from one shape to the other

    /** Makes sure that one more entry fits: a packed collection that would be too large becomes a tree. */
    void prepareInsert(long size) {
        if (!isLarge && !fitsPacked(1, size)) {
            enlarge();
        }
        if (isLarge) {
            space.own();
        }
    }

    /** Changes a packed collection into a large one. */
    public void enlarge() {
        enlarge(seed);
    }

    /**
     * Turns a packed copy of a large hash back into a tree without reordering its fields. The copy still has its leaves
     * in the order of their hashes, so it can be cut wherever all earlier hashes are below all later ones.
     *
     * @return false if the hash stays packed, because it is small or its tree had another seed
     */
    public boolean enlargeInOrder() {
        if (kind != Kind.HASH || sizes.fitsPacked(kind, count, space.length())) {
            return false;
        }
        tree.kind(kind, seed);
        long[] entries = new long[count + 1];
        entries[0] = space.base() + CollectionHead.PACKED;
        for (int i = 0; i < count; i++) {
            entries[i + 1] = entries[i] + form.size(entries[i]);
        }
        long[] leastFrom = new long[count + 1];
        leastFrom[count] = Long.MAX_VALUE;
        for (int i = count - 1; i >= 0; i--) {
            leastFrom[i] = Math.min(leastFrom[i + 1], tree.nameHash(entries[i]));
        }
        List<Integer> cuts = new ArrayList<>(List.of(0));
        long greatest = -1;
        for (int end = 1; end <= count; end++) {
            greatest = Math.max(greatest, tree.nameHash(entries[end - 1]));
            boolean isFilled = entries[end] - entries[cuts.getLast()] >= sizes.leafBytes() / 2;
            if (end == count || isFilled && greatest < leastFrom[end]) {
                cuts.add(end);
            }
        }
        if (cuts.size() <= LEAVES_MIN) {
            return false;
        }
        enlarge(seed, () -> {
            for (int i = 1; i < cuts.size(); i++) {
                int from = cuts.get(i - 1);
                int to = cuts.get(i);
                tree.appendUnordered(entries[from], (int) (entries[to] - entries[from]), to - from, leastFrom[from]);
            }
        });
        return true;
    }

    void enlarge(int seed) {
        enlarge(seed, () -> plantAll(TreeLoader.LAST_SCORE));
    }

    /** Builds the trees from packed entries that may be in any order, and may repeat names. */
    void enlargeUnsorted(DoubleBinaryOperator merge) {
        enlarge(seed, () -> plantAll(merge));
    }

    private void plantAll(DoubleBinaryOperator merge) {
        long at = space.base() + CollectionHead.PACKED;
        int loaded = TreeLoader.canLoad(kind) ? Math.min(count, TreeLoader.ENTRIES_MAX) : 0;
        int duplicates = loaded - new TreeLoader(this, at).load(loaded, merge);
        for (int i = 0; loaded < count && i < count; i++) {
            if (i >= loaded) {
                plant(at);
            }
            at += form.size(at);
        }
        count -= duplicates;
    }

    private void enlarge(int seed, Runnable fillTree) {
        Nodes nodes = space.nodes();
        tree.kind(kind, seed);
        tree.create(nodes);
        try {
            if (kind.isScored()) {
                names.create(nodes);
            }
        } catch (MemoryExhaustedException e) {
            tree.discard();
            throw e;
        }
        isLarge = true;
        long to;
        try {
            fillTree.run();
            to = space.renew(CollectionHead.bytes(kind));
        } catch (MemoryExhaustedException e) {
            discardTrees();
            isLarge = false;
            throw e;
        }
        form = kind.form;
        Memory.putInt(to + CollectionHead.SEED, seed);
        space.settle();
        writeHeader();
    }

    /** Copies an entry of the packed collection into the new tree. */
    private void plant(long entry) {
        if (kind != Kind.LIST) {
            double score = kind.scoreBytes > 0 ? score(entry) : 0;
            long value = kind.hasValue ? value(entry) : 0;
            int valueLength = kind.hasValue ? valueLength(entry) : 0;
            insertInTree(score, form.name(entry), form.nameCode(entry), value, valueLength, false);
            return;
        }
        int size = form.size(entry);
        tree.seekLast();
        Memory.copy(entry, tree.splice(tree.length(), 0, size, 1), size);
        tree.balance();
    }

    /**
     * Packs a large collection again once it uses at most a quarter of what the packed shape allows. The gap avoids
     * frequent changes of shape.
     */
    void shrinkIfSmall() {
        if (!isLarge || count == 0 || !sizes.fitsPacked(kind, 4 * count, 4 * tree.entryBytes())) {
            return;
        }
        try {
            copyPacked(0, count, space.renew(packedLength()));
        } catch (MemoryExhaustedException e) {
            return; // the collection stays a tree
        }
        discardTrees();
        space.settle();
        isLarge = false;
        writeHeader();
    }
}
