package dev.torc.follow.debezium;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.junit.jupiter.api.Test;

/** When events are applied and when the watermark rises, by clocks that the test turns. */
class CommitWatermarkTest {
    private static final TopicPartition ONE = new TopicPartition("t", 0);
    private static final TopicPartition TWO = new TopicPartition("t", 1);
    private static final long NOW_MS = 1_000_000;
    private static final long SETTLE_NS = 250_000_000;

    private final CommitWatermark watermark = new CommitWatermark(NOW_MS);
    private final SettlingRecords settling = new SettlingRecords(Duration.ofNanos(SETTLE_NS));

    @Test
    void aTimeCountsWhenTheEndsThatWereAskedAfterItAreRead() {
        watermark.saw(500, NOW_MS, NOW_MS);
        watermark.reach(Map.of(ONE, 9L, TWO, 9L));
        watermark.aimAt(watermark.seenMs(), Map.of(ONE, 10L, TWO, 20L));
        watermark.saw(600, NOW_MS, NOW_MS);
        watermark.aimAt(watermark.seenMs(), Map.of(ONE, 30L, TWO, 30L));
        watermark.reach(Map.of(ONE, 30L, TWO, 19L));
        assertThat(watermark.timeMs()).isZero();
        watermark.reach(Map.of(ONE, 30L, TWO, 20L));
        assertThat(watermark.timeMs()).isEqualTo(500);
    }

    private long after(long eventMs, long writtenMs) {
        watermark.saw(eventMs, writtenMs, NOW_MS);
        watermark.aimAt(watermark.seenMs(), Map.of());
        watermark.reach(Map.of());
        return watermark.timeMs();
    }

    @Test
    void noTimeOfTheFutureCounts() {
        assertThat(after(NOW_MS + 5_000, NOW_MS + 5_000)).isZero();
        assertThat(after(NOW_MS - 5_000, NOW_MS - 9_000)).isZero();
        assertThat(watermark.problem(NOW_MS + 30_000)).contains("future");
        assertThat(after(NOW_MS + 5, NOW_MS + 5)).isEqualTo(NOW_MS);
    }

    @Test
    void silenceAsksForAHeartbeat() {
        assertThat(watermark.problem(NOW_MS + 29_000)).isNull();
        assertThat(watermark.problem(NOW_MS + 30_000)).contains("heartbeat.action.query");
    }

    private void arrive(long writtenMs, int bytes) {
        ConsumerRecord<byte[], byte[]> record = new ConsumerRecord<>(
                "t",
                0,
                0,
                writtenMs,
                TimestampType.CREATE_TIME,
                0,
                bytes,
                null,
                null,
                new RecordHeaders(),
                Optional.empty());
        settling.add(new ConsumerRecords<>(Map.of(ONE, List.of(record)), Map.of()), 0, NOW_MS);
    }

    @Test
    void aRecordWaitsFromItsArrivalWhateverItsTimeStampSays() {
        arrive(1, 10);
        arrive(Long.MAX_VALUE, SettlingRecords.BYTES_MAX / 2);
        assertThat(settling.take(SETTLE_NS - 1)).isNull();
        assertThat(settling.take(SETTLE_NS)).isNotNull();
        assertThat(settling.take(SETTLE_NS)).isNotNull();
    }

    @Test
    void aBacklogDoesNotWait() {
        arrive(NOW_MS - 250, SettlingRecords.BYTES_MAX);
        arrive(NOW_MS + 9_000, SettlingRecords.BYTES_MAX);
        assertThat(settling.take(0)).isNotNull();
        assertThat(settling.isFull()).isTrue();
        assertThat(settling.waitNs(0)).isEqualTo(SETTLE_NS);
    }
}
