package dev.torc.app.process;

import dev.torc.retry.Backoff;
import dev.torc.terminal.Problem;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs a child, in this process or in a {@link ChildProcess}, and restarts it whenever it ends. It gives up on a child
 * that keeps failing at startup, unless it has been told to {@link #persist}. Thread-safe.
 */
public final class Supervisor implements AutoCloseable {
    private static final long FIRST_PAUSE_MS = 200;
    private static final long MAX_PAUSE_MS = 5_000;
    private static final long GOOD_RUN_NS = TimeUnit.SECONDS.toNanos(10);
    private static final int MAX_FAILURES = 4;

    /** What is supervised. */
    public interface Child {
        /** @param onEnd is called, by any thread, when this run has ended or cannot continue */
        Run start(Consumer<End> onEnd) throws IOException;
    }

    /** One run of a child. */
    public interface Run extends AutoCloseable {
        default long pid() {
            return ProcessHandle.current().pid();
        }

        /** Stops the child, and returns when its ports and files are free. */
        @Override
        void close();
    }

    /**
     * @param how completes a sentence that begins with the child's name
     * @param isFault false if the child was ended from outside
     * @param details is shown if the child is given up
     */
    public record End(String how, boolean isFault, String details) {}

    private static final End STOPPED = new End("was stopped", false, "");

    private final String name;
    private final Child child;
    private final Consumer<String> news;
    private final Thread thread;
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final CompletableFuture<Optional<String>> firstStart = new CompletableFuture<>();
    private volatile CompletableFuture<End> currentEnd = new CompletableFuture<>();
    private volatile long pid;
    private volatile boolean persists;
    private volatile @Nullable String failure;
    private volatile @Nullable String startProblem;

    /** How the last successful start has ended. */
    private @Nullable End lastEnd;

    /**
     * Starts the child in the background.
     *
     * @param news gets a message when the child has been restarted, cannot start, or is given up
     */
    public Supervisor(String name, Child child, Consumer<String> news) {
        this.name = name;
        this.child = child;
        this.news = news;
        // Virtual threads that load many classes at once can block all their carriers for good.
        thread = Thread.ofPlatform().name("supervisor-" + name).daemon().unstarted(this::supervise);
        thread.start();
    }

    /** Waits for the first attempt to start the child, and throws if that has failed. */
    public void awaitStart() throws IOException {
        if (firstStart.join().orElse(null) instanceof String problem) {
            throw new IOException(problem);
        }
    }

    /** Returns the ID of the process in which the child runs, or 0 if it is not running. */
    public long pid() {
        return pid;
    }

    /** Returns why the child was given up, or null if it was not. */
    public @Nullable String failure() {
        return failure;
    }

    /** Returns why the last attempt to start the child has failed, or null if it has not. */
    public @Nullable String startProblem() {
        return startProblem;
    }

    public void persist() {
        persists = true;
    }

    private void supervise() {
        Backoff pauseMs = new Backoff(FIRST_PAUSE_MS, MAX_PAUSE_MS);
        int failures = 0;
        End previous = STOPPED;
        try {
            while (true) {
                long startNs = System.nanoTime();
                End end = runOnce(previous);
                boolean hasRun = System.nanoTime() - startNs > GOOD_RUN_NS;
                failures = !end.isFault || hasRun || persists ? 0 : failures + 1;
                if (failures >= MAX_FAILURES) {
                    String text = name + " ended " + failures + " times at its start and is given up:\n" + end.details;
                    failure = text;
                    news.accept(text);
                    return;
                }
                if (stopped.await(hasRun ? pauseMs.reset() : pauseMs.increase(), TimeUnit.MILLISECONDS)) {
                    return;
                }
                previous = end;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            firstStart.complete(Optional.of(name + " " + STOPPED.how));
        }
    }

    private End runOnce(End previous) {
        CompletableFuture<End> ending = new CompletableFuture<>();
        currentEnd = ending;
        if (stopped.getCount() == 0) {
            return STOPPED;
        }
        try (Run run = child.start(ending::complete)) {
            pid = run.pid();
            startProblem = null;
            firstStart.complete(Optional.empty());
            if (lastEnd != null) {
                news.accept(name + " " + lastEnd.how + "; started again"
                        + (pid == ProcessHandle.current().pid() ? "" : ", pid " + pid));
            }
            lastEnd = ending.join();
            return lastEnd;
        } catch (IOException | RuntimeException e) {
            End end = new End("cannot start: " + Problem.of(e), true, Problem.of(e));
            startProblem = end.details;
            firstStart.complete(Optional.of(name + " " + end.how));
            if (!end.equals(previous)) {
                news.accept(name + " " + end.how);
            }
            return end;
        } finally {
            pid = 0;
        }
    }

    /** Begins to stop the child, so that several children can stop at the same time. */
    public void stop() {
        stopped.countDown();
        currentEnd.complete(STOPPED);
    }

    /** Stops the child, and waits for that. */
    @Override
    public void close() {
        stop();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
