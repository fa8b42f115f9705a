package dev.torc.store;

import dev.torc.memory.Heap;
import dev.torc.memory.MemoryExhaustedException;
import dev.torc.memory.PageHeap;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Takes the free memory of a key space until {@link #close}, as if the system had no more. */
public final class TakenMemory implements AutoCloseable {
    /** Up to this size in bytes, chunks of each size have slabs of their own. */
    private static final int SMALL = 1024;

    private final PageHeap pages;

    /** Each gives back one piece of memory. */
    private final List<Runnable> taken = new ArrayList<>();

    /** Takes all free pages. */
    public TakenMemory(PageHeap pages) {
        this.pages = pages;
        takePages();
    }

    /** Takes or gives back pages, so that this many are free. */
    public void leavePages(int free) {
        takePages();
        giveBackLast(free);
    }

    private void takePages() {
        takeAll(() -> {
            long page = pages.allocate(1);
            return () -> pages.free(page, 1);
        });
    }

    /** Takes what is free within a partition's own pages too. */
    public void takeChunks(Partition partition) {
        for (int kind : new int[] {Heap.RECORDS, Heap.STRUCTURES, Heap.OTHER}) {
            for (int size = 8 * SMALL; size > 0; size -= size > SMALL ? size / 2 : Integer.BYTES) {
                int bytes = size;
                takeAll(() -> {
                    long chunk = partition.heap.allocate(bytes, kind);
                    return () -> partition.heap.free(chunk, kind);
                });
            }
        }
    }

    private void takeAll(Supplier<Runnable> piece) {
        try {
            while (true) {
                taken.add(piece.get());
            }
        } catch (MemoryExhaustedException e) {
            // nothing is left
        }
    }

    /** Gives back the pieces that were taken last. */
    public void giveBackLast(int pieces) {
        for (int i = 0; i < pieces && !taken.isEmpty(); i++) {
            taken.removeLast().run();
        }
    }

    @Override
    public void close() {
        taken.forEach(Runnable::run);
    }
}
