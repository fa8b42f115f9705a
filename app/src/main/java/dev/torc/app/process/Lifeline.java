package dev.torc.app.process;

import dev.torc.app.logging.Logging;
import dev.torc.proxy.ProxyServer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Ties a child process to its parent through standard input, which the kernel closes even if the parent is killed. The
 * child then stops as on SIGTERM. Until then, it answers each byte from a {@link ChildProcess} with a
 * {@link ChildStatus}.
 */
public final class Lifeline {
    /** How long a child may take to stop. */
    static final Duration GRACE = Duration.ofSeconds(30);

    /** Calls the {@link Reloader}. */
    static final int RELOAD = 'H';

    static final int BEAT = '\n';

    private static final String VARIABLE = "TORC_SUPERVISED";
    private static final String QUIET = "quiet";

    private static volatile boolean isAsked;
    private static volatile @Nullable ProxyServer proxy;

    private Lifeline() {}

    public static ProcessBuilder attach(ProcessBuilder child) {
        child.environment().put(VARIABLE, "yes");
        return child;
    }

    /** Attaches a child that leaves routine log lines out of its output. */
    public static ProcessBuilder attachQuiet(ProcessBuilder child) {
        child.environment().put(VARIABLE, QUIET);
        return child;
    }

    /** Does nothing unless the parent has attached this process. */
    public static void follow() {
        String mode = System.getenv(VARIABLE);
        if (QUIET.equals(mode)) {
            Logging.omitRoutineLines();
        } else if (!"yes".equals(mode)) {
            return;
        }
        Signals.on("HUP", () -> {});
        Signals.ignore("INT"); // Ctrl-C reaches the whole process group, but the parent decides the order
        Thread.ofPlatform().name("lifeline").daemon().start(Lifeline::watch);
    }

    /** Includes a proxy that has started in this process's status. */
    public static void reportOn(ProxyServer started) {
        proxy = started;
        report();
    }

    /** Synchronized, so that no report overtakes a later one. */
    static synchronized void report() {
        if (isAsked) {
            Reloader.Outcome reloaded = Reloader.outcome();
            ProxyServer own = proxy;
            ChildStatus status = new ChildStatus(
                    reloaded.requests(),
                    reloaded.rejection(),
                    own != null,
                    own == null ? 0 : own.evictedClients(),
                    own == null ? List.of() : own.portProblems());
            System.out.println(status.encode());
        }
    }

    private static void watch() {
        try {
            for (int next = System.in.read(); next >= 0; next = System.in.read()) {
                isAsked = true;
                if (next == RELOAD) {
                    Reloader.request();
                } else {
                    report();
                }
            }
        } catch (IOException _) {
            // The parent is gone.
        }
        Signals.raise("TERM");
        try {
            Thread.sleep(GRACE);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        Runtime.getRuntime().halt(1);
    }
}
