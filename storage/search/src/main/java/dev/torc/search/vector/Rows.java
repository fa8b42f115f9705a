package dev.torc.search.vector;

import dev.torc.memory.Memory;
import dev.torc.memory.MemoryExhaustedException;
import dev.torc.store.CountedHeap;
import java.util.Arrays;

/**
 * An array of equal rows outside the Java heap. It lies in pages, so it grows and shrinks without a pause. A single
 * page is only as large as its rows need. A row's address is valid until the capacity changes.
 */
@SuppressWarnings("NonAtomicVolatileUpdate") // only the holder of the write lock writes
final class Rows {
    private static final int PAGE_BYTES_MAX = 64 << 10;

    private final CountedHeap heap;
    private final int rowBytes;
    private final int pageShift;
    private final int pageRows;
    private long[] pages = new long[1];
    private volatile int capacity;

    Rows(CountedHeap heap, int rowBytes) {
        this.heap = heap;
        this.rowBytes = rowBytes;
        this.pageRows = Integer.highestOneBit(Math.max(1, PAGE_BYTES_MAX / rowBytes));
        this.pageShift = Integer.numberOfTrailingZeros(pageRows);
    }

    long address(int row) {
        return pages[row >>> pageShift] + (long) (row & (pageRows - 1)) * rowBytes;
    }

    void copy(int from, int to) {
        Memory.copy(address(from), address(to), rowBytes);
    }

    void swap(int one, int other) {
        byte[] saved = Memory.toArray(address(one), rowBytes);
        copy(other, one);
        Memory.copy(saved, 0, address(other), rowBytes);
    }

    /** Makes room for so many rows. Rows that were never written are zero. */
    void reserve(int rows) {
        while (capacity < rows) {
            if (capacity < pageRows) {
                resizeOnlyPage(Math.max(1, 2 * capacity));
            } else {
                int page = capacity >>> pageShift;
                if (page == pages.length) {
                    pages = Arrays.copyOf(pages, 2 * page);
                }
                pages[page] = heap.allocate((long) pageRows * rowBytes);
                capacity += pageRows;
            }
        }
    }

    /** Frees the room behind so many rows. Some is kept, so that a size that wavers does not allocate each time. */
    void trim(int rows) {
        while (capacity > pageRows && capacity - rows > pageRows + pageRows / 4) {
            capacity -= pageRows;
            int page = capacity >>> pageShift;
            heap.free(pages[page]);
            if (page <= pages.length / 4) {
                pages = Arrays.copyOf(pages, 2 * page);
            }
        }
        if (capacity > 0 && capacity <= pageRows && rows <= capacity / 4) {
            try {
                resizeOnlyPage(2 * Integer.highestOneBit(rows));
            } catch (MemoryExhaustedException e) {
                // The larger page serves as well, and a removal must not fail.
            }
        }
    }

    private void resizeOnlyPage(int rows) {
        long page = rows == 0 ? 0 : heap.allocate((long) rows * rowBytes);
        if (capacity > 0) {
            Memory.copy(pages[0], page, (long) Math.min(rows, capacity) * rowBytes);
            heap.free(pages[0]);
        }
        pages[0] = page;
        capacity = rows;
    }

    /** Returns the allocated bytes. Any thread. */
    long bytes() {
        return (long) capacity * rowBytes;
    }
}
