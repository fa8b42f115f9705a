package dev.torc.relay;

import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * Reads the {@link SavedProgress} of all relays, to find the shards that may have changes to tell. One of them may have
 * left the cluster while its relay was away, and must hold up every relay's clock. For one thread.
 */
final class SavedShards {
    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration ANSWER = Duration.ofSeconds(5);
    private static final int POLLS_MAX = 50;

    private final Consumer<byte[], byte[]> consumer;
    private final Set<String> withSlots = new HashSet<>();

    /** @param consumer that nobody else uses */
    SavedShards(Consumer<byte[], byte[]> consumer) {
        this.consumer = consumer;
    }

    /**
     * Returns the shards whose saved progress names slots.
     *
     * @param partitions all of the topic
     * @throws IOException if the topic is not read to its end yet. The next call goes on
     */
    Set<String> read(List<TopicPartition> partitions) throws IOException {
        if (!consumer.assignment().containsAll(partitions)) {
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
        }
        Map<TopicPartition, Long> ends = consumer.endOffsets(partitions, ANSWER);
        for (int polls = 0; !isAt(ends); polls++) {
            if (polls == POLLS_MAX) {
                throw new IOException("the shards' progress is not read yet");
            }
            consumer.poll(POLL).forEach(this::take);
        }
        return Set.copyOf(withSlots);
    }

    private boolean isAt(Map<TopicPartition, Long> ends) {
        return ends.entrySet().stream().allMatch(end -> consumer.position(end.getKey(), ANSWER) >= end.getValue());
    }

    private void take(ConsumerRecord<byte[], byte[]> record) {
        if (record.key() == null) {
            return;
        }
        ShardProgress progress = SavedProgress.read(record);
        if (progress == null || progress.slots().isEmpty()) {
            withSlots.remove(SavedProgress.text(record.key()));
        } else {
            withSlots.add(SavedProgress.text(record.key()));
        }
    }

    /** Ends a call that waits. Any thread. */
    void wake() {
        consumer.wakeup();
    }

    void close() {
        consumer.close();
    }
}
