package dev.torc.journal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.memory.Memory;
import dev.torc.memory.PageHeap;
import dev.torc.store.Change;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class RingTest {
    private static final long SIZE = 32 << 20;
    private static final long SPAN = 16 << 10;

    @Test
    void appendersThatTakeTurnsSealTheirFramesThemselves() throws IOException {
        try (PageHeap pages = new PageHeap(1L << 30);
                Journal journal = Journal.inMemory(
                        JournalSettings.defaults(2, FsyncPolicy.EVERYSEC), 0, EpochTable.EMPTY, () -> {}, _ -> {});
                Changes changes = new Changes(4096)) {
            Ring ring = new Ring(pages, SIZE, 0);
            LargeFrames large = new LargeFrames(pages, 1 << 20, 0);
            Appender one = new Appender(journal, ring, large, 0);
            Appender other = new Appender(journal, ring, large, 0);
            Change change = changes.set(0, "key", "value", -1);

            assertThat(appendsSealed(ring, one, change)).as("alone").isFalse();
            assertThat(appendsSealed(ring, other, change)).isTrue();
            long last = ring.claimed();
            assertThat(appendsSealed(ring, one, change)).isTrue();

            Memory.putLong(ring.address(last) + Frame.HEADER, -1);
            assertThat(ring.publish()).isEqualTo(ring.claimed());
            assertThat(isSealed(ring, 0)).as("the publisher has sealed it").isTrue();
            assertThat(isSealed(ring, last))
                    .as("the publisher has left it as it was")
                    .isFalse();

            for (int i = 1; i < Appender.FRAMES_UNTIL_ALONE; i++) {
                assertThat(appendsSealed(ring, one, change)).isTrue();
            }
            assertThat(appendsSealed(ring, one, change)).as("alone again").isFalse();
        }
    }

    private static boolean appendsSealed(Ring ring, Appender appender, Change change) {
        long position = ring.claimed();
        appender.changed(change);
        return isSealed(ring, position);
    }

    private static boolean isSealed(Ring ring, long position) {
        return Frame.problem(ring.address(position), position, ring.newChecksum())
                .isEmpty();
    }

    @Test
    void steadyWritesHaveTheirMemoryPreparedInSmallSteps() {
        try (PageHeap pages = new PageHeap(1L << 30)) {
            Ring ring = new Ring(pages, SIZE, 0);
            long word = ring.addAppender();
            long prepared = ring.prepare();
            assertThat(prepared).isEqualTo(Ring.READY_AHEAD);
            for (long end = 0; end < SIZE - Ring.READY_AHEAD + 10 * SPAN; ) {
                end = ring.claim(word, end, SPAN) + SPAN;
                long step = ring.prepare();
                prepared += step;
                assertThat(step).isLessThanOrEqualTo(64 << 10);
                assertThat(prepared).isBetween(Math.min(SIZE, end + Ring.READY_AHEAD), SIZE);
            }
        }
    }
}
