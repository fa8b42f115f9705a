package dev.torc.relay;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.InvalidOffsetException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The topics of all other regions. A region's relays share their partitions by a consumer group. What will not pass,
 * such as a refused login, is thrown as a {@link KafkaException}.
 */
final class KafkaLog implements EventLog, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(KafkaLog.class);
    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration ANSWER = Duration.ofSeconds(10);

    /** The metadata of a committed offset, which says that the shards keep marks. */
    private static final String MARKED = "marks";

    private final Consumer<byte[], byte[]> consumer;
    private final Admin admin;
    private Map<Partition, TopicPartition> share = Map.of();

    KafkaLog(Consumer<byte[], byte[]> consumer, Admin admin, Topics topics) {
        this.consumer = consumer;
        this.admin = admin;
        consumer.subscribe(topics.ofOthers(), new ConsumerRebalanceListener() {
            @Override
            public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
                stop(partitions);
            }

            @Override
            public void onPartitionsRevoked(Collection<TopicPartition> partitions) {}
        });
    }

    /** The consumer wants a position also for a partition that it does not read. */
    private void stop(Collection<TopicPartition> partitions) {
        consumer.pause(partitions);
        partitions.forEach(partition -> consumer.seek(partition, 0));
    }

    private Partition partition(TopicPartition partition) {
        return new Partition(Topics.regionOf(partition.topic()), partition.partition());
    }

    @Override
    public Set<Partition> share() {
        return share.keySet();
    }

    @Override
    public boolean awaitsSeek() {
        return !consumer.paused().isEmpty();
    }

    @Override
    public Map<Partition, Extent> extents() throws IOException {
        Set<TopicPartition> all = Set.copyOf(share.values());
        Map<Partition, Extent> extents = new HashMap<>();
        if (all.isEmpty()) {
            return extents;
        }
        try {
            Map<TopicPartition, Long> starts = consumer.beginningOffsets(all, ANSWER);
            Map<TopicPartition, Long> ends = consumer.endOffsets(all, ANSWER);
            Map<TopicPartition, OffsetAndMetadata> commits = consumer.committed(all, ANSWER);
            Set<String> names = all.stream().map(TopicPartition::topic).collect(Collectors.toSet());
            Map<String, TopicDescription> described =
                    KafkaAccess.await(admin.describeTopics(names).allTopicNames());
            for (TopicPartition partition : all) {
                TopicDescription topic = Objects.requireNonNull(described.get(partition.topic()));
                OffsetAndMetadata commit = commits.get(partition);
                extents.put(
                        partition(partition),
                        new Extent(
                                topic.topicId().toString(),
                                topic.partitions().size(),
                                Objects.requireNonNull(starts.get(partition)),
                                Objects.requireNonNull(ends.get(partition)),
                                commit == null ? 0 : commit.offset(),
                                commit != null && MARKED.equals(commit.metadata())));
            }
            return extents;
        } catch (RetriableException e) {
            throw new IOException("Kafka: " + e.getMessage(), e);
        }
    }

    @Override
    public void seek(Partition partition, long offset) {
        TopicPartition own = Objects.requireNonNull(share.get(partition));
        consumer.seek(own, offset);
        consumer.resume(List.of(own));
    }

    @Override
    public void pause() {
        consumer.pause(consumer.assignment());
    }

    @Override
    public List<Entry> poll() throws IOException {
        List<Entry> entries = new ArrayList<>();
        try {
            for (ConsumerRecord<byte[], byte[]> record : consumer.poll(POLL)) {
                entries.add(new Entry(
                        partition(new TopicPartition(record.topic(), record.partition())),
                        record.offset(),
                        Event.read(record.key(), record.value())));
            }
        } catch (InvalidOffsetException e) {
            stop(e.partitions());
        } catch (RetriableException e) {
            throw new IOException("Kafka: " + e.getMessage(), e);
        } finally {
            share = consumer.assignment().stream().collect(Collectors.toMap(this::partition, partition -> partition));
        }
        return entries;
    }

    @Override
    public void commit(Map<Partition, Long> offsets) {
        Map<TopicPartition, OffsetAndMetadata> commits = new HashMap<>();
        offsets.forEach((partition, offset) ->
                commits.put(Objects.requireNonNull(share.get(partition)), new OffsetAndMetadata(offset, MARKED)));
        consumer.commitAsync(commits, (_, problem) -> {
            if (problem != null) { // the next one says the same again
                LOG.debug("Cannot commit offsets to Kafka: {}", problem.getMessage());
            }
        });
    }

    /** Makes a call that waits for Kafka throw a {@code WakeupException}. Any thread. */
    void wake() {
        consumer.wakeup();
    }

    /** Leaves the group. */
    @Override
    public void close() {
        try {
            consumer.close();
        } finally {
            admin.close(Duration.ZERO);
        }
    }
}
