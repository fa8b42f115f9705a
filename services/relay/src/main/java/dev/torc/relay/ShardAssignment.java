package dev.torc.relay;

import dev.torc.topology.Node;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.WakeupException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which shards this relay tells to other regions. A compacted topic has the progress of each shard. Who has a
 * partition of it, by Kafka's consumer group, tells the shards whose progress lies there, and begins by reading it.
 * When a relay dies, the group gives its partitions to others. For some seconds two relays may tell the same shard,
 * which does no harm: events may come twice.
 */
final class ShardAssignment extends Worker {
    /** Starts and ends the work for a shard. Its primary is null if it has left the cluster. */
    interface Work {
        /** @param isFounding whether the region had this shard before any relay has told anything */
        void begin(String shard, @Nullable Node primary, ShardProgress start, boolean isFounding);

        /** Passes on who is a shard's primary now. Returns false if the shard has left, and all of it is told. */
        boolean goOn(String shard, @Nullable Node primary);

        void end(String shard);
    }

    private static final Logger LOG = LoggerFactory.getLogger(ShardAssignment.class);
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration ANSWER = Duration.ofSeconds(5);
    private static final long LOOK_NS = TimeUnit.SECONDS.toNanos(1);

    private final Consumer<byte[], byte[]> consumer;
    private final SavedProgress saved;
    private final SavedShards ofAllRelays;
    private final ConnectedNodes nodes;
    private final Work work;

    /** Partitions whose shards this relay tells. */
    private final Set<Integer> mine = new HashSet<>();

    /** The partition of each shard that this relay tells. */
    private final Map<String, Integer> working = new HashMap<>();

    /** The shards of a region whose topic was empty when this relay started; null before that is known. */
    private @Nullable Set<String> founders;

    private volatile Set<String> known = Set.of();
    private boolean isFailing;

    /** @param consumer that no other thread uses */
    ShardAssignment(
            Consumer<byte[], byte[]> consumer, SavedProgress saved, SavedShards ofAllRelays, Home home, Work work) {
        super(Thread.ofPlatform().name("shares").daemon());
        this.consumer = consumer;
        this.saved = saved;
        this.ofAllRelays = ofAllRelays;
        this.nodes = new ConnectedNodes(home, 0);
        this.work = work;
    }

    /** Returns the names of all shards of the cluster, and of those that have left with untold changes. */
    Set<String> shards() {
        return known;
    }

    @Override
    void run() {
        long lookedNs = System.nanoTime() - LOOK_NS;
        try (ConnectedNodes _ = nodes) {
            consumer.subscribe(List.of(saved.topic()), new Listener());
            while (!isClosing()) {
                try {
                    if (founders != null) {
                        consumer.poll(POLL); // only takes part in the group
                    }
                    if (founders == null || System.nanoTime() - lookedNs > LOOK_NS) {
                        lookedNs = System.nanoTime();
                        look();
                        isFailing = false;
                    }
                } catch (IOException | RetriableException e) {
                    if (!isFailing) {
                        LOG.warn("Cannot determine this relay's shards: {}", e.getMessage());
                        isFailing = true;
                    }
                    Thread.sleep(POLL);
                }
            }
        } catch (WakeupException | InterruptedException e) {
            LOG.debug("Leaving the group");
        } finally {
            List.copyOf(working.keySet()).forEach(this::end);
            consumer.close();
            ofAllRelays.close();
        }
    }

    /** Begins and ends the work for shards that have come or gone, or that belong to another partition now. */
    private void look() throws IOException {
        Map<String, ShardLayout.Shard> shards = ShardLayout.ask(nodes).shards();
        int partitions = consumer.partitionsFor(saved.topic(), ANSWER).size();
        if (partitions == 0) {
            throw new IOException("Kafka does not know the topic " + saved.topic());
        }
        List<TopicPartition> all = IntStream.range(0, partitions)
                .mapToObj(partition -> new TopicPartition(saved.topic(), partition))
                .toList();
        Map<String, ShardProgress> progress = ofAllRelays.read(all);
        Set<String> names = new HashSet<>(shards.keySet());
        progress.forEach((name, its) -> {
            if (!its.slots().isEmpty()) {
                names.add(name);
            }
        });
        known = Set.copyOf(names);
        Set<String> first = founders != null ? founders : isEmpty(all) ? known : Set.of();
        founders = first;
        names.addAll(progress.keySet());
        names.addAll(working.keySet());
        for (String name : names) {
            ShardLayout.Shard shard = shards.get(name);
            Node primary = shard == null ? null : shard.primary();
            int partition = SavedProgress.partition(name, partitions);
            if (!mine.contains(partition)) {
                end(name);
            } else if (working.put(name, partition) == null) {
                work.begin(name, primary, progress.getOrDefault(name, ShardProgress.NONE), first.contains(name));
            } else if (!work.goOn(name, primary)) {
                end(name);
                ofAllRelays.forget(name);
                saved.save(name, null);
            }
        }
    }

    private boolean isEmpty(List<TopicPartition> all) {
        return consumer.endOffsets(all, ANSWER).values().stream().allMatch(end -> end == 0);
    }

    private void end(String shard) {
        if (working.remove(shard) != null) {
            work.end(shard);
        }
    }

    private final class Listener implements ConsumerRebalanceListener {
        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
            partitions.forEach(partition -> mine.add(partition.partition()));
        }

        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
            partitions.forEach(partition -> mine.remove(partition.partition()));
            Map.copyOf(working).forEach((shard, partition) -> {
                if (!mine.contains(partition)) {
                    end(shard);
                }
            });
        }
    }

    @Override
    void wake() {
        consumer.wakeup();
        ofAllRelays.wake();
    }
}
