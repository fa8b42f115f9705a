package dev.torc.member.definitions;

import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/** The time for repeated attempts, with growing pauses between them. */
final class Deadline {
    private static final long PAUSE_MAX_MS = 100;

    private final long endNs;
    private long pauseMs = 1;

    Deadline(long inMs) {
        endNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(inMs);
    }

    boolean isOver() {
        return System.nanoTime() - endNs >= 0;
    }

    /** Waits before the next attempt. Returns false if there shall be none. */
    boolean pause() {
        if (isOver()) {
            return false;
        }
        try {
            Thread.sleep(1 + ThreadLocalRandom.current().nextLong(pauseMs)); // nodes that collided must not meet again
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
        pauseMs = Math.min(PAUSE_MAX_MS, pauseMs + 1 + pauseMs / 2);
        return true;
    }
}
