package dev.torc.relay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.peers.Large;
import dev.torc.store.hashing.SlotSet;
import dev.torc.topology.Node;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Large
@Timeout(120)
class ShardAssignmentTest implements ShardAssignment.Work {
    private static final TopicPartition PARTITION = new TopicPartition("positions", 0);

    private record Begun(boolean hasPrimary, ShardProgress start, boolean isFounding) {}

    private final Map<String, Begun> begun = new ConcurrentHashMap<>();

    /** Its partition has no leader for every second question, from the first on. */
    private static class Leaderless extends MockConsumer<byte[], byte[]> {
        private final AtomicInteger questions = new AtomicInteger();

        Leaderless(long end) {
            super("earliest");
            updatePartitions(PARTITION.topic(), List.of(new PartitionInfo(PARTITION.topic(), 0, null, null, null)));
            updateBeginningOffsets(Map.of(PARTITION, 0L));
            updateEndOffsets(Map.of(PARTITION, end));
            schedulePollTask(() -> rebalance(List.of(PARTITION)));
        }

        @Override
        public Map<TopicPartition, Long> endOffsets(Collection<TopicPartition> partitions, Duration timeout) {
            if (questions.getAndIncrement() % 2 == 0) {
                throw new TimeoutException("no leader");
            }
            return endOffsets(partitions);
        }

        @Override
        public synchronized ConsumerRecords<byte[], byte[]> poll(Duration timeout) {
            LockSupport.parkNanos(timeout.toNanos() / 10);
            return super.poll(timeout);
        }
    }

    /** Returns a consumer whose partitions have no leader for the first question. */
    private static MockConsumer<byte[], byte[]> reader() {
        AtomicInteger questions = new AtomicInteger();
        return new MockConsumer<>("earliest") {
            @Override
            public Map<TopicPartition, Long> endOffsets(Collection<TopicPartition> partitions, Duration timeout) {
                if (questions.getAndIncrement() == 0) {
                    throw new TimeoutException("no leader");
                }
                return endOffsets(partitions);
            }
        };
    }

    /** Returns a reader of the whole topic, which has these records. */
    private static SavedShards all(List<ConsumerRecord<byte[], byte[]>> records) {
        MockConsumer<byte[], byte[]> consumer = reader();
        consumer.updateBeginningOffsets(Map.of(PARTITION, 0L));
        consumer.updateEndOffsets(Map.of(PARTITION, (long) records.size()));
        consumer.schedulePollTask(() -> records.forEach(consumer::addRecord));
        return new SavedShards(consumer);
    }

    /** @param slots null if the shard is gone for good */
    private static ConsumerRecord<byte[], byte[]> progress(int offset, String shard, @Nullable String slots) {
        ConsumerRecord<byte[], byte[]> record = new ConsumerRecord<>(
                PARTITION.topic(), 0, offset, bytes(shard), slots == null ? null : bytes("1-64-a"));
        if (slots != null) {
            record.headers().add("slots", bytes(slots));
        }
        return record;
    }

    private ShardAssignment assignment(Region region, MockConsumer<byte[], byte[]> consumer, SavedShards all) {
        return new ShardAssignment(
                consumer, new SavedProgress(new MockProducer<>(), PARTITION.topic()), all, region.home(), this);
    }

    private void run(Path directory, List<ConsumerRecord<byte[], byte[]>> records, int shards) throws IOException {
        try (Region eu = new Region("eu", directory, "");
                ShardAssignment assignment = assignment(eu, new Leaderless(records.size()), all(records))) {
            assignment.start();
            await().atMost(Duration.ofSeconds(60)).until(() -> begun.size() == shards);
            assignment.checkWorking();
        }
    }

    @Test
    void theClockNamesAShardThatAnotherRelayHasYetToFinish(@TempDir Path directory) throws IOException {
        Leaderless withoutShare = new Leaderless(3) {
            @Override
            public synchronized void rebalance(Collection<TopicPartition> share) {}
        };
        SavedShards all = all(List.of(progress(0, "left", "5-9"), progress(1, "told", "1"), progress(2, "told", null)));
        try (Region eu = new Region("eu", directory, "");
                ShardAssignment assignment = assignment(eu, withoutShare, all)) {
            assignment.start();
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> !assignment.shards().isEmpty());

            assertThat(assignment.shards()).containsExactlyInAnyOrder("server", "left");
            assertThat(begun).isEmpty();
        }
    }

    @Test
    void aPartitionWithoutALeaderIsAskedAgain(@TempDir Path directory) throws IOException {
        run(directory, List.of(), 1);

        assertThat(begun).containsEntry("server", new Begun(true, ShardProgress.NONE, true));
    }

    @Test
    void aShardThatLeftWhileNoRelayRanIsFinished(@TempDir Path directory) throws IOException {
        run(directory, List.of(progress(0, "left", "5-9")), 2);

        assertThat(begun)
                .containsEntry("left", new Begun(false, new ShardProgress("1-64-a", SlotSet.range(5, 9)), false))
                .containsEntry("server", new Begun(true, ShardProgress.NONE, false));
    }

    @Test
    void progressFromBeforeTheTopicHasGrownDoesNotBringAFinishedShardBack(@TempDir Path directory) throws IOException {
        TopicPartition added = new TopicPartition(PARTITION.topic(), 1);
        assertThat(SavedProgress.partition("a", 2)).isEqualTo(added.partition());
        Leaderless withoutShare = new Leaderless(1) {
            @Override
            public synchronized void rebalance(Collection<TopicPartition> share) {}
        };
        withoutShare.updatePartitions(
                added.topic(),
                List.of(
                        new PartitionInfo(added.topic(), 0, null, null, null),
                        new PartitionInfo(added.topic(), 1, null, null, null)));
        withoutShare.updateEndOffsets(Map.of(added, 1L));
        MockConsumer<byte[], byte[]> all = reader();
        all.updateBeginningOffsets(Map.of(PARTITION, 0L, added, 0L));
        all.updateEndOffsets(Map.of(PARTITION, 1L, added, 1L));
        all.schedulePollTask(() -> all.addRecord(new ConsumerRecord<>(added.topic(), 1, 0, bytes("a"), null)));
        all.schedulePollTask(() -> all.addRecord(progress(0, "a", "5-9")));
        try (Region eu = new Region("eu", directory, "");
                ShardAssignment assignment = assignment(eu, withoutShare, new SavedShards(all))) {
            assignment.start();
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> !assignment.shards().isEmpty());

            assertThat(assignment.shards()).containsExactly("server");
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public void begin(String shard, @Nullable Node primary, ShardProgress start, boolean isFounding) {
        begun.put(shard, new Begun(primary != null, start, isFounding));
    }

    @Override
    public boolean goOn(String shard, @Nullable Node primary) {
        return true;
    }

    @Override
    public void end(String shard) {}
}
