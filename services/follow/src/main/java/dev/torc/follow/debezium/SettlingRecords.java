package dev.torc.follow.debezium;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.jspecify.annotations.Nullable;

/**
 * Holds records back until readers of the database see their changes. The wait counts from their arrival, so no other
 * machine's clock matters. Only a backlog that fills the queue is judged by its time stamps, so that it is not slowed.
 */
final class SettlingRecords {
    static final int BYTES_MAX = 32 << 20;

    /** About what the objects of a record take. */
    private static final int RECORD_BYTES = 200;

    /** @param ageNs of the youngest record at its arrival, by its time stamp; at most the settling time */
    private record Arrival(ConsumerRecords<byte[], byte[]> records, long atNs, long ageNs, long bytes) {}

    private final Queue<Arrival> arrivals = new ArrayDeque<>();
    private final Duration settle;
    private long bytes;

    SettlingRecords(Duration settle) {
        this.settle = settle;
    }

    void add(ConsumerRecords<byte[], byte[]> records, long nowNs, long nowMs) {
        long size = RECORD_BYTES;
        long ageMs = settle.toMillis();
        for (ConsumerRecord<byte[], byte[]> record : records) {
            size += RECORD_BYTES + Math.max(0, record.serializedKeySize()) + Math.max(0, record.serializedValueSize());
            ageMs = record.timestamp() > 0 ? Math.clamp(nowMs - record.timestamp(), 0, ageMs) : 0;
        }
        arrivals.add(new Arrival(records, nowNs, TimeUnit.MILLISECONDS.toNanos(ageMs), size));
        bytes += size;
    }

    boolean isFull() {
        return bytes >= BYTES_MAX;
    }

    /** Returns how long the first records have yet to wait, or {@link Long#MAX_VALUE} if there are none. */
    long waitNs(long nowNs) {
        Arrival first = arrivals.peek();
        return first == null
                ? Long.MAX_VALUE
                : Math.max(0, settle.toNanos() - (nowNs - first.atNs) - (isFull() ? first.ageNs : 0));
    }

    /** Removes and returns the first records if they have settled. */
    @Nullable ConsumerRecords<byte[], byte[]> take(long nowNs) {
        if (waitNs(nowNs) > 0) {
            return null;
        }
        Arrival first = arrivals.remove();
        bytes -= first.bytes;
        return first.records;
    }
}
