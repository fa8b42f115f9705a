package dev.torc.app.process;

import dev.torc.nodes.ServerAddress;
import dev.torc.terminal.Problem;
import java.io.IOException;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;

/**
 * Reloads this process's configuration on SIGHUP, or when its parent asks through the {@link Lifeline}. A request that
 * arrives during startup waits until the action is installed.
 */
public final class Reloader {
    /** See {@link ChildStatus}. */
    record Outcome(long requests, String rejection) {}

    private static final Semaphore REQUESTS = new Semaphore(0);
    private static volatile Outcome outcome = new Outcome(0, "");

    /** Rereads the configuration, and throws if the previous one stays in use. Must be thread-safe. */
    public interface Action {
        void run() throws IOException;
    }

    private Reloader() {}

    static Outcome outcome() {
        return outcome;
    }

    static void request() {
        REQUESTS.release();
    }

    /** Returns the handler that it has installed for SIGHUP. */
    public static Runnable install(Action action, Logger log) {
        Runnable handler = () -> {
            try {
                action.run();
            } catch (IOException | IllegalArgumentException e) {
                log.error("Keeping the previous configuration: {}", reason(e));
            }
        };
        Signals.onHangup(handler);
        Thread.ofPlatform().name("reloader").daemon().start(() -> answerRequests(action));
        return handler;
    }

    private static void answerRequests(Action action) {
        while (true) {
            REQUESTS.acquireUninterruptibly();
            String rejection = "";
            try {
                action.run();
            } catch (IOException | RuntimeException e) {
                rejection = reason(e);
            }
            outcome = new Outcome(outcome.requests + 1, rejection);
            Lifeline.report();
        }
    }

    private static String reason(Exception failure) {
        return ServerAddress.withoutLogins(Problem.of(failure));
    }
}
