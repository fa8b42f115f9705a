package dev.torc.relay;

import dev.torc.topology.Node;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.WakeupException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which shards this relay tells to other regions. A compacted topic has the position of each shard. Who has a
 * partition of it, by Kafka's consumer group, tells the shards whose positions lie there, and begins by reading them.
 * When a relay dies, the group gives its partitions to others. For some seconds two relays may tell the same shard,
 * which does no harm: events may come twice.
 */
final class ShardShares extends Worker {
    /** Starts and ends the work for a shard. */
    interface Work {
        void begin(String shard, Node primary, String position);

        /** Tells a shard's primary of now to whoever works for it. */
        void goOn(String shard, Node primary);

        void end(String shard);
    }

    private static final Logger LOG = LoggerFactory.getLogger(ShardShares.class);
    private static final Duration POLL = Duration.ofMillis(200);
    private static final long LOOK_NS = TimeUnit.SECONDS.toNanos(1);

    private final Consumer<byte[], byte[]> consumer;
    private final Producer<byte[], byte[]> producer;
    private final String topic;
    private final int partitions;
    private final Home home;
    private final Work work;
    private final Map<String, String> positions = new HashMap<>();

    /** Partitions whose positions are not all read yet, and where they end. */
    private final Map<TopicPartition, Long> unread = new HashMap<>();

    /** Partitions whose shards this relay tells. */
    private final Set<Integer> mine = new HashSet<>();

    private final Set<String> working = new HashSet<>();
    private volatile Set<String> known = Set.of();
    private boolean isFailing;

    /**
     * @param consumer that no other thread uses
     * @param topic with the positions
     */
    ShardShares(
            Consumer<byte[], byte[]> consumer,
            Producer<byte[], byte[]> producer,
            String topic,
            int partitions,
            Home home,
            Work work) {
        super(Thread.ofPlatform().name("shares").daemon());
        this.consumer = consumer;
        this.producer = producer;
        this.topic = topic;
        this.partitions = partitions;
        this.home = home;
        this.work = work;
    }

    /** Returns the names of all shards of the cluster, as seen last. */
    Set<String> shards() {
        return known;
    }

    /** Remembers how far a shard is. Any thread. */
    void save(String shard, String position) {
        producer.send(new ProducerRecord<>(topic, partition(shard), bytes(shard), bytes(position)), (_, problem) -> {
            if (problem != null) { // the next relay then repeats a little more
                LOG.debug("The position of shard {} is not saved: {}", shard, problem.getMessage());
            }
        });
    }

    private int partition(String shard) {
        return Math.floorMod(shard.hashCode(), partitions);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    void run() {
        long lookedNs = System.nanoTime() - LOOK_NS;
        try {
            consumer.subscribe(List.of(topic), new Listener());
            while (!isClosing()) {
                remember(consumer.poll(POLL));
                unread.entrySet().removeIf(partition -> {
                    boolean isRead = consumer.position(partition.getKey()) >= partition.getValue();
                    return isRead && mine.add(partition.getKey().partition());
                });
                if (System.nanoTime() - lookedNs > LOOK_NS) {
                    look();
                    lookedNs = System.nanoTime();
                }
            }
        } catch (WakeupException e) {
            LOG.debug("Leaving the group");
        } finally {
            List.copyOf(working).forEach(this::end);
            consumer.close();
        }
    }

    private void remember(Iterable<ConsumerRecord<byte[], byte[]>> records) {
        for (ConsumerRecord<byte[], byte[]> each : records) {
            if (each.key() != null && each.value() != null) {
                positions.put(
                        new String(each.key(), StandardCharsets.UTF_8),
                        new String(each.value(), StandardCharsets.UTF_8));
            }
        }
    }

    /** Begins and ends the work for shards that have come or gone. */
    private void look() {
        Map<String, Node> shards;
        try {
            shards = home.shards();
            isFailing = false;
        } catch (IOException e) {
            if (!isFailing) {
                LOG.warn("The cluster does not say which shards it has: {}", e.getMessage());
                isFailing = true;
            }
            return;
        }
        known = Set.copyOf(shards.keySet());
        shards.forEach((shard, primary) -> {
            if (working.contains(shard)) {
                work.goOn(shard, primary);
            } else if (mine.contains(partition(shard))) {
                working.add(shard);
                work.begin(shard, primary, positions.getOrDefault(shard, Home.NOWHERE));
            }
        });
        List.copyOf(working).stream()
                .filter(shard -> !shards.containsKey(shard))
                .forEach(this::end);
    }

    private void end(String shard) {
        if (working.remove(shard)) {
            work.end(shard);
        }
    }

    private final class Listener implements ConsumerRebalanceListener {
        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> assigned) {
            consumer.seekToBeginning(assigned);
            unread.putAll(consumer.endOffsets(assigned));
        }

        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> revoked) {
            revoked.forEach(partition -> {
                unread.remove(partition);
                mine.remove(partition.partition());
                List.copyOf(working).stream()
                        .filter(shard -> partition(shard) == partition.partition())
                        .forEach(ShardShares.this::end);
            });
        }
    }

    @Override
    void wake() {
        consumer.wakeup();
    }
}
