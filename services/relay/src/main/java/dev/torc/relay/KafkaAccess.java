package dev.torc.relay;

import dev.torc.nodes.Work;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/**
 * How Kafka's brokers are reached.
 *
 * @param brokers {@code HOST:PORT}, separated by commas
 * @param given properties of Kafka's clients, for TLS and SASL among others
 */
public record KafkaAccess(String brokers, Properties given) {
    /** The largest event. Topics are made for it, where the brokers allow that. */
    static final int EVENT_BYTES_MAX = 16 << 20;

    private static final int BUFFER_BYTES = 64 << 20;
    private static final String RELAY = "torc-relay";

    /** With Kafka's own limits of 30 s, work would go on only long after a cut of the network has ended. */
    private static final Map<String, Object> SHORT_WAITS = Map.of(
            "reconnect.backoff.max.ms", 1_000,
            "socket.connection.setup.timeout.ms", 2_500,
            "socket.connection.setup.timeout.max.ms", 5_000,
            "request.timeout.ms", 10_000);

    /** @param file in the form of Java's properties, with the names of Kafka's clients */
    public static KafkaAccess of(String brokers, @Nullable Path file) throws IOException {
        Properties given = file == null ? new Properties() : KafkaProperties.read(file);
        if (KafkaProperties.hasSchemeOfTls(brokers) && !given.containsKey(KafkaProperties.PROTOCOL)) {
            throw new IOException("--kafka " + brokers + " would get plain text, since Kafka ignores the scheme"
                    + " (expected: --kafka-config FILE, with a line for " + KafkaProperties.PROTOCOL + ")");
        }
        return new KafkaAccess(brokers, given);
    }

    private Properties with(Map<String, Object> defaults, Map<String, Object> musts) {
        Properties all = new Properties();
        all.put("client.id", RELAY);
        all.putAll(SHORT_WAITS);
        all.put("ssl.engine.factory.class", KafkaTls.class);
        all.putAll(defaults);
        all.putAll(given);
        all.putAll(musts);
        all.put("bootstrap.servers", brokers);
        return all;
    }

    Admin admin() throws IOException {
        return admin(RELAY);
    }

    /**
     * @param client its id in the brokers' logs and quotas
     * @throws IOException if the brokers' names or the given properties are wrong
     */
    public Admin admin(String client) throws IOException {
        try {
            return Admin.create(with(Map.of("client.id", client, "default.api.timeout.ms", 20_000), Map.of()));
        } catch (KafkaException e) {
            StringBuilder reasons = new StringBuilder("--kafka or --kafka-config");
            for (Throwable cause = e; cause != null; cause = cause.getCause()) {
                reasons.append(": ").append(cause.getMessage());
            }
            throw new IOException(reasons.toString(), e);
        }
    }

    /** Waits for an admin client's answer. It throws the reason of a failure, as Kafka's other clients do. */
    public static <T> T await(Future<T> answer) throws IOException {
        try {
            return answer.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof KafkaException cause ? cause : new KafkaException(e.getCause());
        } catch (InterruptedException e) {
            throw Work.interrupted();
        }
    }

    /** Creates a producer. What waits for a broker takes 64 MB; then whoever sends has to wait. */
    Producer<byte[], byte[]> producer() {
        return new KafkaProducer<>(
                with(
                        Map.of(
                                "linger.ms", 5,
                                "compression.type", "lz4",
                                "buffer.memory", BUFFER_BYTES,
                                "max.block.ms", 20_000,
                                "metadata.max.age.ms", 10_000,
                                "delivery.timeout.ms", 20_000,
                                "max.request.size", EVENT_BYTES_MAX + 4_096),
                        Map.of("acks", "all", "enable.idempotence", true)),
                new ByteArraySerializer(),
                new ByteArraySerializer());
    }

    /**
     * Creates a consumer that shares its topics' partitions with others of the group.
     *
     * @param reset where to begin in a partition of which the group has read nothing: see {@code auto.offset.reset}
     */
    Consumer<byte[], byte[]> consumer(String group, String reset) {
        return consumer(
                Map.of(
                        "session.timeout.ms",
                        10_000,
                        "metadata.max.age.ms",
                        10_000,
                        "fetch.max.bytes",
                        8 << 20,
                        "max.poll.records",
                        5_000),
                Map.of("group.id", group, "enable.auto.commit", false, "auto.offset.reset", reset));
    }

    /** Creates a consumer. The given properties replace its defaults, but not its musts. */
    public Consumer<byte[], byte[]> consumer(Map<String, Object> defaults, Map<String, Object> musts) {
        return new KafkaConsumer<>(with(defaults, musts), new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }
}
