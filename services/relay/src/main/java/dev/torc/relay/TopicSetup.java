package dev.torc.relay;

import static dev.torc.relay.KafkaAccess.await;

import dev.torc.nodes.Work;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes a region's topics where they are missing, or says with which commands an administrator makes them. */
record TopicSetup(Admin admin, String brokers, Shape shape) {
    /** How long a region may be cut off without having to compare all its data. */
    private static final long RETENTION_MS = TimeUnit.DAYS.toMillis(3);

    private static final int COPIES = 3;
    private static final String MESSAGE_BYTES = "max.message.bytes";

    /** Limits for messages, from the wanted one down to one that managed brokers allow. */
    private static final List<Integer> MESSAGE_LIMITS = List.of(KafkaAccess.EVENT_BYTES_MAX + 4_096, 8 << 20, 2 << 20);

    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(20);
    private static final long PAUSE_MS = 100;
    private static final Logger LOG = LoggerFactory.getLogger(TopicSetup.class);

    /**
     * The shape of new topics.
     *
     * @param copies their replication factor; 0 for three, or as many as there are brokers
     */
    record Shape(int partitions, int copies) {}

    /**
     * Makes the topics that are missing.
     *
     * @return warnings about the topics, which are logged too
     * @throws IOException if a topic is missing and cannot be made; the message has the commands that make them
     */
    List<String> make(Topics topics) throws IOException {
        short copies = (short) (shape.copies > 0 ? shape.copies : Math.min(COPIES, brokerCount()));
        List<NewTopic> events = new ArrayList<>();
        String retention = Long.toString(RETENTION_MS);
        for (int bytes : MESSAGE_LIMITS) {
            events.add(topic(topics.events(), copies, "retention.ms", retention, MESSAGE_BYTES, "" + bytes));
        }
        events.add(topic(topics.events(), copies, "retention.ms", retention));
        List<NewTopic> positions = List.of(
                topic(topics.positions(), copies, "cleanup.policy", "compact", "segment.ms", "3600000"),
                topic(topics.positions(), copies, "cleanup.policy", "compact"));
        List<String> warnings = new ArrayList<>();
        for (List<NewTopic> choices : List.of(events, positions)) {
            String name = choices.getFirst().name();
            try {
                if (find(name) == null) {
                    create(choices);
                }
            } catch (AuthorizationException e) {
                throw new IOException(
                        "this user may not create topics. An administrator can:\n" + command(events.getFirst()) + "\n"
                                + command(positions.getFirst()),
                        e);
            } catch (KafkaException e) {
                throw failed("Kafka, topic " + name, e);
            }
            if (awaitKnown(name).partitions().stream()
                    .anyMatch(partition -> partition.replicas().size() == 1)) {
                warnings.add("The topic " + name + " has only one copy. If its broker loses its disk, other regions"
                        + " may miss changes");
            }
        }
        warnings.forEach(LOG::warn);
        return warnings;
    }

    /** Creates a topic with the first settings that the brokers allow. */
    private void create(List<NewTopic> choices) throws IOException {
        for (Iterator<NewTopic> next = choices.iterator(); ; ) {
            NewTopic topic = next.next();
            try {
                await(admin.createTopics(List.of(topic)).all());
                LOG.info("Created topic {} with {}", topic.name(), topic.configs());
                return;
            } catch (TopicExistsException _) { // another relay was faster
                return;
            } catch (KafkaException e) {
                if (!next.hasNext() || !isAboutSettings(e)) {
                    throw e;
                }
            }
        }
    }

    private static boolean isAboutSettings(KafkaException refusal) {
        return refusal instanceof PolicyViolationException
                || refusal instanceof InvalidRequestException
                || refusal instanceof InvalidConfigurationException && !(refusal instanceof AuthorizationException);
    }

    private int brokerCount() throws IOException {
        try {
            return Math.max(1, await(admin.describeCluster().nodes()).size());
        } catch (KafkaException e) {
            throw failed("Kafka", e);
        }
    }

    /** Returns a topic's description. Brokers may hear of a new one a little late. */
    private TopicDescription awaitKnown(String topic) throws IOException {
        long startNs = System.nanoTime();
        TopicDescription found = find(topic);
        while (found == null && System.nanoTime() - startNs < PATIENCE_NS) {
            Work.pause(PAUSE_MS, TimeUnit.MILLISECONDS);
            found = find(topic);
        }
        if (found == null) {
            throw new IOException("Kafka does not know the topic " + topic);
        }
        return found;
    }

    /** Returns a topic's description, or null if there is none that this user may see. */
    private @Nullable TopicDescription find(String topic) throws IOException {
        try {
            return await(admin.describeTopics(List.of(topic)).allTopicNames()).get(topic);
        } catch (UnknownTopicOrPartitionException | AuthorizationException _) {
            return null;
        } catch (KafkaException e) {
            throw failed("Kafka, topic " + topic, e);
        }
    }

    /** @param settings names and values by turns */
    private NewTopic topic(String name, short copies, String... settings) {
        Map<String, String> configs = new LinkedHashMap<>();
        for (int i = 0; i < settings.length; i += 2) {
            configs.put(settings[i], settings[i + 1]);
        }
        return new NewTopic(name, shape.partitions, copies).configs(configs);
    }

    private String command(NewTopic topic) {
        StringBuilder command = new StringBuilder("kafka-topics.sh --bootstrap-server " + brokers
                + " --create --if-not-exists --topic " + topic.name() + " --partitions " + topic.numPartitions()
                + " --replication-factor " + topic.replicationFactor());
        topic.configs()
                .forEach((name, value) ->
                        command.append(" --config ").append(name).append('=').append(value));
        return command.toString();
    }

    private static IOException failed(String what, Throwable cause) {
        return new IOException(what + ": " + cause.getMessage(), cause);
    }
}
