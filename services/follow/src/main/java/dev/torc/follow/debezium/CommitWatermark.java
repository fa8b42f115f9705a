package dev.torc.follow.debezium;

import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * The time before which all commits are read.
 *
 * <p>Debezium sends changes in the order of their commits. So an event with the time T says that all commits before T
 * were sent. They may still be on their way to other partitions. When the event has settled, the ends of all partitions
 * are asked. When these are read, the watermark is T.
 *
 * <p>This assumes that no record reaches Kafka later than the settling time after one that was sent behind it, and that
 * the database's clock is right. Kafka has nothing that proves either.
 */
final class CommitWatermark {
    /** How far the database's clock may be ahead. A time that is further ahead says nothing. */
    private static final long SKEW_MS = 1_000;

    private static final long QUIET_SECONDS = 30;

    private long timeMs;
    private long seenMs;
    private long seenAtMs;
    private boolean isClockAhead;
    private long nextMs;
    private Map<TopicPartition, Long> nextEnds = Map.of();

    CommitWatermark(long nowMs) {
        this.seenAtMs = nowMs;
    }

    long timeMs() {
        return timeMs;
    }

    /**
     * Notes the time of an event that has settled.
     *
     * @param writtenMs the time stamp of its record. It shows a wrong clock also in a backlog
     */
    void saw(long eventMs, long writtenMs, long nowMs) {
        long latestMs = writtenMs > 0 ? Math.min(writtenMs, nowMs) : nowMs;
        isClockAhead = eventMs > latestMs + SKEW_MS;
        if (!isClockAhead) {
            seenMs = Math.max(seenMs, Math.min(eventMs, latestMs));
            seenAtMs = nowMs;
        }
    }

    /** Returns the latest time that a settled event has told. */
    long seenMs() {
        return seenMs;
    }

    /** Takes the ends of all partitions with marks, and what {@link #seenMs} was before they were asked. */
    void aimAt(long aimMs, Map<TopicPartition, Long> ends) {
        if (nextMs == timeMs) {
            nextMs = aimMs;
            nextEnds = ends;
        }
    }

    /** @param offsets behind what is read of each partition that has rows of a rule */
    void reach(Map<TopicPartition, Long> offsets) {
        if (offsets.entrySet().stream()
                .allMatch(read -> read.getValue() >= nextEnds.getOrDefault(read.getKey(), Long.MAX_VALUE))) {
            timeMs = nextMs;
        }
    }

    /** Returns what to change if no event has told the time for long. */
    @Nullable String problem(long nowMs) {
        if (nowMs - seenAtMs < TimeUnit.SECONDS.toMillis(QUIET_SECONDS)) {
            return null;
        }
        return isClockAhead
                ? "the events' source.ts_ms is in the future (expected: the same clock and the right time"
                        + " zone in the database, in Kafka Connect and here)"
                : "no commit has come for " + QUIET_SECONDS
                        + " seconds (expected: a running connector, and a heartbeat that"
                        + " commits: heartbeat.action.query, or in MySQL an EVENT that updates a captured table)";
    }
}
