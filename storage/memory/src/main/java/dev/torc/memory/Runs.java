package dev.torc.memory;

/**
 * The large chunks of one heap: each a run of pages of its own, of which only whole units of 4 KiB are backed by
 * memory.
 */
final class Runs {
    private final PageHeap pages;
    private final int owner;
    private final PageList list = new PageList();
    private long bytes;

    Runs(PageHeap pages, int owner) {
        this.pages = pages;
        this.owner = owner;
    }

    /** Bytes of all runs. */
    long bytes() {
        return bytes;
    }

    static long roundUp(long size) {
        return (size + PageHeap.SYSTEM_PAGE - 1) & -PageHeap.SYSTEM_PAGE;
    }

    static long capacity(long page) {
        return Memory.getLong(page + Page.RUN_BYTES);
    }

    long allocate(long size, int kind) {
        long address = pages.allocateRun(size);
        add(Page.of(address), roundUp(size), kind);
        return address;
    }

    /** Takes over a run that is {@linkplain Offers on offer}; returns its bytes. */
    long adopt(long address, int kind) {
        long page = Page.of(address);
        add(page, capacity(page), kind);
        Loans.begin(address);
        return capacity(page);
    }

    private void add(long page, long capacity, int kind) {
        Page.initialise(page, Page.RUN, kind, owner);
        Memory.putLong(page + Page.RUN_BYTES, capacity);
        list.addLast(page);
        bytes += capacity;
    }

    /** Frees a run by its descriptor; returns its bytes. */
    long free(long page) {
        list.remove(page);
        bytes -= capacity(page);
        Page.state(page, Page.UNUSED);
        return Loans.end(pages, Page.address(page)); // the owner lets go like a borrower
    }

    void clear() {
        while (!list.isEmpty()) {
            free(list.head());
        }
    }

    /** Adds up the bytes by kind; throws AssertionError with what is broken. */
    void check(long[] usedByKind) {
        long seen = 0;
        long page = list.head();
        while (page != Page.NONE) {
            Checks.that(Page.state(page) == Page.RUN && Page.owner(page) == owner, "run is not ours");
            seen += capacity(page);
            usedByKind[Page.kind(page)] += capacity(page);
            page = Page.next(page) == list.head() ? Page.NONE : Page.next(page);
        }
        Checks.that(seen == bytes, "runs: %d bytes, counted %d", bytes, seen);
    }
}
