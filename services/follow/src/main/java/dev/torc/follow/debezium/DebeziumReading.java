package dev.torc.follow.debezium;

import dev.torc.follow.apply.ChangeBatch;
import dev.torc.follow.apply.ChangeSource;
import dev.torc.follow.apply.ChangedException;
import dev.torc.follow.apply.FollowStatus;
import dev.torc.follow.apply.LogName;
import dev.torc.nodes.Work;
import dev.torc.store.marks.Marks;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.jspecify.annotations.Nullable;

/**
 * One pass through a connector's topics, while they stay the same. Topics with marks are read whole. The others only
 * tell the time: each pauses after some records, and goes on near its end at the next look.
 */
final class DebeziumReading implements ChangeSource.Reading {
    /** How often the topics and their ends are asked. */
    private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private static final long WAIT_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final Map<String, Object> DEFAULTS =
            Map.of("client.id", "torc-follow-events", "fetch.max.wait.ms", 100, "fetch.max.bytes", 8 << 20);
    private static final Map<String, Object> MUSTS =
            Map.of("isolation.level", "read_committed", "auto.offset.reset", "none", "max.poll.records", 1_000);

    private final DebeziumSource source;
    private final Brokers brokers;
    private final Routes routes;
    private final StartOffsets startOffsets;
    private final SettlingRecords settling;
    private final FollowStatus status;
    private final Consumer<byte[], byte[]> consumer;
    private final CommitWatermark watermark = new CommitWatermark(System.currentTimeMillis());

    /** The offsets behind the records that were handed over, in the order of the marks. */
    private final Map<TopicPartition, Long> offsets = new LinkedHashMap<>();

    /** The topics with marks whose unread records Kafka refuses. */
    private final SortedSet<String> refused = new TreeSet<>();

    /** The consumer's positions. It would wait for a partition's leader before it tells one. */
    private final Map<TopicPartition, Long> fetched;

    /** The partitions with marks that did not tell their ends at the last look. */
    private List<TopicPartition> offline = List.of();

    private Map<TopicPartition, Long> ends = Map.of();
    private @Nullable TopicPoll look;
    private long lookedNs = System.nanoTime();

    DebeziumReading(
            DebeziumSource source,
            Brokers brokers,
            Routes routes,
            StartOffsets startOffsets,
            Duration settle,
            FollowStatus status) {
        this.source = source;
        this.brokers = brokers;
        this.routes = routes;
        this.startOffsets = startOffsets;
        this.settling = new SettlingRecords(settle);
        this.status = status;
        this.consumer = brokers.consumer(DEFAULTS, MUSTS);
        this.fetched = new HashMap<>(startOffsets.offsets());
        fetched.keySet().removeAll(startOffsets.offline());
        consumer.assign(fetched.keySet());
        fetched.forEach(consumer::seek);
        routes.marked()
                .forEach(partition ->
                        offsets.put(partition, startOffsets.offsets().get(partition)));
    }

    @Override
    public LogName log() {
        return startOffsets.log();
    }

    @Override
    public boolean hasGap() {
        return startOffsets.hasGap();
    }

    @Override
    public void read(ChangeBatch batch) throws IOException {
        try {
            look();
            fetch();
        } catch (OffsetOutOfRangeException e) {
            if (e.partitions().stream().anyMatch(routes::isMarked)) {
                source.lostRecords(true);
            }
            throw new ChangedException("Kafka has dropped records of " + e.partitions());
        } catch (KafkaException e) {
            throw brokers.failure(e);
        }
        while (!batch.isFull() && settling.take(System.nanoTime()) instanceof ConsumerRecords<byte[], byte[]> records) {
            add(records, batch);
        }
        String problem = routes.problem();
        if (problem == null) {
            watermark.reach(offsets);
            problem = problemOfTopics();
        }
        if (problem != null) {
            status.stoppedBy(problem);
        }
    }

    private @Nullable String problemOfTopics() {
        if (!offline.isEmpty()) {
            return brokers + " has no leader for " + offline + " that answers (expected: running brokers)";
        }
        return refused.isEmpty()
                ? watermark.problem(System.currentTimeMillis())
                : brokers + " refuses the topics " + refused + " (expected: permission to read them)";
    }

    /** Pauses refused topics until the next look. The others go on, and the watermark waits for the unread records. */
    private void leaveOut(TopicAuthorizationException refusal) {
        for (TopicPartition partition : consumer.assignment()) {
            if (refusal.unauthorizedTopics().contains(partition.topic())) {
                consumer.pause(List.of(partition));
                if (routes.isMarked(partition)
                        && fetched.getOrDefault(partition, 0L) < ends.getOrDefault(partition, 0L)) {
                    refused.add(partition.topic());
                }
            }
        }
    }

    /** Takes the answer of the last look, and begins the next one when it is due. */
    private void look() throws IOException {
        if (look != null && look.ends() instanceof Map<TopicPartition, Long> found) {
            takeEnds(found, look.seenMs());
            look = null;
        }
        if (System.nanoTime() - lookedNs >= LOOK_NS) {
            lookedNs = System.nanoTime();
            if (!source.isStillChosen()) {
                throw new ChangedException("another follower takes over");
            }
            if (look == null) {
                look = new TopicPoll(brokers, routes.layout(), watermark.seenMs());
            }
            resume();
        }
    }

    private void takeEnds(Map<TopicPartition, Long> found, long seenMs) throws ChangedException {
        if (startOffsets.offline().stream().anyMatch(found::containsKey)) {
            throw new ChangedException("a partition is online again");
        }
        ends = found;
        offline = offsets.keySet().stream()
                .filter(partition -> !found.containsKey(partition))
                .toList();
        if (offline.isEmpty()) {
            watermark.aimAt(seenMs, found);
        }
    }

    private void resume() {
        for (TopicPartition partition : consumer.paused()) {
            long nearEnd = ends.getOrDefault(partition, 0L) - StartOffsets.LAST_RECORDS;
            if (!routes.isMarked(partition) && nearEnd > fetched.getOrDefault(partition, 0L)) {
                consumer.seek(partition, nearEnd);
                fetched.put(partition, nearEnd);
            }
        }
        consumer.resume(consumer.paused());
    }

    private void fetch() throws IOException {
        long waitNs = Math.min(WAIT_NS, settling.waitNs(System.nanoTime()));
        if (settling.isFull()) {
            Work.pause(waitNs, TimeUnit.NANOSECONDS);
            return;
        }
        ConsumerRecords<byte[], byte[]> records;
        try {
            // The consumer counts whole milliseconds.
            records = consumer.poll(Duration.ofMillis(Math.ceilDiv(waitNs, 1_000_000)));
        } catch (TopicAuthorizationException e) {
            leaveOut(e);
            return;
        }
        if (!records.nextOffsets().isEmpty()) {
            records.nextOffsets().forEach((partition, next) -> {
                fetched.put(partition, next.offset());
                refused.remove(partition.topic());
            });
            settling.add(records, System.nanoTime(), System.currentTimeMillis());
            consumer.pause(records.partitions().stream()
                    .filter(partition -> !routes.isMarked(partition))
                    .toList());
        }
    }

    private void add(ConsumerRecords<byte[], byte[]> records, ChangeBatch batch) throws ChangedException {
        long nowMs = System.currentTimeMillis();
        for (TopicPartition partition : records.partitions()) {
            List<ConsumerRecord<byte[], byte[]>> all = records.records(partition);
            int from = routes.isMarked(partition) ? 0 : Math.max(0, all.size() - StartOffsets.LAST_RECORDS);
            for (ConsumerRecord<byte[], byte[]> record : all.subList(from, all.size())) {
                long timeMs = routes.add(record, batch);
                if (timeMs != 0) {
                    watermark.saw(timeMs, record.timestamp(), nowMs);
                }
            }
        }
        routes.update();
        records.nextOffsets().forEach((partition, next) -> offsets.replace(partition, next.offset()));
    }

    /** The time needs a mark also while no rule has a topic. */
    @Override
    public Marks position() {
        SortedMap<Integer, Marks.Mark> marks = new TreeMap<>();
        offsets.values()
                .forEach(offset -> marks.put(marks.size(), new Marks.Mark(offset + 1, watermark.timeMs(), false)));
        marks.putIfAbsent(0, new Marks.Mark(1, watermark.timeMs(), false));
        return new Marks(log().text(), marks.size(), marks);
    }

    @Override
    public void stored(Marks position) {
        source.lostRecords(false);
    }

    @Override
    public void close() {
        if (look != null) {
            look.cancel();
        }
        Brokers.close(consumer);
    }
}
