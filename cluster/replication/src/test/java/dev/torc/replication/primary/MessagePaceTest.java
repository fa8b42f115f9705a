package dev.torc.replication.primary;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MessagePaceTest {
    private static final long HOUR_NS = 3_600_000_000_000L;
    private final MessagePace pace = new MessagePace(0);

    @Test
    void aQuietTimeAllowsOneBurst() {
        for (int i = 0; i < MessagePace.BURST; i++) {
            assertThat(pace.pauseAfterMessageNs(HOUR_NS)).isZero();
        }
        assertThat(pace.pauseAfterMessageNs(HOUR_NS)).isEqualTo(MessagePace.INTERVAL_NS);
    }

    @Test
    void messagesThatCouldNotWaitMakeNoPauseLonger() {
        for (int i = 0; i < 100; i++) {
            assertThat(pace.pauseAfterMessageNs(i)).isEqualTo(MessagePace.INTERVAL_NS);
        }
    }
}
