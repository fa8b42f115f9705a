package dev.torc.server;

import dev.torc.memory.PageHeap;
import dev.torc.retry.IdlePace;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;

/**
 * The thread that takes pages from the system before they are needed, and gives idle ones back: slowly while they may
 * be needed again, at once where they are many. Both can take milliseconds, which event loops must not wait.
 */
final class MemoryKeeper implements AutoCloseable {
    /** Pages given back at a time: 16 MiB, some tens of microseconds. */
    private static final int TRIM_PAGES = 256;

    /** Idle pages that may stay beside one in 16 of those in use. */
    private static final long IDLE_BYTES = 32L << 20;

    private final PageHeap pages;
    private final Logger log;
    private final Thread thread;
    private volatile boolean stopped;

    MemoryKeeper(PageHeap pages, Logger log) {
        this.pages = pages;
        this.log = log;
        this.thread = Thread.ofPlatform().name("torc-memory").daemon().unstarted(this::run);
    }

    void start() {
        pages.whenLow(() -> LockSupport.unpark(thread));
        thread.start();
    }

    private void run() {
        IdlePace pace = new IdlePace();
        while (!stopped) {
            try {
                while (!stopped && pages.prepare()) {
                    Thread.onSpinWait();
                }
                pages.trimSettled(TRIM_PAGES);
                boolean more = true;
                while (!stopped && more && pages.idleBytes() > IDLE_BYTES + pages.heldBytes() / 16) {
                    more = pages.trim(TRIM_PAGES) > 0;
                }
            } catch (RuntimeException e) {
                log.warn("memory housekeeping failed", e);
            }
            long pauseMs = pace.nextPauseMs(31 * pages.heldBytes() + pages.idleBytes());
            LockSupport.parkNanos(this, TimeUnit.MILLISECONDS.toNanos(pauseMs));
        }
    }

    /** Gives back all idle pages; from any thread. */
    void purge() {
        while (pages.trim(TRIM_PAGES) > 0) {
            Thread.onSpinWait();
        }
    }

    @Override
    public void close() {
        stopped = true;
        LockSupport.unpark(thread);
    }
}
