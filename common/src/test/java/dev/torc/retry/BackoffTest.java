package dev.torc.retry;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class BackoffTest {
    @Test
    void doublesUpToItsLimitAndStartsOverAfterAReset() {
        Backoff delay = new Backoff(50, 300);

        assertThat(delay.current()).isEqualTo(50);
        assertThat(LongStream.generate(delay::increase).limit(4)).containsExactly(100L, 200L, 300L, 300L);
        assertThat(delay.reset()).isEqualTo(50);
        assertThat(delay.increase()).isEqualTo(100);
    }
}
