package dev.torc.app.process;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * Reads a child's output, and kills the child if its {@link Lifeline} stops echoing. It counts missed beats instead of
 * time, so a pause of the whole machine kills nothing.
 */
public final class Heartbeat {
    public static final Duration INTERVAL = Duration.ofSeconds(2);

    private static final int MAX_MISSED = 8;
    private static final int MAX_MISSED_AT_START = 30;

    private final Process child;
    private final Duration interval;
    private final AtomicInteger beatsLeft = new AtomicInteger(MAX_MISSED_AT_START);

    /** While the parent's own output is blocked, it reads no echoes. */
    private volatile boolean isPassingOn;

    public Heartbeat(Process child, Duration interval) {
        this.child = child;
        this.interval = interval;
    }

    /** Passes the child's lines on until it exits. */
    public void follow(Consumer<String> output, Runnable onFreeze) throws IOException {
        Thread beating = Thread.ofPlatform().name("heartbeat").daemon().start(() -> beat(onFreeze));
        try (BufferedReader lines = child.inputReader(StandardCharsets.UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                beatsLeft.set(MAX_MISSED);
                if (!line.equals(Lifeline.ECHO)) {
                    isPassingOn = true;
                    output.accept(line);
                    isPassingOn = false;
                }
            }
        } finally {
            beating.interrupt();
        }
    }

    private void beat(Runnable onFreeze) {
        try {
            while (isPassingOn || beatsLeft.getAndDecrement() > 0) {
                if (!isPassingOn) {
                    child.getOutputStream().write(Lifeline.BEAT);
                    child.getOutputStream().flush();
                }
                Thread.sleep(interval);
            }
            onFreeze.run();
            child.toHandle().destroyForcibly();
        } catch (IOException | InterruptedException _) {
            // The child has exited.
        }
    }
}
