package dev.torc.nodes;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Runs the same step for several shards at once, and reports the progress. */
public final class Work {
    private static final int AT_ONCE = 8;
    private static final long LOOK_MS = 100;

    private Work() {}

    @FunctionalInterface
    public interface Step<S, R> {
        R run(S source) throws IOException;
    }

    /**
     * Returns the results in the sources' order.
     *
     * @param look called ten times a second, by the calling thread
     * @throws IOException the first failure; the other steps are given up
     */
    public static <S, R> List<R> together(List<S> sources, Step<S, R> step, Runnable look) throws IOException {
        return together(sources, AT_ONCE, step, look);
    }

    /**
     * Runs a step for each source, like {@link #together(List, Step, Runnable)}.
     *
     * @param atOnce most steps that run at the same time
     */
    public static <S, R> List<R> together(List<S> sources, int atOnce, Step<S, R> step, Runnable look)
            throws IOException {
        ExecutorService threads = Executors.newFixedThreadPool(
                Math.clamp(sources.size(), 1, atOnce),
                Thread.ofPlatform().daemon().name("shard-", 1).factory());
        try {
            List<Future<R>> futures = new ArrayList<>();
            for (S source : sources) {
                futures.add(threads.submit(() -> step.run(source)));
            }
            while (!futures.stream().allMatch(Future::isDone)
                    && futures.stream().noneMatch(future -> future.state() == Future.State.FAILED)) {
                look.run();
                pause(LOOK_MS, TimeUnit.MILLISECONDS);
            }
            look.run();
            return results(futures);
        } finally {
            threads.shutdownNow();
        }
    }

    /** Sleeps between two steps. An interrupt ends the work like a broken connection. */
    public static void pause(long time, TimeUnit unit) throws InterruptedIOException {
        try {
            unit.sleep(time);
        } catch (InterruptedException e) {
            throw interrupted();
        }
    }

    /** Keeps an interrupt that was caught, and returns the exception that ends the work. */
    public static InterruptedIOException interrupted() {
        Thread.currentThread().interrupt();
        return new InterruptedIOException("interrupted");
    }

    private static <R> List<R> results(List<Future<R>> futures) throws IOException {
        for (Future<R> future : futures) {
            if (future.state() == Future.State.FAILED) {
                Throwable failure = future.exceptionNow();
                if (failure instanceof IOException known) {
                    throw known;
                }
                throw new IllegalStateException(failure);
            }
        }
        return futures.stream().map(Future::resultNow).toList();
    }
}
