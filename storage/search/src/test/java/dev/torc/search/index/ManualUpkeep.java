package dev.torc.search.index;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Runs tasks in their order when a test says so, whatever their delays are. */
final class ManualUpkeep implements MaintenanceThreads {
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();

    @Override
    public void after(long delayNs, Runnable task) {
        tasks.add(task);
    }

    @Override
    public int threads() {
        return 2;
    }

    boolean isIdle() {
        return tasks.isEmpty();
    }

    void run(int most) {
        for (int i = 0; i < most && !isIdle(); i++) {
            tasks.remove().run();
        }
    }

    /** Runs tasks until none is left. */
    void settle() {
        run(200_000);
        if (!isIdle()) {
            throw new AssertionError("the upkeep does not come to rest");
        }
    }
}
