package dev.torc.values;

import dev.torc.memory.Heap;
import dev.torc.memory.Memory;
import java.util.Arrays;

/**
 * Maps the numbers of nodes to their addresses, in chunks of 512 entries. Free numbers form a linked list: the entry of
 * each holds the next one.
 */
final class NodeTable {
    private static final int SHIFT = 9;
    private static final int CHUNK_BYTES = Long.BYTES << SHIFT;

    private final Heap heap;
    private long[] chunks = new long[4];
    private int chunkCount;

    /** The greatest number that was ever given out. 0 is not a valid number. */
    private int last;

    private int free;
    private int used;

    NodeTable(Heap heap) {
        this.heap = heap;
    }

    private long place(int number) {
        return place(chunks[number >>> SHIFT], number);
    }

    private static long place(long chunk, int number) {
        return chunk + (long) (number & (1 << SHIFT) - 1) * Long.BYTES;
    }

    long get(int number) {
        return Memory.getLong(place(number));
    }

    /** Reads an entry without the lock, for any number. The result may be anything. */
    long peek(int number) {
        long[] known = chunks;
        int index = number >>> SHIFT;
        long chunk = index < known.length ? known[index] : 0;
        return chunk == 0 ? 0 : Memory.peekLong(place(chunk, number));
    }

    void put(int number, long address) {
        Memory.putLong(place(number), address);
    }

    /** Returns an upper bound of all numbers in use. */
    int last() {
        return last;
    }

    /** Returns how many numbers are in use. */
    int used() {
        return used;
    }

    /** Gives a new node a number. On an allocation failure nothing has changed. */
    int add(long address) {
        int number = free;
        if (number != 0) {
            free = (int) get(number);
        } else {
            number = last + 1;
            if (number >>> SHIFT >= chunkCount) {
                if (chunkCount == chunks.length) {
                    chunks = Arrays.copyOf(chunks, 2 * chunkCount);
                }
                chunks[chunkCount] = heap.allocate(CHUNK_BYTES, Heap.OTHER);
                chunkCount++;
            }
            last = number;
        }
        put(number, address);
        used++;
        return number;
    }

    /** Frees a number. When no number is in use any more, the table's memory is freed. */
    void remove(int number) {
        put(number, free);
        free = number;
        used--;
        if (used == 0) {
            for (int i = 0; i < chunkCount; i++) {
                heap.free(chunks[i], Heap.OTHER);
            }
            forget();
        }
    }

    /** Empties the table after the heap was cleared. */
    void forget() {
        chunkCount = 0;
        last = 0;
        free = 0;
        used = 0;
    }

    /** Updates the table after compaction moved a chunk. Returns false if the chunk does not belong to this table. */
    boolean relocate(long from, long to) {
        for (int i = 0; i < chunkCount; i++) {
            if (chunks[i] == from) {
                chunks[i] = to;
                return true;
            }
        }
        return false;
    }
}
