package dev.torc.follow.debezium;

import dev.torc.follow.apply.ChangedException;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Asks for the topics and their ends on a thread of its own, so that a failing broker does not hold up the records of
 * the others. The ends lie behind open transactions. One may be committed, and not yet be marked so in each partition.
 */
final class TopicPoll {
    private final long seenMs;
    private final FutureTask<Map<TopicPartition, Long>> task;

    /** @param seenMs the latest time that an event has told so far */
    TopicPoll(Brokers brokers, TopicLayout expected, long seenMs) {
        this.seenMs = seenMs;
        this.task = new FutureTask<>(() -> {
            if (!brokers.layout().equals(expected)) {
                throw new ChangedException("topics or partitions were added or removed");
            }
            return brokers.ends(expected.partitions(), IsolationLevel.READ_UNCOMMITTED);
        });
        Thread.startVirtualThread(task);
    }

    long seenMs() {
        return seenMs;
    }

    /**
     * Returns the ends of the partitions that are online, or null while they are asked.
     *
     * @throws ChangedException if the topics are not the expected ones
     */
    @Nullable Map<TopicPartition, Long> ends() throws IOException {
        return switch (task.state()) {
            case SUCCESS -> task.resultNow();
            case RUNNING, CANCELLED -> null;
            case FAILED -> {
                switch (task.exceptionNow()) {
                    case IOException e -> throw e;
                    case KafkaException e -> throw e;
                    case Throwable e -> throw new IllegalStateException("listing the topics failed", e);
                }
            }
        };
    }

    void cancel() {
        task.cancel(true);
    }
}
