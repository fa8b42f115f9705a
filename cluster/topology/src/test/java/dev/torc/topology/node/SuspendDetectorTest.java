package dev.torc.topology.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.topology.Clocks;
import org.junit.jupiter.api.Test;

class SuspendDetectorTest {
    private static final class TestClocks implements Clocks {
        private long awakeMillis;
        private long sleptMillis;

        /** How long the thread is stopped before it reads the wall clock next. */
        private long stopMillis;

        @Override
        public long nanos() {
            return awakeMillis * 1_000_000;
        }

        @Override
        public long wallMillis() {
            awakeMillis += stopMillis;
            stopMillis = 0;
            return 1_700_000_000_000L + awakeMillis + sleptMillis;
        }
    }

    private final TestClocks clocks = new TestClocks();
    private final SuspendDetector notice = new SuspendDetector(clocks);

    @Test
    void aMachineThatSleptIsNoticedOnce() {
        clocks.awakeMillis += 100;
        assertThat(notice.hasSlept()).isFalse();
        clocks.sleptMillis += 60;
        assertThat(notice.hasSlept()).isTrue();
        clocks.awakeMillis += 100;
        assertThat(notice.hasSlept()).isFalse();
    }

    @Test
    void aStoppedThreadIsNotASleepingMachine() {
        clocks.stopMillis = 3_000;
        assertThat(notice.hasSlept()).isFalse();
        assertThat(notice.hasSlept()).isFalse();
        clocks.stopMillis = 3_000;
        clocks.sleptMillis += 60;
        assertThat(notice.hasSlept()).isTrue();
    }
}
