package dev.torc.client.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RegionHealthTest {
    private static final long SECOND = 1_000_000_000;
    private final RegionHealth health = new RegionHealth(5 * SECOND);

    private void answer(int second, long behindMs) {
        health.answered("region:eu\r\nregion_us:behind_ms=" + behindMs + ",unconfirmed_ms=0\r\n", second * SECOND);
    }

    @Test
    void aRegionIsLostOnlyIfNoServerAnswersForTheTimeout() {
        health.failed(0);
        answer(1, 0);
        health.failed(60 * SECOND); // the application stood still before this
        health.failed(64 * SECOND);
        assertThat(health.isLost()).isFalse();
        health.failed(65 * SECOND);
        assertThat(health.isLost()).isTrue();
    }

    @Test
    void aRegionIsBackWhenItHasAnsweredForAWhileAndCaughtUp() {
        answer(0, 10); // a new server has heard nothing, and counts from its start
        assertThat(health.isBack("us")).isFalse();
        answer(5, 5_010);
        assertThat(health.isBack("us")).isFalse();
        health.failed(6 * SECOND); // one server is still dead
        answer(7, 200);
        assertThat(health.isBack("us")).isTrue();
        assertThat(health.isBack("ap")).isFalse();
        assertThat(health.name()).isEqualTo("eu");
    }
}
