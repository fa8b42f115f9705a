package dev.torc.app.process;

import dev.torc.retry.Backoff;
import dev.torc.terminal.Problem;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs a child process, and restarts it whenever it exits. It gives up on a child that keeps failing at its start,
 * until it is told to {@link #persist}. The child's side is {@link Lifeline}.
 */
public final class Supervisor implements AutoCloseable {
    private static final long FIRST_PAUSE_MS = 200;
    private static final long MAX_PAUSE_MS = 5_000;
    private static final long GOOD_RUN_NS = TimeUnit.SECONDS.toNanos(10);
    private static final int MAX_FAILURES = 4;
    private static final int KILLED = 128 + 9;

    /** What is supervised. */
    public interface Child {
        String name();

        /** Starts the process, with a builder that {@link Lifeline#attach} has prepared. */
        Process launch() throws IOException;

        /** Returns the end of its log. */
        String lastLines() throws IOException;
    }

    private final Child child;
    private final Consumer<String> news;
    private final Thread thread;
    private volatile boolean closing;
    private volatile boolean persists;
    private volatile @Nullable String failure;
    private volatile Process process;

    /** @param news gets a message when the process has been restarted or given up */
    public Supervisor(Child child, Consumer<String> news) throws IOException {
        this.child = child;
        this.news = news;
        process = child.launch();
        thread = Thread.ofPlatform().name("supervisor-" + child.name()).daemon().start(this::run);
    }

    /** Returns the process's ID, or 0 if it is not running. */
    public long pid() {
        Process current = process;
        return current.isAlive() ? current.pid() : 0;
    }

    /** Returns why the child was given up, with the end of its log. Null if it was not. */
    public @Nullable String failure() {
        return failure;
    }

    public void persist() {
        persists = true;
    }

    private void run() {
        Backoff pauseMs = new Backoff(FIRST_PAUSE_MS, MAX_PAUSE_MS);
        int failures = 0;
        while (!closing) {
            try {
                long startNs = System.nanoTime();
                int code = process.waitFor();
                boolean hasRun = System.nanoTime() - startNs > GOOD_RUN_NS;
                failures = code == KILLED || hasRun || persists ? 0 : failures + 1;
                if (failures >= MAX_FAILURES && !closing) {
                    String text = child.name() + " ended " + failures + " times at its start and is given up:\n"
                            + child.lastLines();
                    failure = text;
                    news.accept(text);
                    return;
                }
                Thread.sleep(hasRun ? pauseMs.reset() : pauseMs.increase());
                restart(code);
            } catch (IOException e) {
                news.accept(child.name() + " cannot be started: " + Problem.of(e));
                failures = 0;
            } catch (InterruptedException e) {
                return; // the supervisor is closing
            }
        }
    }

    private synchronized void restart(int code) throws IOException {
        if (!closing) {
            process = child.launch();
            news.accept(child.name() + " ended" + (code == KILLED ? ", killed" : " with code " + code)
                    + "; started again, pid " + process.pid());
        }
    }

    /** Sends SIGTERM without waiting, so that several children can stop at the same time. */
    public synchronized void stop() {
        closing = true;
        thread.interrupt();
        process.toHandle().destroy();
    }

    /** Stops the child, and kills it if that takes too long. */
    @Override
    public void close() {
        stop();
        try {
            if (!process.waitFor(Lifeline.GRACE)) {
                process.destroyForcibly();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
