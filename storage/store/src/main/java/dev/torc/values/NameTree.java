package dev.torc.values;

import dev.torc.memory.Memory;
import java.nio.IntBuffer;

/**
 * Finds the leaf in which a member of a large sorted set lies. Each entry is a word of 8 bytes: the member's hash in
 * the upper half, the leaf's number in the lower one. Words are in the order of their hashes, also within a leaf.
 */
final class NameTree extends Tree {
    /** Address behind the last word of the leaf that was sought last. */
    private long end;

    NameTree(Sizes sizes) {
        super(sizes);
        isHashed(true);
    }

    @Override
    int size(long word) {
        return Long.BYTES;
    }

    @Override
    long key(long word) {
        return Memory.getLong(word) >>> 32;
    }

    @Override
    boolean isBehindSought(long word) {
        throw new IllegalStateException("words are found by their hash");
    }

    @Override
    void moving(long word, int count, int from, int to) {}

    /** Changes the words of a copied leaf, so that they name the copies of the entries' leaves. */
    @Override
    void copiedLeaf(int from, int to, IntBuffer leaves) {
        long node = address(to);
        long end = node + Nodes.HEADER + Nodes.used(node);
        for (long word = node + Nodes.HEADER; word < end; word += Long.BYTES) {
            Memory.putInt(word, leaves.get(leaf(word)));
        }
    }

    static int leaf(long word) {
        return Memory.getInt(word);
    }

    /** Seeks a hash's leaf. Returns the address at which the first word with this hash is or belongs. */
    private long seek(long hash) {
        seekHash(hash);
        long node = node();
        long start = node + Nodes.HEADER;
        end = start + Nodes.used(node);
        long at = start + (long) guess(hash, Nodes.entries(node)) * Long.BYTES;
        while (at < end && key(at) < hash) {
            at += Long.BYTES;
        }
        while (at > start && key(at - Long.BYTES) >= hash) {
            at -= Long.BYTES;
        }
        return at;
    }

    /** Returns the address of the first word with this hash, or 0. */
    long find(long hash) {
        long word = seek(hash);
        return word < end && key(word) == hash ? word : 0;
    }

    /** Returns the address of the next word with the same hash as the one that was found last, or 0. */
    long next(long word) {
        long next = word + Long.BYTES;
        return next < end && key(next) == key(word) ? next : 0;
    }

    void add(long hash, int leaf) {
        Memory.putLong(splice((int) (seek(hash) - start()), 0, Long.BYTES, 1), hash << 32 | leaf);
        balance();
    }

    /** Prepares the removal of a member with this hash, so that it needs no memory. */
    void own(long hash) {
        if (nodes.hasViews()) {
            seekHash(hash);
            own();
        }
    }

    /** Prepares the removal of {@code count} adjacent members, so that it needs no memory. */
    void own(EntryTree of, long entry, int count) {
        long at = entry;
        for (int i = 0; i < count; i++) {
            own(of.nameHash(at));
            at += of.size(at);
        }
    }

    private long locate(long hash, int leaf) {
        long word = find(hash);
        while (leaf(word) != leaf) {
            word = next(word);
        }
        return word;
    }

    void remove(long hash, int leaf) {
        splice((int) (locate(hash, leaf) - start()), Long.BYTES, 0, -1);
        balance();
    }

    /** Notes that a member has moved from leaf {@code from} to leaf {@code to}. */
    void relabel(long hash, int from, int to) {
        Memory.putInt(locate(hash, from), to);
    }
}
