package dev.torc.follow.postgres;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Decides which position PostgreSQL may forget. A failover or a restart takes a shard back by some seconds, and the log
 * must still have these changes. So a position is confirmed only some time after all shards have stored it.
 */
final class SlotConfirmations {
    private record Stored(long position, long timeNs) {}

    private final long keptNs;
    private final Deque<Stored> waiting = new ArrayDeque<>();

    SlotConfirmations(Duration kept) {
        this.keptNs = kept.toNanos();
    }

    /** Notes a position that all shards have now. Returns the next one to confirm, or 0. */
    long stored(long position, long nowNs) {
        while (!waiting.isEmpty() && waiting.getLast().position > position) {
            waiting.removeLast(); // a shard has gone back
        }
        if (waiting.isEmpty() || waiting.getLast().position < position) {
            waiting.add(new Stored(position, nowNs));
        }
        long due = 0;
        while (!waiting.isEmpty() && nowNs - waiting.getFirst().timeNs >= keptNs) {
            due = waiting.removeFirst().position;
        }
        return due;
    }
}
