package dev.torc.relay;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * Reads the {@link SavedProgress} of all relays, not only of this one. A shard may have left the cluster while its
 * relay was away, and must hold up every relay's clock. For one thread.
 */
final class SavedShards {
    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration ANSWER = Duration.ofSeconds(5);
    private static final int POLLS_MAX = 50;

    private final Consumer<byte[], byte[]> consumer;
    private final Map<String, ShardProgress> progress = new HashMap<>();
    /** Shards with a record in their own partition. Their other records are from before the topic has grown. */
    private final Set<String> inOwnPartition = new HashSet<>();

    /** @param consumer that nobody else uses */
    SavedShards(Consumer<byte[], byte[]> consumer) {
        this.consumer = consumer;
    }

    /**
     * Returns the progress that each shard had saved before this call.
     *
     * @param partitions all of the topic
     * @throws IOException if the topic is not read to its end yet. The next call goes on
     */
    Map<String, ShardProgress> read(List<TopicPartition> partitions) throws IOException {
        if (!consumer.assignment().containsAll(partitions)) {
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            inOwnPartition.clear();
        }
        Map<TopicPartition, Long> ends = consumer.endOffsets(partitions, ANSWER);
        for (int polls = 0; !isAt(ends); polls++) {
            if (polls == POLLS_MAX) {
                throw new IOException("the shards' progress is not read yet");
            }
            consumer.poll(POLL).forEach(record -> take(record, partitions.size()));
        }
        return Map.copyOf(progress);
    }

    private boolean isAt(Map<TopicPartition, Long> ends) {
        return ends.entrySet().stream().allMatch(end -> consumer.position(end.getKey(), ANSWER) >= end.getValue());
    }

    private void take(ConsumerRecord<byte[], byte[]> record, int partitions) {
        if (record.key() == null) {
            return;
        }
        String shard = SavedProgress.text(record.key());
        if (record.partition() == SavedProgress.partition(shard, partitions)) {
            inOwnPartition.add(shard);
        } else if (inOwnPartition.contains(shard)) {
            return;
        }
        progress.compute(shard, (_, _) -> SavedProgress.read(record));
    }

    /** Forgets a shard that is gone for good, before the topic says so. */
    void forget(String shard) {
        progress.remove(shard);
    }

    /** Ends a call that waits. Any thread. */
    void wake() {
        consumer.wakeup();
    }

    void close() {
        consumer.close();
    }
}
