package dev.torc.follow.debezium;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import dev.torc.follow.TestCache;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Writes events to a real broker as Debezium would, under a prefix of its own. */
final class Connector {
    private static final AtomicInteger COUNT = new AtomicInteger();

    final String prefix = "shop" + COUNT.incrementAndGet();

    private final Admin admin;
    private final String broker;

    Connector(Admin admin, String broker) {
        this.admin = admin;
        this.broker = broker;
    }

    static void until(Callable<Boolean> condition) {
        await().atMost(TestCache.PATIENCE)
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(20))
                .ignoreExceptions()
                .until(condition);
    }

    /** @param table empty for the topic of schema changes */
    String topic(String table) {
        return table.isEmpty() ? prefix : prefix + ".public." + table;
    }

    void create(String table, int partitions) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic(table), partitions, (short) 1)))
                .all()
                .get();
        for (int i = 0; i < partitions; i++) {
            int partition = i;
            until(() -> end(table, partition) == 0);
        }
    }

    void delete(String table) throws Exception {
        admin.deleteTopics(List.of(topic(table))).all().get();
        until(() -> !admin.listTopics().names().get().contains(topic(table)));
    }

    long end(String table, int number) throws Exception {
        TopicPartition partition = new TopicPartition(topic(table), number);
        return admin.listOffsets(Map.of(partition, OffsetSpec.latest()))
                .partitionResult(partition)
                .get()
                .offset();
    }

    Producer<byte[], byte[]> producer(Map<String, Object> more) {
        Map<String, Object> settings = new HashMap<>(more);
        settings.putAll(Map.of("bootstrap.servers", broker, "linger.ms", 0));
        return new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
    }

    /** Returns the event of an update that has just been committed. */
    String update(String table, String before, String after) {
        return Events.event("u", before, after, Events.postgres(prefix, table, System.currentTimeMillis()));
    }

    ProducerRecord<byte[], byte[]> record(String table, int partition, String value) {
        return new ProducerRecord<>(topic(table), partition, null, value.getBytes(UTF_8));
    }
}
