package dev.torc.server.session;

import dev.torc.memory.CheckedMode;
import dev.torc.memory.Guards;
import dev.torc.memory.Heap;
import dev.torc.memory.Loans;
import dev.torc.memory.MemoryExhaustedException;
import dev.torc.memory.Offers;
import dev.torc.memory.PageHeap;
import dev.torc.protocol.reply.BufferPool;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/**
 * One event loop's buffers for incomplete requests and unsent replies. All loops share one budget, apart from that for
 * data: a flood of half-sent requests or slow readers is refused memory, and never evicts a key.
 *
 * <p>Transactions, pushes and held replies take a small buffer and soon release it. That writes nothing that loops
 * share: a loop tells the budget only of larger changes, and keeps a page for such buffers.
 */
public final class NetworkMemory implements BufferPool {
    public static final class Budget {
        /** The bytes in use, without the loops' {@link NetworkMemory#untold} ones. */
        private final AtomicLong used = new AtomicLong();

        private final List<NetworkMemory> loops = new CopyOnWriteArrayList<>();
        private volatile long limit;
        private volatile long alarm = Long.MAX_VALUE;
        private final AtomicLong leaving = new AtomicLong();
        private volatile BooleanSupplier relief = () -> false;

        /** @param limitBytes what all loops together may use */
        public Budget(long limitBytes) {
            this.limit = limitBytes;
        }

        public void limit(long bytes) {
            limit = bytes;
        }

        public long limit() {
            return limit;
        }

        /** Bytes in use by all loops. */
        public long used() {
            return used.get() + loops.stream().mapToLong(loop -> loop.untold).sum();
        }

        /** Sets how many used bytes raise the alarm of {@link ClientEviction}. */
        void alarm(long bytes) {
            alarm = bytes;
        }

        /** Whether so many bytes are in use that clients must go. Cheap: asked in every turn. */
        boolean isAlarming() {
            return used.get() - leaving.get() > alarm;
        }

        /** Whether so much is in use that clients which do not read should ask for no more. Cheap. */
        boolean isTight() {
            return used.get() - leaving.get() > limit / 2;
        }

        /** Counts a change of memory that is never refused, such as a connection's objects or a transport's buffers. */
        void count(long moreBytes) {
            used.addAndGet(moreBytes);
        }

        /**
         * Counts bytes that connections still have which are being closed. They are as good as free: otherwise whoever
         * asks in these milliseconds would pay for them.
         */
        void leaves(long bytes) {
            leaving.addAndGet(bytes);
        }

        /**
         * @param to called when there is no room; closes the clients that should go first, and returns whether it did
         */
        void relief(BooleanSupplier to) {
            relief = to;
        }

        private boolean hasRoomFor(long bytes) {
            return used.get() - leaving.get() + bytes <= limit;
        }
    }

    /** Most bytes that a loop uses without telling the budget. */
    static final int UNTOLD_MAX = 64 << 10;

    /** The size of a chunk for each of the heap's two pools. A pool keeps its page as long as that has a chunk. */
    private static final int[] ANCHOR_BYTES = {8, 2 << 10};

    private static final int KIND = Heap.OTHER;

    private final PageHeap pages;
    private final Heap heap;
    private final Budget budget;

    /** From 0 to {@link #UNTOLD_MAX}. Other threads get a slightly old number. */
    private long untold;

    public NetworkMemory(PageHeap pages, Budget budget) {
        this.pages = pages;
        this.heap = new Heap(pages);
        this.budget = budget;
        budget.loops.add(this);
        for (int bytes : ANCHOR_BYTES) {
            heap.allocate(bytes, KIND);
        }
    }

    /** Returns the unused bytes of the budget. Reads no other loop's state, so it ignores their untold bytes. */
    public long free() {
        return Math.max(0, budget.limit - budget.used.get() - untold);
    }

    /** Counts bytes before it looks for room, so that two loops cannot both take the last large piece. */
    private boolean take(long bytes) {
        count(bytes);
        if (budget.hasRoomFor(untold) || budget.relief.getAsBoolean() && budget.hasRoomFor(untold)) {
            return true;
        }
        count(-bytes);
        return false;
    }

    private void count(long moreBytes) {
        long sum = untold + moreBytes;
        if (sum < 0 || sum > UNTOLD_MAX) {
            budget.count(sum - UNTOLD_MAX / 2);
            sum = UNTOLD_MAX / 2;
        }
        untold = sum;
    }

    @Override
    public long acquire(int minBytes) {
        // A large buffer takes whole pages. Otherwise each would cost a system call for its last page, and page faults.
        long wanted = minBytes > PageHeap.PAGE_SIZE ? (long) PageHeap.pages(minBytes) * PageHeap.PAGE_SIZE : minBytes;
        long bytes = Heap.roundUp(wanted);
        if (!take(bytes)) {
            return 0;
        }
        long address = 0;
        try {
            address = CheckedMode.ON ? allocateGuarded(bytes) : heap.allocate(wanted, KIND);
        } catch (MemoryExhaustedException e) {
            count(-bytes);
            return 0;
        }
        long surplus = size(address) - bytes;
        if (surplus != 0) {
            count(surplus);
        }
        return address;
    }

    /** The guards count neither in the chunk's capacity nor in the budget. */
    private long allocateGuarded(long bytes) {
        long address = heap.allocate(bytes + 2 * Guards.BYTES, KIND) + Guards.BYTES;
        Guards.surround(address, bytes);
        return address;
    }

    private long size(long address) {
        return CheckedMode.ON ? Guards.verify(address) : heap.capacity(address);
    }

    @Override
    public int capacity(long address) {
        return (int) Math.min(size(address), Integer.MAX_VALUE);
    }

    @Override
    public void release(long address) {
        count(-size(address));
        heap.free(CheckedMode.ON ? address - Guards.BYTES : address, KIND);
    }

    /** Returns a large chunk that the store may take over ({@link Offers}), or 0 if the budget has no room. */
    long offer(long size) {
        if (!take(Heap.roundUp(size))) {
            return 0;
        }
        try {
            return Offers.begin(pages, size);
        } catch (MemoryExhaustedException e) {
            count(-Heap.roundUp(size));
            return 0;
        }
    }

    void endOffer(long chunk) {
        count(-Offers.end(pages, chunk));
    }

    /** A borrowed chunk counts like a copy, because it stays in memory even if its key is deleted. */
    @Override
    public boolean borrow(long chunk) {
        long bytes = Loans.bytes(chunk);
        if (bytes == 0 || !take(bytes)) {
            return false;
        }
        Loans.begin(chunk);
        return true;
    }

    @Override
    public void giveBack(long chunk) {
        count(-Loans.end(pages, chunk));
    }
}
