package dev.torc.search.index;

import dev.torc.memory.Memory;
import dev.torc.store.CountedHeap;
import java.util.function.IntPredicate;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;

/**
 * Finds the numbers of one partition's documents by the hashes of their keys: a hash table with linear probing, outside
 * the Java heap. A slot holds a number plus one, so that zero bytes are empty slots.
 */
final class NumberTable {
    private static final int SLOTS_MIN = 8;

    private final CountedHeap heap;
    private final IntToLongFunction hashes;
    private long table;
    private int slots;
    private int size;

    /** @param hashes returns the hash of a number's key */
    NumberTable(CountedHeap heap, IntToLongFunction hashes) {
        this.heap = heap;
        this.hashes = hashes;
    }

    /** Returns the number with this hash that passes a test, or {@link DocumentTable#NONE}. */
    int find(long hash, IntPredicate isWanted) {
        for (int slot = home(hash); size > 0 && get(slot) >= 0; slot = after(slot)) {
            if (hashes.applyAsLong(get(slot)) == hash && isWanted.test(get(slot))) {
                return get(slot);
            }
        }
        return DocumentTable.NONE;
    }

    IntStream numbers() {
        return IntStream.range(0, slots).map(this::get).filter(number -> number >= 0);
    }

    void add(int number) {
        if (3L * (size + 1) > 2L * slots) {
            resize(Math.max(SLOTS_MIN, 2 * slots));
        }
        insert(number);
        size++;
    }

    void remove(int number) {
        int gap = homeOf(number);
        while (get(gap) != number) {
            gap = after(gap);
        }
        // Later numbers of the run move into the gap, unless that lies before their home.
        for (int slot = after(gap); get(slot) >= 0; slot = after(slot)) {
            if ((slot - homeOf(get(slot)) & slots - 1) >= (slot - gap & slots - 1)) {
                put(gap, get(slot));
                gap = slot;
            }
        }
        put(gap, DocumentTable.NONE);
        if (--size == 0) {
            resize(0);
        } else if (slots > SLOTS_MIN && size < slots / 6) {
            resize(slots / 2);
        }
    }

    private void resize(int to) {
        long old = table;
        int oldSlots = slots;
        table = to == 0 ? 0 : heap.allocate((long) Integer.BYTES * to);
        slots = to;
        for (int slot = 0; slot < oldSlots; slot++) {
            int number = Memory.getInt(old + (long) Integer.BYTES * slot) - 1;
            if (number >= 0) {
                insert(number);
            }
        }
        if (old != 0) {
            heap.free(old);
        }
    }

    private void insert(int number) {
        int slot = homeOf(number);
        while (get(slot) >= 0) {
            slot = after(slot);
        }
        put(slot, number);
    }

    private int homeOf(int number) {
        return home(hashes.applyAsLong(number));
    }

    private int home(long hash) {
        return (int) hash & slots - 1;
    }

    private int after(int slot) {
        return slot + 1 & slots - 1;
    }

    private int get(int slot) {
        return Memory.getInt(table + (long) Integer.BYTES * slot) - 1;
    }

    private void put(int slot, int number) {
        Memory.putInt(table + (long) Integer.BYTES * slot, number + 1);
    }
}
