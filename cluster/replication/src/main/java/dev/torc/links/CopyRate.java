package dev.torc.links;

import java.io.IOException;

/** Limits the bytes a second of a copy. Not thread-safe. */
public final class CopyRate {
    /** Time over which the limit is averaged. */
    private static final long BURST_NS = 50_000_000;

    /** Longest sleep without a sign of life. The shortest {@code repl-timeout} is one second. */
    private static final long SILENCE_NS = 100_000_000;

    /** Sends a message that only keeps the reader from giving up. */
    @FunctionalInterface
    public interface SignOfLife {
        void send() throws IOException;
    }

    private final long bytesPerSecond;
    private long paidUntilNs = System.nanoTime() - BURST_NS;

    /** @param bytesPerSecond 0 for no limit */
    public CopyRate(long bytesPerSecond) {
        this.bytesPerSecond = bytesPerSecond;
    }

    /** Counts what was sent, and sleeps if the limit is exceeded. The end of the link ends the sleep. */
    public void sent(long bytes, Outbox out, SignOfLife sign) throws IOException {
        if (bytesPerSecond == 0) {
            return;
        }
        paidUntilNs = Math.max(paidUntilNs, System.nanoTime() - BURST_NS) + (long) (1e9 * bytes / bytesPerSecond);
        while (paidUntilNs - System.nanoTime() > SILENCE_NS) {
            out.flush();
            out.pause(SILENCE_NS);
            out.requireOpen();
            sign.send();
        }
        if (paidUntilNs > System.nanoTime()) {
            out.flush();
            out.pause(paidUntilNs - System.nanoTime());
        }
    }
}
