package dev.torc.search.terms;

import dev.torc.memory.Memory;
import dev.torc.store.CountedHeap;
import java.util.Arrays;

/**
 * The leaves of a {@link PostingSet} in their order. Their addresses lie in blocks outside the Java heap, and an array
 * lists the blocks. A search compares the leaves' first postings, so there are no separators to keep right.
 *
 * <p>A <em>place</em> names a leaf until the list changes: its block's index times {@link #SLOTS}, plus its slot.
 */
final class LeafList {
    /** The place before the first leaf and behind the last. */
    static final int NONE = -1;

    private static final int SLOTS = 128;
    private static final int BLOCK_BYTES = SLOTS * Long.BYTES;

    private final CountedHeap heap;
    private long[] blocks = new long[1];
    private int[] sizes = new int[1];
    private int count;
    private long leaves;

    LeafList(CountedHeap heap) {
        this.heap = heap;
    }

    long bytes() {
        return leaves * Leaf.BYTES + (long) count * BLOCK_BYTES;
    }

    /** Returns the address of a leaf. */
    long leaf(int place) {
        return Memory.getLong(slot(place / SLOTS, place % SLOTS));
    }

    private long slot(int block, int slot) {
        return blocks[block] + (long) slot * Long.BYTES;
    }

    int next(int place) {
        int block = place / SLOTS;
        return place % SLOTS + 1 < sizes[block] ? place + 1 : block + 1 < count ? (block + 1) * SLOTS : NONE;
    }

    int previous(int place) {
        int block = place / SLOTS;
        return place % SLOTS > 0 ? place - 1 : block > 0 ? (block - 1) * SLOTS + sizes[block - 1] - 1 : NONE;
    }

    /** Returns the last leaf that does not begin behind a key, or else the first one. {@link #NONE} without leaves. */
    int floor(byte[] key, int length) {
        if (count == 0) {
            return NONE;
        }
        int start = SLOTS * lastUpTo(key, length, 0, SLOTS, count);
        return start + lastUpTo(key, length, start, 1, sizes[start / SLOTS]);
    }

    /** Searches so many places that are a step apart. */
    private int lastUpTo(byte[] key, int length, int start, int step, int places) {
        int low = 0;
        int high = places - 1;
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            if (Leaf.compareFirst(leaf(start + middle * step), key, length) <= 0) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    /** Allocates a leaf behind another one, or the only one behind {@link #NONE}, and returns its place. */
    int addAfter(int place) {
        int block = place == NONE ? 0 : place / SLOTS;
        int slot = place == NONE ? 0 : place % SLOTS + 1;
        if (place == NONE) {
            addBlock(0);
        } else if (sizes[block] == SLOTS) {
            addBlock(block + 1);
            move(block, SLOTS / 2, block + 1);
            block += slot > SLOTS / 2 ? 1 : 0;
            slot -= slot > SLOTS / 2 ? SLOTS / 2 : 0;
        }
        long leaf = heap.allocate(Leaf.BYTES);
        for (int i = sizes[block]++; i > slot; i--) {
            Memory.putLong(slot(block, i), Memory.getLong(slot(block, i - 1)));
        }
        Memory.putLong(slot(block, slot), leaf);
        leaves++;
        return block * SLOTS + slot;
    }

    /** Frees so many leaves from a place on. */
    void remove(int place, int number) {
        int block = place / SLOTS;
        int from = place % SLOTS;
        for (int left = number; left > 0; from = 0) {
            int taken = Math.min(left, sizes[block] - from);
            for (int i = from; i < sizes[block]; i++) {
                long leaf = Memory.getLong(slot(block, i));
                if (i < from + taken) {
                    heap.free(leaf);
                } else {
                    Memory.putLong(slot(block, i - taken), leaf);
                }
            }
            sizes[block++] -= taken;
            left -= taken;
        }
        leaves -= number;
        for (int touched = block - 1; touched >= place / SLOTS; touched--) {
            if (touched > 0 && sizes[touched - 1] + sizes[touched] <= SLOTS * 3 / 4) {
                move(touched, 0, touched - 1);
            }
            if (sizes[touched] == 0) {
                removeBlock(touched);
            }
        }
    }

    /** Moves a block's leaves from a slot on to the end of another block. */
    private void move(int block, int from, int to) {
        int moved = sizes[block] - from;
        Memory.copy(slot(block, from), slot(to, sizes[to]), (long) moved * Long.BYTES);
        sizes[to] += moved;
        sizes[block] = from;
    }

    private void addBlock(int at) {
        long block = heap.allocate(BLOCK_BYTES);
        if (count == blocks.length) {
            blocks = Arrays.copyOf(blocks, 2 * count);
            sizes = Arrays.copyOf(sizes, 2 * count);
        }
        System.arraycopy(blocks, at, blocks, at + 1, count - at);
        System.arraycopy(sizes, at, sizes, at + 1, count - at);
        blocks[at] = block;
        sizes[at] = 0;
        count++;
    }

    private void removeBlock(int at) {
        heap.free(blocks[at]);
        count--;
        System.arraycopy(blocks, at + 1, blocks, at, count - at);
        System.arraycopy(sizes, at + 1, sizes, at, count - at);
    }
}
