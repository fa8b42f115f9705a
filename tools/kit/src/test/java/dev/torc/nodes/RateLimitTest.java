package dev.torc.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class RateLimitTest {
    private static final long MS = 1_000_000;

    @Test
    void aQuietTimeSavesUpATenthOfASecond() {
        RateLimit limit = new RateLimit(1_000);
        assertThat(limit.charge(100, 0)).isZero();
        assertThat(limit.charge(500, 0)).isEqualTo(500 * MS);
        assertThat(limit.charge(500, 200 * MS)).isEqualTo(800 * MS);
        assertThat(limit.charge(300, 60_000 * MS)).isEqualTo(200 * MS);
        limit.set(0);
        assertThat(limit.charge(1_000_000, 60_000 * MS)).isZero();
    }

    @Test
    void aWaitEndsWhenTheLimitIsLifted() throws IOException {
        AtomicInteger looks = new AtomicInteger();
        new RateLimit(1).take(1_000_000, () -> looks.incrementAndGet() == 2);
        assertThat(looks).hasValue(2);
    }
}
