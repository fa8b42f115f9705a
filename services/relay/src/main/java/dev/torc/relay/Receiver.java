package dev.torc.relay;

import dev.torc.nodes.ClusterClient;
import dev.torc.nodes.RefusedException;
import dev.torc.store.Slots;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.NoOffsetForPartitionException;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.WakeupException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the events of all other regions and hands them to the own cluster. Relays of a region share the partitions by
 * Kafka's consumer group. What was read counts as done when the cluster has it, so a relay that dies repeats some of
 * it, and a cluster that is down holds up the reading, not memory.
 */
final class Receiver extends Worker {
    private static final Logger LOG = LoggerFactory.getLogger(Receiver.class);
    private static final Duration POLL = Duration.ofMillis(100);
    private static final long PATIENCE_MS = 5_000;
    private static final long RETRY_MS = 500;
    private static final long COMMIT_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final int SLOTS_AT_ONCE = 64;
    private static final byte[] REGION = "REGION".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] MERGE = "MERGE".getBytes(StandardCharsets.US_ASCII);

    private record Received(String region, int partition, Event event) {}

    private final Consumer<byte[], byte[]> consumer;
    private final Topics topics;
    private final ClusterClient calls;
    private final AllPrimaries primaries;
    private final HeardClocks clocks;
    private final Repair repair;
    private final Traffic traffic;
    private long committedNs = System.nanoTime();

    /** @param consumer that no other thread uses */
    Receiver(
            Consumer<byte[], byte[]> consumer,
            Topics topics,
            Home home,
            HeardClocks clocks,
            Repair repair,
            Traffic traffic) {
        super(Thread.ofPlatform().name("receiver").daemon());
        this.consumer = consumer;
        this.topics = topics;
        this.calls = home.calls(PATIENCE_MS);
        this.primaries = new AllPrimaries(home);
        this.clocks = clocks;
        this.repair = repair;
        this.traffic = traffic;
    }

    @Override
    void run() {
        try (Consumer<byte[], byte[]> _ = consumer;
                ClusterClient _ = calls;
                AllPrimaries _ = primaries) {
            consumer.subscribe(topics.ofOthers());
            while (!isClosing()) {
                List<Received> events = poll(POLL);
                if (!events.isEmpty()) {
                    applyAll(events);
                }
                if (System.nanoTime() - committedNs > COMMIT_NS) {
                    consumer.commitAsync((_, problem) -> {
                        if (problem != null) { // the next one says the same again
                            LOG.debug("Kafka does not note what was read: {}", problem.getMessage());
                        }
                    });
                    committedNs = System.nanoTime();
                }
            }
            consumer.commitSync();
        } catch (WakeupException e) {
            LOG.debug("Leaving the group");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (KafkaException e) {
            LOG.error("Events of other regions are not read any more", e);
        }
    }

    private List<Received> poll(Duration timeout) {
        List<Received> events = new ArrayList<>();
        try {
            for (ConsumerRecord<byte[], byte[]> record : consumer.poll(timeout)) {
                Event event = Event.read(record.key(), record.value());
                if (event != null) {
                    events.add(new Received(Topics.regionOf(record.topic()), record.partition(), event));
                }
            }
        } catch (NoOffsetForPartitionException e) {
            consumer.seekToBeginning(e.partitions()); // this region is new, or the other one is
        } catch (OffsetOutOfRangeException e) {
            LOG.warn("This region was cut off for so long that Kafka has dropped events. It compares its data now");
            for (TopicPartition partition : e.partitions()) {
                int partitions = consumer.partitionsFor(partition.topic()).size();
                Event.Forget slots = Topics.slots(partition.partition(), partitions);
                events.add(new Received(Topics.regionOf(partition.topic()), partition.partition(), slots));
                repair.compare(slots.firstSlot(), slots.lastSlot());
            }
            consumer.seekToBeginning(e.partitions());
        }
        return events;
    }

    /** Applies events, for as long as it takes. Meanwhile the group hears that this relay lives. */
    private void applyAll(List<Received> events) throws InterruptedException {
        boolean isFailing = false;
        while (!isClosing()) {
            try {
                apply(events);
                if (isFailing) {
                    consumer.resume(consumer.paused());
                    LOG.info("The cluster takes events of other regions again");
                }
                return;
            } catch (IOException e) {
                if (!isFailing) {
                    LOG.warn("The cluster does not take events of other regions now: {}", e.getMessage());
                    isFailing = true;
                }
                Thread.sleep(RETRY_MS);
                consumer.pause(consumer.assignment());
                events.addAll(poll(Duration.ZERO)); // of partitions that were added just now
            }
        }
    }

    private void apply(List<Received> events) throws IOException {
        List<ClusterClient.Request> merges = new ArrayList<>();
        for (Received received : events) {
            switch (received.event) {
                case Event.Key key ->
                    merges.add(new ClusterClient.Request(Slots.of(key.key()), REGION, MERGE, key.key(), key.state()));
                case Event.Tags tags -> forgetTags(tags.hashes());
                case Event.Forget slots -> forgetSlots(slots);
                case Event.Clock _, Event.Digests _ -> {} // they speak of what is ahead of them
            }
        }
        calls.call(merges, (index, reply) -> {
            if (reply.isError() || reply.item(0).isError()) {
                traffic.refused(reply.isError() ? reply.text() : reply.item(0).text());
            } else {
                traffic.merged();
            }
        });
        for (Received received : events) {
            if (received.event instanceof Event.Clock clock) {
                clocks.heard(received.region, received.partition, clock);
            } else if (received.event instanceof Event.Digests digests) {
                repair.compare(digests);
            }
        }
    }

    private void forgetTags(List<Integer> hashes) throws IOException {
        List<String> words = new ArrayList<>(List.of("REGION", "FORGET", "TAG"));
        hashes.forEach(hash -> words.add(Integer.toString(hash)));
        run(words);
    }

    private void forgetSlots(Event.Forget slots) throws IOException {
        for (int first = slots.firstSlot(); first <= slots.lastSlot(); first += SLOTS_AT_ONCE) {
            int last = Math.min(slots.lastSlot(), first + SLOTS_AT_ONCE - 1);
            run(List.of("REGION", "FORGET", "SLOTS", Integer.toString(first), Integer.toString(last)));
        }
    }

    /** Runs a command on all shards. */
    private void run(List<String> words) throws IOException {
        try {
            primaries.callOne(words.toArray(String[]::new));
            traffic.merged();
        } catch (RefusedException e) {
            if (e.isForTheMoment()) {
                throw e;
            }
            traffic.refused(String.valueOf(e.getMessage()));
        }
    }

    @Override
    void wake() {
        consumer.wakeup();
    }
}
