package dev.torc.persistence;

import dev.torc.journal.Journal;
import dev.torc.transport.thread.Joining;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;

/** The thread that writes the journal to disk, and the one that syncs it. */
final class JournalThread {
    /** The longest wait after recent work, because {@code afterRound} may have clients to release. */
    private static final long WAIT_MAX_NS = 50_000_000;

    /** The longest wait once the journal has had nothing to do for this long. */
    private static final long IDLE_NS = 1_000_000_000;

    private final Journal driven;
    private final Runnable afterRound;
    private final Logger log;
    private final Thread thread = Thread.ofPlatform().name("torc-journal").unstarted(this::run);
    private final ExecutorService syncer = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().name("torc-journal-sync").daemon().factory());
    private volatile boolean stopped;

    /** Remembers a wake-up during a round, where waiting for a lock could consume the thread's permit. */
    private volatile boolean woken;

    /** @param afterRound called by the thread after each round of writing */
    JournalThread(Journal driven, Runnable afterRound, Logger log) {
        this.driven = driven;
        this.afterRound = afterRound;
        this.log = log;
    }

    void start() {
        driven.syncOn(syncer);
        thread.start();
    }

    /** Wakes the thread to look for work; from any thread. */
    void wake() {
        woken = true;
        LockSupport.unpark(thread);
    }

    private void run() {
        boolean refusing = false;
        long busyNs = System.nanoTime();
        while (!stopped) {
            woken = false;
            long nowNs = System.nanoTime();
            long waitNs = WAIT_MAX_NS;
            try {
                waitNs = driven.runOnce(nowNs);
                afterRound.run();
            } catch (RuntimeException e) {
                log.error("Error in the journal thread; continuing", e);
            }
            boolean refuses = !driven.refusal().isEmpty();
            if (refuses != refusing) {
                refusing = refuses;
                if (refuses) {
                    log.error("Journal cannot be written, writes are refused: {}", driven.refusal());
                } else {
                    log.warn("Journal can be written again, writes are accepted");
                }
            }
            if (waitNs != Long.MAX_VALUE) {
                busyNs = nowNs;
            }
            if (waitNs > 0 && !woken) {
                boolean isIdle = nowNs - busyNs >= IDLE_NS;
                LockSupport.parkNanos(this, isIdle ? IDLE_NS : Math.min(waitNs, WAIT_MAX_NS));
            }
        }
    }

    /** Ends the thread. What it has not written is not written. */
    void stop() {
        stopped = true;
        wake();
        Joining.await(thread);
        driven.syncOn(Runnable::run);
        syncer.shutdown();
    }
}
