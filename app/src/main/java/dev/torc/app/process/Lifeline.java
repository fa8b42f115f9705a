package dev.torc.app.process;

import java.io.IOException;
import java.time.Duration;

/**
 * Ties a child process to its parent through standard input, which the kernel closes even if the parent is killed. The
 * child then stops as on SIGTERM.
 */
public final class Lifeline {
    /** How long a child may take to stop. */
    static final Duration GRACE = Duration.ofSeconds(30);

    /** The byte by which the parent calls the {@link Reloader}. */
    static final int RELOAD = 'H';

    /** The byte by which the parent's {@link Heartbeat} asks for the line {@link #ECHO}. */
    static final int BEAT = '\n';

    static final String ECHO = "torc-alive";

    private static final String VARIABLE = "TORC_SUPERVISED";

    private Lifeline() {}

    public static ProcessBuilder attach(ProcessBuilder child) {
        child.environment().put(VARIABLE, "yes");
        return child;
    }

    /** Does nothing unless the parent has attached this process. */
    public static void follow() {
        if ("yes".equals(System.getenv(VARIABLE))) {
            Signals.on("HUP", () -> {});
            Signals.ignore("INT"); // Ctrl-C reaches the whole process group, but the parent decides the order
            Thread.ofPlatform().name("lifeline").daemon().start(Lifeline::watch);
        }
    }

    private static void watch() {
        try {
            for (int next = System.in.read(); next >= 0; next = System.in.read()) {
                if (next == RELOAD) {
                    Reloader.request();
                } else if (next == BEAT) {
                    System.out.println(ECHO);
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
