package dev.torc.server.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LoopClockTest {
    private long elapsedMs;
    private long wallOffsetMs = 1_700_000_000_000L;
    private final LoopClock clock = new LoopClock(this::wallMs, this::monotonicNs);

    private long wallMs() {
        return wallOffsetMs + elapsedMs;
    }

    private long monotonicNs() {
        return TimeUnit.MILLISECONDS.toNanos(elapsedMs);
    }

    /** A clock that runs ahead lets keys expire early. */
    @Test
    void turnsAfterAStallDoNotRunAhead() {
        long stalledTurnNs = monotonicNs();
        elapsedMs += 40;
        assertThat(clock.nowMs(stalledTurnNs)).isEqualTo(wallMs());

        for (int turn = 0; turn < 100; turn++) {
            elapsedMs++;
            assertThat(clock.nowMs(monotonicNs())).isEqualTo(wallMs());
        }
    }

    @Test
    void jumpOfTheWallClockShowsAfter50Ms() {
        long beginMs = clock.nowMs(monotonicNs());
        wallOffsetMs += 60_000;

        elapsedMs += 49;
        assertThat(clock.nowMs(monotonicNs())).isEqualTo(beginMs + 49);
        elapsedMs++;
        assertThat(clock.nowMs(monotonicNs())).isEqualTo(wallMs());
    }
}
