package dev.torc.journal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.memory.PageHeap;
import org.junit.jupiter.api.Test;

class RingTest {
    private static final long SIZE = 32 << 20;
    private static final long SPAN = 16 << 10;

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
