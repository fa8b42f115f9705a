package dev.torc.follow.mysql;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;

/**
 * Finds the time before which all commits were read. It writes nothing to the database. Five times a second it reads
 * the clock, and then asks the server how far its log is. When the reading has come that far, the time counts.
 */
final class Watermark {
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long MISSING_NS = TimeUnit.SECONDS.toNanos(10);

    /** A reading that is far behind needs no more. */
    private static final int PROBES_MAX = 1_000;

    private record Probe(long timeMs, Gtids logged) {}

    private final Session primary;
    private final Deque<Probe> probes = new ArrayDeque<>();
    private Gtids newest = new Gtids();
    private long probedNs = System.nanoTime() - PAUSE_NS;
    private long progressNs = System.nanoTime();
    private long timeMs;

    Watermark(Session primary) {
        this.primary = primary;
    }

    boolean isDue() {
        return System.nanoTime() - probedNs >= PAUSE_NS;
    }

    /** Asks the server. Returns false if its log has lost transactions since the last time, as by a reset. */
    boolean probe() throws IOException {
        probedNs = System.nanoTime();
        long nowMs = System.currentTimeMillis();
        Gtids before = newest;
        newest = primary.dialect().history(primary);
        Probe probe = new Probe(nowMs, primary.dialect().logged(primary));
        ServerCheck.requirePrimary(primary);
        if (probes.size() == PROBES_MAX) {
            probes.removeLast();
        }
        probes.add(probe);
        return primary.dialect().hasReached(newest, before);
    }

    /**
     * Returns the watermark after some transactions; 0 if there is none yet.
     *
     * @param isAtEnd whether the server has said that it has sent all
     */
    long after(Gtids read, boolean isAtEnd) throws IOException {
        if (!isAtEnd || probes.isEmpty()) {
            progressNs = System.nanoTime();
        }
        while (!probes.isEmpty() && read.containsAll(probes.getFirst().logged)) {
            timeMs = probes.removeFirst().timeMs;
            progressNs = System.nanoTime();
        }
        if (System.nanoTime() - progressNs > MISSING_NS) {
            throw new IOException("the server has transactions that its log does not send, as after a loaded dump");
        }
        return timeMs;
    }
}
