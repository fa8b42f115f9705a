package dev.torc.follow.debezium;

import dev.torc.follow.apply.ChangedException;
import dev.torc.nodes.Work;
import dev.torc.relay.KafkaAccess;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;

/** Asks Kafka about a connector's topics, and explains its failures. A {@link TopicPoll} may ask on its own thread. */
final class Brokers implements AutoCloseable {
    /** The marks of so many partitions fit into a shard. */
    private static final int PARTITIONS_MAX = 5_000;

    private static final Duration CLOSING = Duration.ofSeconds(1);

    private static final Duration POLL = Duration.ofMillis(100);
    private static final long SILENCE_NS = TimeUnit.MINUTES.toNanos(1);

    private final KafkaAccess access;
    private final String prefix;
    private @Nullable Admin admin;

    /** The partitions that had no leader at the last {@link #layout}. */
    private volatile Set<TopicPartition> offline = Set.of();

    Brokers(KafkaAccess access, String prefix) {
        this.access = access;
        this.prefix = prefix;
    }

    private Admin admin() throws IOException {
        if (admin == null) {
            admin = access.admin("torc-follow");
        }
        return admin;
    }

    /** Returns the connector's topics. At least one is not that of schema changes. */
    TopicLayout layout() throws IOException {
        List<String> names = await(admin().listTopics().names()).stream()
                .filter(name -> (name + ".").startsWith(prefix + "."))
                .toList();
        if (names.stream().allMatch(prefix::equals)) {
            throw new IOException(this + " shows no topic that begins with '" + prefix
                    + ".' (expected: the topic.prefix of a connector that has sent an event, and permission to"
                    + " describe its topics)");
        }
        SortedMap<String, TopicLayout.Topic> topics = new TreeMap<>();
        Set<TopicPartition> leaderless = new HashSet<>();
        for (TopicDescription topic :
                await(admin().describeTopics(names).allTopicNames()).values()) {
            topics.put(
                    topic.name(),
                    new TopicLayout.Topic(topic.topicId(), topic.partitions().size()));
            for (TopicPartitionInfo partition : topic.partitions()) {
                if (partition.leader() == null || partition.leader().isEmpty()) {
                    leaderless.add(new TopicPartition(topic.name(), partition.partition()));
                }
            }
        }
        offline = leaderless;
        int count =
                topics.values().stream().mapToInt(TopicLayout.Topic::partitions).sum();
        if (count > PARTITIONS_MAX) {
            throw new IOException("the topics of " + prefix + " have " + count + " partitions (expected: at most "
                    + PARTITIONS_MAX + ")");
        }
        return new TopicLayout(prefix, topics);
    }

    /** Returns the first offsets of those partitions that are online. */
    Map<TopicPartition, Long> beginnings(Collection<TopicPartition> partitions) throws IOException {
        return offsets(partitions, OffsetSpec.earliest(), IsolationLevel.READ_UNCOMMITTED);
    }

    /**
     * Returns the ends of those partitions that are online.
     *
     * @param level whether the ends lie before or behind the records of open transactions
     */
    Map<TopicPartition, Long> ends(Collection<TopicPartition> partitions, IsolationLevel level) throws IOException {
        return offsets(partitions, OffsetSpec.latest(), level);
    }

    private Map<TopicPartition, Long> offsets(
            Collection<TopicPartition> partitions, OffsetSpec which, IsolationLevel level) throws IOException {
        Map<TopicPartition, OffsetSpec> questions = new HashMap<>();
        partitions.forEach(partition -> questions.put(partition, which));
        questions.keySet().removeAll(offline);
        ListOffsetsResult answers = admin().listOffsets(questions, new ListOffsetsOptions(level));
        Map<TopicPartition, Long> offsets = new HashMap<>();
        for (TopicPartition partition : questions.keySet()) {
            if (isAnswered(partition, answers.partitionResult(partition))) {
                offsets.put(partition, await(answers.partitionResult(partition)).offset());
            }
        }
        return offsets;
    }

    /** Waits for a partition's answer. Returns false if it times out, or if Kafka finds that the leader is gone. */
    private boolean isAnswered(TopicPartition partition, KafkaFuture<?> answer) throws IOException {
        while (!offline.contains(partition)) {
            try {
                answer.get(1, TimeUnit.SECONDS);
                return true;
            } catch (java.util.concurrent.TimeoutException _) {
                layout();
            } catch (ExecutionException e) {
                return !(e.getCause() instanceof TimeoutException);
            } catch (InterruptedException _) {
                throw Work.interrupted();
            }
        }
        return false;
    }

    /**
     * Reads committed records between some offsets, while a reader returns true.
     *
     * @throws TopicAuthorizationException if one of the topics may not be read
     */
    void read(
            Map<TopicPartition, Long> starts,
            Map<TopicPartition, Long> ends,
            Predicate<ConsumerRecord<byte[], byte[]>> reader)
            throws IOException {
        Map<TopicPartition, Long> open = new HashMap<>(ends);
        open.entrySet().removeIf(end -> starts.getOrDefault(end.getKey(), 0L) >= end.getValue());
        if (open.isEmpty()) {
            return;
        }
        Consumer<byte[], byte[]> consumer = consumer(
                Map.of("client.id", "torc-follow", "fetch.max.wait.ms", 10),
                Map.of("isolation.level", "read_committed", "auto.offset.reset", "none"));
        try {
            consumer.assign(Set.copyOf(open.keySet()));
            open.keySet().forEach(partition -> consumer.seek(partition, starts.getOrDefault(partition, 0L)));
            for (long heardNs = System.nanoTime(); !open.isEmpty(); ) {
                for (ConsumerRecord<byte[], byte[]> record : consumer.poll(POLL)) {
                    heardNs = System.nanoTime();
                    long end = ends.getOrDefault(new TopicPartition(record.topic(), record.partition()), 0L);
                    if (record.offset() < end && !reader.test(record)) {
                        return;
                    }
                }
                open.entrySet().removeIf(end -> consumer.position(end.getKey()) >= end.getValue());
                consumer.pause(consumer.assignment().stream()
                        .filter(done -> !open.containsKey(done))
                        .toList());
                if (System.nanoTime() - heardNs > SILENCE_NS) {
                    throw new TimeoutException("reading " + open.keySet());
                }
            }
        } catch (TopicAuthorizationException e) {
            throw e;
        } catch (KafkaException e) {
            throw failure(e);
        } finally {
            close(consumer);
        }
    }

    /** Creates a consumer that commits no offsets and makes no topics. */
    Consumer<byte[], byte[]> consumer(Map<String, Object> defaults, Map<String, Object> musts) {
        Map<String, Object> all = new HashMap<>(musts);
        all.putAll(Map.of("enable.auto.commit", false, "allow.auto.create.topics", false));
        return access.consumer(defaults, all);
    }

    static void close(Consumer<?, ?> consumer) {
        try {
            consumer.close(CloseOptions.timeout(CLOSING));
        } catch (KafkaException _) {
            // Its connections are closed all the same.
        }
    }

    private <T> T await(KafkaFuture<T> answer) throws IOException {
        try {
            return KafkaAccess.await(answer);
        } catch (KafkaException e) {
            throw failure(e);
        }
    }

    IOException failure(Throwable e) {
        if (e instanceof UnknownTopicOrPartitionException) {
            return new ChangedException("a topic was just created or deleted");
        }
        String what = switch (e) {
            case TimeoutException _ ->
                " does not answer (expected: running brokers, and their security.protocol in --kafka-config)";
            case AuthenticationException _ -> " denies the login of --kafka-config: " + e.getMessage();
            case AuthorizationException _ ->
                ": " + e.getMessage() + " (expected: permission to read the topics and the follower's group)";
            default ->
                ": " + e.getMessage()
                        + (e.getCause() == null ? "" : ": " + e.getCause().getMessage());
        };
        return new IOException(this + what, e);
    }

    @Override
    public String toString() {
        return "Kafka at " + access.brokers();
    }

    @Override
    public void close() {
        if (admin != null) {
            admin.close(CLOSING);
        }
    }
}
