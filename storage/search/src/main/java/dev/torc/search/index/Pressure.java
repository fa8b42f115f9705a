package dev.torc.search.index;

import java.util.concurrent.atomic.AtomicInteger;

/** Counts the indexes that want writers or eviction to wait. So a command learns by one read that none does. */
final class Pressure {
    private final AtomicInteger behind = new AtomicInteger();
    private final AtomicInteger shrinking = new AtomicInteger();
    private volatile Runnable caughtUp = () -> {};

    boolean isAnyBehind() {
        return behind.get() > 0;
    }

    boolean isAnyShrinking() {
        return shrinking.get() > 0;
    }

    void whenCaughtUp(Runnable task) {
        caughtUp = task;
    }

    /** Called when an index has fallen behind, or has caught up. */
    void behind(boolean is) {
        behind.addAndGet(is ? 1 : -1);
        if (!is) {
            caughtUp.run();
        }
    }

    /** Called when an index begins or ends to free its part of many evicted entries. */
    void shrinking(boolean is) {
        shrinking.addAndGet(is ? 1 : -1);
    }
}
