package dev.torc.acceptance.partitions;

import dev.torc.acceptance.history.Operation;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/**
 * What the clients of one round have sent and seen. Any thread may add to it. Times are those of {@link Time}.
 *
 * <p>By default a failover may lose fills, and a client cannot tell whether its SET was one. So it adds a
 * <i>witness</i> to a set in the same shard, right behind the SET and on the same connection. The witness is no fill,
 * so its acknowledgement confirms both.
 */
record History(Queue<Change> changes, Queue<Read> reads, Queue<Hold> holds) {
    History() {
        this(new ConcurrentLinkedQueue<>(), new ConcurrentLinkedQueue<>(), new ConcurrentLinkedQueue<>());
    }

    /** The ways in which clients reach the data, and how old a value may be that they read. */
    enum Way {
        PRIMARY("primary", 0, false),
        REPLICA("replica, after READONLY", 3, false),
        PROXY("proxy with `--zone` and `--hot-keys`", 3, false),
        JAVA_REPLICA("Java client with `readFromReplicas`", 3, false),
        JAVA_NEAR("Java client's near cache", 3, false),
        TRACKING("cache of a client with CLIENT TRACKING", 3, true),
        PROXY_TRACKING("the same through the proxy", 8, true);

        final String text;
        final Duration bound;

        /** Whether a timer keeps the bound, so that a busy machine exceeds it. The other bounds hold for each read. */
        final boolean needsTimer;

        Way(String text, int seconds, boolean needsTimer) {
            this.text = text;
            this.bound = Duration.ofSeconds(seconds);
            this.needsTimer = needsTimer;
        }
    }

    /** What ends the values of a key, besides the next SET. */
    enum Ending {
        NOTHING,
        DEL,
        TAG,
        MATCH
    }

    record Key(String name, int shard, Ending ending) {}

    /**
     * A SET or an invalidation that was acknowledged, or whose outcome is unknown.
     *
     * @param value unique in the run; null for an invalidation
     * @param endNs when it was acknowledged, or {@link Operation#UNKNOWN}
     * @param by the host that was asked
     * @param witness null if none was sent or acknowledged
     */
    record Change(
            Key key,
            @Nullable String value,
            long sentNs,
            long endNs,
            String by,
            @Nullable Witness witness) {
        boolean isAcknowledged() {
            return endNs != Operation.UNKNOWN;
        }

        @Override
        public String toString() {
            String what = value == null ? "the invalidation by " + key.ending : "SET " + value;
            return "%s at %s (%s to %s)"
                    .formatted(what, by, Time.seconds(sentNs), isAcknowledged() ? Time.seconds(endNs) : "?");
        }
    }

    /** @param epoch of the primary that acknowledged the witness, at {@code endNs} */
    record Witness(String id, long epoch, long endNs) {}

    /** @param value null if the key was missing */
    record Read(Way way, Key key, @Nullable String value, long sentNs, long endNs, String by) {
        @Override
        public String toString() {
            return "%s: %s gave %s for %s at %s".formatted(way.text, by, value, key.name, Time.seconds(sentNs));
        }
    }

    /** The time in which a client was sure to hold a lock. */
    record Hold(String lock, long fromNs, long untilNs, String by) {
        @Override
        public String toString() {
            return "%s from %s (%s to %s)".formatted(lock, by, Time.seconds(fromNs), Time.seconds(untilNs));
        }
    }
}
