package dev.torc.tier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.memory.Memory;
import dev.torc.tier.MemoryDrive.Fault;
import java.lang.foreign.Arena;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ValueLogTest {
    private static final int SEGMENT = 64 << 10;
    private static final int SEGMENTS = 16;

    /** What was appended, by its position. */
    private record Value(long hash, byte[] bytes) {}

    private final Random random = new Random(Long.getLong("torc.seed", 37));
    private final MemoryDrive drive = new MemoryDrive(SEGMENTS * SEGMENT, random);
    private final Arena arena = Arena.ofConfined();
    private final long scratch = arena.allocate(SEGMENT).address();
    private long nowMs = 1_800_000_000_000L;
    private final ValueLog log = new ValueLog(drive, SEGMENT, 8 << 10, () -> nowMs);
    private final ReadBuffer buffer = new ReadBuffer(log.valueMax());
    private final Map<Long, Value> appended = new HashMap<>();

    @AfterEach
    void close() {
        log.close();
        buffer.close();
        arena.close();
    }

    private long append(int length) {
        Value value = new Value(random.nextLong(), new byte[length]);
        random.nextBytes(value.bytes);
        Memory.copy(value.bytes, 0, scratch, length);
        long position = log.append(value.hash, scratch, length, false);
        if (position != ValueLog.NONE) {
            assertThat(appended.put(position, value)).isNull();
        }
        return position;
    }

    /** Reads a value, and checks that it is as it was written. Returns false if it is missing. */
    private boolean isThere(long position) {
        Value value = appended.get(position);
        long found = log.read(position, value.hash, value.bytes.length, buffer);
        if (found != 0) {
            assertThat(Memory.toArray(found, value.bytes.length)).isEqualTo(value.bytes);
        }
        return found != 0;
    }

    private void fill(int bytes) {
        int done = 0;
        while (done < bytes) {
            done += append(1000) == ValueLog.NONE ? 0 : 1024;
            while (log.work((position, hash, value, length) -> true)) {}
        }
    }

    @Test
    void findsValuesInMemoryAndOnTheDrive() {
        long first = append(5000);
        assertThat(isThere(first)).isTrue();
        fill(6 * SEGMENT);
        assertThat(isThere(first)).isTrue();
        assertThat(log.stats().writtenBytes()).isGreaterThan(5 * SEGMENT);
    }

    @Test
    void forgetsTheOldestSegmentsFirst() {
        long first = append(5000);
        fill(2 * SEGMENTS * SEGMENT);
        assertThat(log.isOver(first)).isTrue();
        assertThat(isThere(first)).isFalse();
        assertThat(log.stats().damaged()).isZero();
        assertThat(log.usedBytes()).isGreaterThan((SEGMENTS - 4L) * SEGMENT).isLessThanOrEqualTo(SEGMENTS * SEGMENT);
    }

    @Test
    void offersEachValueOnceBeforeItIsOverwritten() {
        List<Long> offered = new ArrayList<>();
        for (int i = 0; i < 3000; i++) {
            append(random.nextInt(2000));
            while (log.work((position, hash, value, length) -> {
                assertThat(appended.get(position).hash).isEqualTo(hash);
                assertThat(Memory.toArray(value, length)).isEqualTo(appended.get(position).bytes);
                return offered.add(position);
            })) {}
        }
        assertThat(offered).isSorted().doesNotHaveDuplicates();
        for (long position : appended.keySet()) {
            assertThat(isThere(position)).isEqualTo(!offered.contains(position));
        }
    }

    @Test
    void keepsPartOfASegmentThatIsGivenUp() {
        List<Long> kept = new ArrayList<>();
        for (int i = 0; i < 1200; i++) {
            append(1000);
            while (log.work((position, hash, value, length) -> {
                long again = log.keep(hash, value, length, false);
                if (again != ValueLog.NONE) {
                    appended.put(again, appended.get(position));
                    kept.add(again);
                }
                return true;
            })) {}
        }
        assertThat(kept).isNotEmpty();
        assertThat(isThere(kept.getLast())).isTrue();
        assertThat((double) log.stats().writtenBytes() / log.stats().storedBytes())
                .isLessThan(1.3);
    }

    @Test
    void offersTheValuesBehindALostWrite() {
        drive.fault = Fault.LOST;
        fill(8 << 10);
        drive.fault = Fault.NONE;
        long behind = append(1000);
        List<Long> offered = new ArrayList<>();
        while (!log.isOver(behind)) {
            append(1000);
            log.work((position, hash, value, length) -> offered.add(position));
        }
        assertThat(offered).startsWith(behind);
    }

    @Test
    void admitsNothingRatherThanWait() {
        int admitted = 0;
        while (append(1000) != ValueLog.NONE) {
            admitted++;
        }
        assertThat(admitted * 1024).isGreaterThan(3 * SEGMENT); // as much as is in memory
        assertThat(log.stats().refusedBusy()).isOne();
        while (log.work((position, hash, value, length) -> true)) {}
        assertThat(append(1000)).isNotEqualTo(ValueLog.NONE);
    }

    @Test
    void admitsNoValueThatIsTooLong() {
        assertThat(append(log.valueMax())).isNotEqualTo(ValueLog.NONE);
        assertThat(append(log.valueMax() + 1)).isEqualTo(ValueLog.NONE);
    }

    @Test
    void givesUpNoSegmentWhileItIsHeld() {
        long first = append(1000);
        log.hold();
        for (int i = 0; i < 3000; i++) {
            append(1000);
            while (log.work((position, hash, value, length) -> true)) {}
        }
        assertThat(isThere(first)).isTrue();
        log.release();
        fill(SEGMENTS * SEGMENT);
        assertThat(isThere(first)).isFalse();
    }

    @Test
    void staysWithinTheDailyWriteBudget() {
        log.dailyWriteBytes(10_240);
        for (int i = 0; i < 10; i++) {
            assertThat(append(1000)).isNotEqualTo(ValueLog.NONE);
        }
        nowMs += 23 * 3_600_000L;
        assertThat(append(1000)).isEqualTo(ValueLog.NONE);
        assertThat(log.stats().refusedBudget()).isOne();
        assertThat(log.append(1, scratch, 1000, true))
                .as("a value that cannot be dropped")
                .isNotEqualTo(ValueLog.NONE);
        nowMs += 2 * 3_600_000L;
        assertThat(append(1000)).isNotEqualTo(ValueLog.NONE);
    }

    @Test
    void acceptsNothingForAWhileAfterAFailedWrite() {
        drive.fault = Fault.REFUSED;
        long first = append(9000);
        assertThat(log.work((position, hash, value, length) -> true)).isTrue();
        assertThat(append(1000)).isEqualTo(ValueLog.NONE);
        assertThat(log.stats().errors()).isOne();
        assertThat(log.stats().firstError()).hasMessage("the drive is gone");
        assertThat(isThere(first)).isTrue(); // it is still in memory
        nowMs += ValueLog.PAUSE_MS;
        drive.fault = Fault.NONE;
        fill(6 * SEGMENT);
        assertThat(isThere(first)).isFalse();
    }

    @Test
    void refusesADriveThatIsTooSmall() {
        assertThatThrownBy(() -> new ValueLog(drive, 2 * SEGMENT, SEGMENT, () -> nowMs))
                .hasMessage("drive of 1048576 bytes (expected: at least 1572864)");
    }

    /** Whatever the drive does, a value is as it was written or missing. */
    @ParameterizedTest
    @EnumSource
    void neverReturnsOtherBytesThanWereWritten(Fault fault) {
        drive.one = 8;
        int missing = 0;
        for (int round = 0; round < 40; round++) {
            drive.fault = round % 4 == 1 ? fault : Fault.NONE;
            for (int i = 0; i < 100; i++) {
                append(random.nextInt(random.nextInt(10) == 0 ? log.valueMax() : 2000));
                if (random.nextInt(3) == 0) {
                    log.work((position, hash, value, length) -> {
                        assertThat(Memory.toArray(value, length)).isEqualTo(appended.get(position).bytes);
                        return true;
                    });
                }
            }
            nowMs += ValueLog.PAUSE_MS;
            for (long position : appended.keySet()) {
                boolean there = isThere(position);
                missing += !there && !log.isOver(position) ? 1 : 0;
            }
        }
        assertThat(missing > 0).isEqualTo(fault != Fault.NONE);
    }
}
