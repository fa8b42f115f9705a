package dev.torc.console.http;

import dev.torc.heap.SharedHeap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The heap that one request holds. All requests draw on one budget, since the console may share its heap with a server.
 * Whoever reads something of unknown size takes from the allowance first.
 */
public final class HeapBudget implements AutoCloseable {
    /** Enough for the longest body or reply, with the copies that are made of it. */
    private static final long BUDGET_BYTES =
            Math.min(288L << 20, Runtime.getRuntime().maxMemory() / 10 * 6);

    private final AtomicLong ofAll;
    private long held;
    private boolean closed;

    /** @param ofAll the bytes that all requests hold */
    public HeapBudget(AtomicLong ofAll) {
        this.ofAll = ofAll;
    }

    /** @throws Problem if this request alone is too large, or all of them together are */
    public synchronized void take(long bytes) throws Problem {
        if (closed) {
            throw new Problem(Problem.UNAVAILABLE, "the request has ended");
        }
        if (held + bytes > BUDGET_BYTES) {
            throw new Problem(
                    Problem.TOO_LARGE,
                    "the request needs more than " + (BUDGET_BYTES >> 20)
                            + " MB of the console's memory (expected: fewer or smaller values)");
        }
        boolean isLarge = (held + bytes) / SharedHeap.SMALL_BYTES > held / SharedHeap.SMALL_BYTES;
        if (ofAll.addAndGet(bytes) > BUDGET_BYTES || (isLarge && !SharedHeap.PROCESS.hasRoom(bytes, held))) {
            ofAll.addAndGet(-bytes);
            throw new Problem(Problem.TOO_MANY, "other requests hold the console's memory: try again later");
        }
        held += bytes;
    }

    public synchronized long held() {
        return held;
    }

    public synchronized void giveBack(long bytes) {
        long given = Math.min(bytes, held);
        held -= given;
        ofAll.addAndGet(-given);
    }

    @Override
    public synchronized void close() {
        closed = true;
        giveBack(held);
    }
}
