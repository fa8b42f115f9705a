package dev.torc.app.process;

import dev.torc.nodes.ServerAddress;
import dev.torc.terminal.Problem;
import java.io.IOException;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;

/**
 * Reloads this process's configuration on SIGHUP, or when its parent asks through the {@link Lifeline}. Each of the
 * parent's {@link ReloadRequests} gets one line in reply, even if it arrives during startup.
 */
public final class Reloader {
    static final String ACCEPTED = "torc-reloaded";

    /** Followed by the reason. */
    static final String REJECTED = "torc-reload-rejected ";

    private static final Semaphore REQUESTS = new Semaphore(0);

    /** Rereads the configuration, and throws if the previous one stays in use. Must be thread-safe. */
    public interface Action {
        void run() throws IOException;
    }

    private Reloader() {}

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
            try {
                action.run();
                System.out.println(ACCEPTED);
            } catch (IOException | RuntimeException e) {
                System.out.println(REJECTED + reason(e).replaceAll("\\R", " "));
            }
        }
    }

    private static String reason(Exception failure) {
        return ServerAddress.withoutLogins(Problem.of(failure));
    }
}
