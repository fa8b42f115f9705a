package dev.torc.follow.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class SlotConfirmationsTest {
    private final SlotConfirmations confirmations = new SlotConfirmations(Duration.ofNanos(10));

    @Test
    void aPositionIsConfirmedWhenItIsOldEnough() {
        assertThat(confirmations.stored(100, 0)).isZero();
        assertThat(confirmations.stored(200, 9)).isZero();
        assertThat(confirmations.stored(300, 10)).isEqualTo(100);
        assertThat(confirmations.stored(300, 25)).isEqualTo(300);
    }

    @Test
    void positionsThatAShardHasLostAreNotConfirmed() {
        confirmations.stored(100, 0);
        confirmations.stored(200, 1);
        assertThat(confirmations.stored(150, 20)).isEqualTo(100);
        assertThat(confirmations.stored(250, 21)).isZero();
    }
}
