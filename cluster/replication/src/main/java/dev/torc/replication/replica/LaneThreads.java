package dev.torc.replication.replica;

import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The workers that apply a primary's changes in parallel. They exist only while they have had work of late. */
final class LaneThreads implements Executor, AutoCloseable {
    /** More workers would only wait for the link's thread. */
    private static final int WORKERS_MAX = 16;

    private static final long IDLE_SECONDS = 60;

    private final int count;
    private final ThreadPoolExecutor threads;

    LaneThreads(int eventLoops, Target primary) {
        this.count = Math.clamp(Math.min(eventLoops, Runtime.getRuntime().availableProcessors()), 1, WORKERS_MAX);
        this.threads = new ThreadPoolExecutor(
                count,
                count,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                Thread.ofPlatform()
                        .name("torc-lane-" + primary + "-", 1)
                        .daemon()
                        .factory());
        threads.allowCoreThreadTimeOut(true);
    }

    int count() {
        return count;
    }

    @Override
    public void execute(Runnable task) {
        threads.execute(task);
    }

    @Override
    public void close() {
        threads.close();
    }
}
