package dev.torc.memory;

/**
 * Zero-copy reads: lets others read a large chunk of a {@link Heap} without the heap's lock, so that nobody has to copy
 * it.
 *
 * <p>A loan begins under the heap's lock, and any thread may end it. The owner must not change bytes that are lent. It
 * may free the chunk: the heap forgets it immediately, and its pages are released when the last loan ends.
 *
 * <p>The descriptor of the chunk's first page counts its holders beyond the first. Owner and borrowers all decrement
 * it, and the one that finds 0 frees the pages.
 */
public final class Loans {
    /**
     * Fewest bytes that are worth a loan. Fewer are cheaper to copy, because the copy stays in the processor's cache.
     */
    public static final int BYTES_MIN = 256 << 10;

    private Loans() {}

    /** Returns the bytes that a loan of this chunk would keep in memory, or 0 if the chunk cannot be lent. */
    public static long bytes(long chunk) {
        return isRun(chunk) ? Runs.capacity(Page.of(chunk)) : 0;
    }

    /** Whether a loan of this chunk is open. The caller holds the heap's lock, so none can begin. */
    public static boolean isLent(long chunk) {
        return isRun(chunk) && Memory.getLongAcquire(Page.of(chunk) + Page.RUN_LOANS) != 0;
    }

    private static boolean isRun(long chunk) {
        return Page.begins(chunk, Page.RUN);
    }

    /** Begins a loan of a chunk whose {@link #bytes} are not 0. */
    public static void begin(long chunk) {
        Memory.getAndAddLong(Page.of(chunk) + Page.RUN_LOANS, 1);
    }

    /**
     * Ends a loan.
     *
     * @param pages where the chunk's heap has its pages from
     * @return what {@link #bytes} returned when the loan began
     */
    public static long end(PageHeap pages, long chunk) {
        long page = Page.of(chunk);
        long bytes = Runs.capacity(page);
        if (Memory.getAndAddLong(page + Page.RUN_LOANS, -1) == 0) {
            pages.free(chunk, PageHeap.pages(bytes));
        }
        return bytes;
    }
}
