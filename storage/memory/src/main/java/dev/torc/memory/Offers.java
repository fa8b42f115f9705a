package dev.torc.memory;

/**
 * Zero-copy writes: a large chunk that is filled before any {@link Heap} has it, so that a heap can take it over
 * instead of copying it.
 *
 * <p>One thread makes the offer, fills the chunk, shows it to heaps and ends the offer. If a heap has
 * {@linkplain Heap#adopt adopted} the chunk, the rest of the offer is a {@linkplain Loans loan}: the bytes stay
 * readable until its end, whatever the new owner does.
 */
public final class Offers {
    private Offers() {}

    /**
     * Returns a new chunk of at least {@link Loans#BYTES_MIN} bytes. Its capacity is {@link Heap#roundUp} of its size.
     *
     * @throws MemoryExhaustedException when the page heap is used up
     */
    public static long begin(PageHeap pages, long size) {
        long chunk = pages.allocateRun(size);
        long page = Page.of(chunk);
        Page.initialise(page, Page.OFFERED, 0, 0);
        Memory.putLong(page + Page.RUN_BYTES, Runs.roundUp(size));
        Memory.putLong(page + Page.RUN_OFFERED_SIZE, size);
        return chunk;
    }

    /** Whether a chunk of exactly this size is on offer at an address, which may be any. */
    public static boolean isOpen(PageHeap pages, long address, long size) {
        return Page.begins(address, Page.OFFERED)
                && Memory.getLong(Page.of(address) + Page.RUN_OFFERED_SIZE) == size
                && pages.owns(address);
    }

    /** Ends an offer, and returns the chunk's capacity. Its pages go back unless a heap or a borrower has it. */
    public static long end(PageHeap pages, long chunk) {
        long page = Page.of(chunk);
        if (Page.state(page) == Page.OFFERED) {
            Page.state(page, Page.UNUSED);
        }
        return Loans.end(pages, chunk);
    }
}
