package dev.torc.relay;

import dev.torc.nodes.Work;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Makes a region's topics where they are missing, or says with which commands an administrator makes them. */
final class TopicSetup {
    /** How long a region may be cut off without having to compare all its data. */
    private static final long RETENTION_MS = TimeUnit.DAYS.toMillis(3);

    /** How many partitions the two topics have. */
    record Partitions(int events, int positions) {}

    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(20);
    private static final long PAUSE_MS = 100;

    private final Admin admin;
    private final String brokers;
    private final int partitions;

    /** @param partitions of new topics */
    TopicSetup(Admin admin, String brokers, int partitions) {
        this.admin = admin;
        this.brokers = brokers;
        this.partitions = partitions;
    }

    /**
     * Makes the topics that are missing.
     *
     * @throws IOException if a topic is missing and cannot be made; the message has the commands that make them
     */
    Partitions make(Topics topics) throws IOException {
        Map<String, String> events = Map.of(
                "retention.ms", Long.toString(RETENTION_MS),
                "max.message.bytes", Integer.toString(KafkaAccess.EVENT_BYTES_MAX + 4_096));
        Map<String, String> positions = Map.of("cleanup.policy", "compact", "segment.ms", "3600000");
        for (NewTopic topic : List.of(topic(topics.events(), events), topic(topics.positions(), positions))) {
            if (find(topic.name()) == 0) {
                try {
                    await(admin.createTopics(List.of(topic)).all().toCompletionStage());
                } catch (ExecutionException e) {
                    if (e.getCause() instanceof AuthorizationException) {
                        throw new IOException(
                                "this user may not create topics. An administrator can:\n"
                                        + command(topic(topics.events(), events)) + "\n"
                                        + command(topic(topics.positions(), positions)),
                                e);
                    }
                    if (!(e.getCause() instanceof TopicExistsException)) { // another relay was faster
                        throw failed(topic.name(), e);
                    }
                }
            }
        }
        return new Partitions(partitions(topics.events()), partitions(topics.positions()));
    }

    /** Returns the number of partitions of a topic. Brokers may hear of a new one a little late. */
    private int partitions(String topic) throws IOException {
        long startNs = System.nanoTime();
        int found = find(topic);
        while (found == 0 && System.nanoTime() - startNs < PATIENCE_NS) {
            Work.pause(PAUSE_MS, TimeUnit.MILLISECONDS);
            found = find(topic);
        }
        if (found == 0) {
            throw new IOException("Kafka does not know the topic " + topic);
        }
        return found;
    }

    /** Returns the number of partitions of a topic; 0 if there is none that this user may see. */
    private int find(String topic) throws IOException {
        try {
            return await(admin.describeTopics(List.of(topic)).allTopicNames().toCompletionStage()).values().stream()
                    .mapToInt(found -> found.partitions().size())
                    .sum();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof UnknownTopicOrPartitionException
                    || e.getCause() instanceof AuthorizationException) {
                return 0;
            }
            throw failed(topic, e);
        }
    }

    private NewTopic topic(String name, Map<String, String> configs) {
        return new NewTopic(name, Optional.of(partitions), Optional.empty()).configs(configs);
    }

    private String command(NewTopic topic) {
        StringBuilder command = new StringBuilder("kafka-topics.sh --bootstrap-server " + brokers
                + " --create --if-not-exists --topic " + topic.name() + " --partitions " + partitions);
        topic.configs()
                .forEach((name, value) ->
                        command.append(" --config ").append(name).append('=').append(value));
        return command.toString();
    }

    private static IOException failed(String topic, ExecutionException e) {
        Throwable cause = e.getCause() == null ? e : e.getCause();
        return new IOException("Kafka, topic " + topic + ": " + cause.getMessage(), cause);
    }

    private static <T> T await(CompletionStage<T> stage) throws ExecutionException, IOException {
        try {
            return stage.toCompletableFuture().get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }
}
