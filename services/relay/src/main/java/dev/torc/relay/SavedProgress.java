package dev.torc.relay;

import dev.torc.store.hashing.SlotSet;
import java.nio.charset.StandardCharsets;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The compacted topic with each shard's {@link ShardProgress}. Any thread. */
record SavedProgress(Producer<byte[], byte[]> producer, String topic) {
    private static final Logger LOG = LoggerFactory.getLogger(SavedProgress.class);
    private static final String SLOTS = "slots";

    static int partition(String shard, int partitions) {
        return Math.floorMod(shard.hashCode(), partitions);
    }

    /**
     * Saves a shard's progress, without waiting. If that fails, the next relay repeats a little more.
     *
     * @param progress null if the shard is gone for good
     */
    void save(String shard, @Nullable ShardProgress progress) {
        try {
            int partition = partition(shard, producer.partitionsFor(topic).size());
            ProducerRecord<byte[], byte[]> record = new ProducerRecord<>(
                    topic, partition, bytes(shard), progress == null ? null : bytes(progress.position()));
            if (progress != null) {
                record.headers().add(SLOTS, bytes(progress.slots().toString()));
            }
            producer.send(record, (_, problem) -> failed(shard, problem));
        } catch (KafkaException e) {
            failed(shard, e);
        }
    }

    private static void failed(String shard, @Nullable Exception problem) {
        if (problem != null) {
            LOG.debug("The position of shard {} is not saved: {}", shard, problem.getMessage());
        }
    }

    /** Returns the progress in a record, or null if its shard is gone. Records of format level 2 have no slots. */
    static @Nullable ShardProgress read(ConsumerRecord<byte[], byte[]> record) {
        if (record.value() == null) {
            return null;
        }
        Header slots = record.headers().lastHeader(SLOTS);
        try {
            return new ShardProgress(
                    text(record.value()), slots == null ? SlotSet.NONE : SlotSet.parse(text(slots.value())));
        } catch (IllegalArgumentException e) {
            return new ShardProgress(text(record.value()), SlotSet.ALL);
        }
    }

    static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
