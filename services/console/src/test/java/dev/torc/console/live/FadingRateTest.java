package dev.torc.console.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Test;

class FadingRateTest {
    @Test
    void aKeyThatMakesAllTheLoadHasAllOfItFromTheFirstLook() {
        FadingRate operations = FadingRate.UNKNOWN.after(2, 0);
        double uses = 0;
        for (int second = 1; second <= 30; second++) {
            uses += (10_000 - uses) / 16; // as a server counts
            if (second % 2 == 0) {
                operations = operations.after(2, 10_000);
                assertThat(operations.partOf(Math.round(uses))).isCloseTo(1, within(0.01));
            }
        }
    }

    @Test
    void aLoadThatWasThereBeforeTheConsoleCountsInFull() {
        assertThat(FadingRate.UNKNOWN.partOf(1_000)).isZero();
        assertThat(FadingRate.UNKNOWN.after(2, 10_000).partOf(1_000)).isEqualTo(0.1);
    }
}
