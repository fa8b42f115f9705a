package dev.torc.app.warmup;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class PacingTest {
    private static final long SECOND = 1_000_000_000;
    private static final double NO_LIMIT = Double.POSITIVE_INFINITY;

    private final FakeServer server = new FakeServer();

    private static final class FakeServer implements Pacing.World {
        long nowNs;
        long processorNs;
        double commands;
        long commandsASecond;
        long busyUntilNs = Long.MAX_VALUE;
        long loadingUntilNs;

        @Override
        public long nanoTime() {
            return nowNs;
        }

        @Override
        public void sleep(Duration time) {
            commands += nowNs < busyUntilNs ? (double) commandsASecond * time.toNanos() / SECOND : 0;
            nowNs += time.toNanos();
        }

        @Override
        public long commands() {
            return (long) commands;
        }

        @Override
        public boolean isLoading() {
            return nowNs < loadingUntilNs;
        }

        @Override
        public long processorNs() {
            return processorNs;
        }
    }

    /** Rehearses for so many milliseconds, on so many threads, and returns how long that took. */
    private long rehearse(Pacing pacing, int millis, int threads) throws InterruptedException {
        long startNs = server.nowNs;
        for (int i = 0; i < millis; i++) {
            assertThat(pacing.goesOn()).isTrue();
            server.sleep(Duration.ofMillis(1));
            server.processorNs += threads * 1_000_000L;
        }
        return server.nowNs - startNs;
    }

    @Test
    void monitoringDoesNotHoldItUp() throws InterruptedException {
        server.commandsASecond = 100;
        assertThat(rehearse(new Pacing(server, NO_LIMIT), 10_000, 2)).isEqualTo(10 * SECOND + Pacing.CALM.toNanos());
    }

    @Test
    void itStandsStillWhileClientsAreServed() throws InterruptedException {
        Pacing pacing = new Pacing(server, NO_LIMIT);
        rehearse(pacing, 1_000, 1);
        server.commandsASecond = 2_000;
        server.busyUntilNs = server.nowNs + 20 * SECOND;

        assertThat(rehearse(pacing, 200, 1)).isBetween(20 * SECOND, 21 * SECOND);
    }

    @Test
    void aMinuteOfClientsReplacesIt() throws InterruptedException {
        server.commandsASecond = 2_000;

        assertThat(new Pacing(server, NO_LIMIT).goesOn()).isFalse();
        assertThat(server.nowNs).isBetween(60 * SECOND, 61 * SECOND);
    }

    @Test
    void aLongLoadOfFilesOnlyDelaysIt() throws InterruptedException {
        server.loadingUntilNs = 300 * SECOND;

        assertThat(new Pacing(server, NO_LIMIT).goesOn()).isTrue();
        assertThat(server.nowNs).isBetween(300 * SECOND, 301 * SECOND);
    }

    @Test
    void itUsesHalfOfAContainersProcessorTime() throws InterruptedException {
        long tookNs = rehearse(new Pacing(server, 0.5), 10_000, 2);

        assertThat((double) server.processorNs / tookNs).isBetween(0.24, 0.26);
    }
}
