package dev.torc.commands.feature.region;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.feature.region.state.Stamp;
import org.junit.jupiter.api.Test;

class RegionClockTest {
    private static final long NOW_MS = 1_700_000_000_000L;
    private static final long HOUR_MS = 3_600_000;

    private final RegionClock clock = new RegionClock();

    @Test
    void stampsGrowWithinAMillisecondAndWhenTheClockGoesBackALittle() {
        long last = 0;
        for (int i = 0; i < 10_000; i++) {
            long next = clock.next(NOW_MS - i % 50, 7, Stamp.NONE);
            assertThat(next).isGreaterThan(last);
            assertThat(Stamp.region(next)).isEqualTo(7);
            last = next;
        }
        assertThat(Stamp.ms(last)).isBetween(NOW_MS, NOW_MS + 3);
    }

    @Test
    void aStampIsHigherThanWhatTheKeyHas() {
        long other = Stamp.of(NOW_MS + 500, 200);
        long next = clock.next(NOW_MS, 1, other);
        assertThat(next).isGreaterThan(other);
        assertThat(Stamp.region(next)).isEqualTo(1);
        assertThat(Stamp.ms(clock.next(NOW_MS, 1, Stamp.NONE)))
                .as("of another key")
                .isEqualTo(NOW_MS);
    }

    @Test
    void aClockThatWasAnHourAheadIsForgotten() {
        long ahead = clock.next(NOW_MS + HOUR_MS, 1, Stamp.NONE);
        assertThat(RegionClock.isTooFarAhead(ahead, NOW_MS)).isTrue();
        assertThat(RegionClock.isTooFarAhead(clock.next(NOW_MS, 1, Stamp.NONE), NOW_MS))
                .isFalse();
    }
}
