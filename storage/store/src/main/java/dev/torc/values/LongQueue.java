package dev.torc.values;

import dev.torc.memory.Heap;
import dev.torc.memory.Memory;

/**
 * A first-in, first-out queue of 64-bit numbers, stored in chunks of a {@link Heap}.
 *
 * <pre>
 * chunk   0 long  address of the next chunk; undefined in the last one
 *        16 ...   numbers, an even count: so two that were added as a pair lie in one chunk
 * </pre>
 */
public final class LongQueue {
    private static final int CHUNK_BYTES = 4096;
    private static final int FIRST = 16;

    static final int RESERVE_MAX = (CHUNK_BYTES - FIRST) / Long.BYTES;

    private final Heap heap;
    private long head;
    private long tail;

    /** Address of a reserved chunk that will be used next, or 0. */
    private long spare;

    private int from = FIRST;
    private int to = CHUNK_BYTES;
    private long size;

    public LongQueue(Heap heap) {
        this.heap = heap;
    }

    public long size() {
        return size;
    }

    /** Reserves memory for {@code numbers} numbers, at most {@value #RESERVE_MAX}. Adding them cannot fail then. */
    void reserve(int numbers) {
        if (spare == 0 && CHUNK_BYTES - to < numbers * Long.BYTES) {
            spare = heap.allocate(CHUNK_BYTES, Heap.OTHER);
        }
    }

    /** Adds a number at the end. On an allocation failure nothing has changed. */
    public void add(long number) {
        if (to == CHUNK_BYTES) {
            long added = spare != 0 ? spare : heap.allocate(CHUNK_BYTES, Heap.OTHER);
            spare = 0;
            if (head == 0) {
                head = added;
                from = FIRST;
            } else {
                Memory.putLong(tail, added);
            }
            tail = added;
            to = FIRST;
        }
        Memory.putLong(tail + to, number);
        to += Long.BYTES;
        size++;
    }

    /** Returns the oldest number. The queue must not be empty. */
    public long peek() {
        return Memory.getLong(head + from);
    }

    /** Returns the second oldest number. It must have been added as a pair with the oldest one. */
    long peekSecond() {
        return Memory.getLong(head + from + Long.BYTES);
    }

    /** Removes and returns the oldest number. The queue must not be empty. */
    public long remove() {
        long number = peek();
        from += Long.BYTES;
        size--;
        if (size == 0 || from == CHUNK_BYTES) {
            long emptied = head;
            if (size == 0) {
                head = 0;
                to = CHUNK_BYTES;
            } else {
                head = Memory.getLong(emptied);
                from = FIRST;
            }
            heap.free(emptied, Heap.OTHER);
        }
        return number;
    }

    /** Empties the queue after the heap was cleared. */
    void forget() {
        head = 0;
        tail = 0;
        spare = 0;
        to = CHUNK_BYTES;
        size = 0;
    }
}
