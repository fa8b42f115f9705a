package dev.torc.retry;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class IdlePaceTest {
    private final IdlePace pace = new IdlePace();

    private List<Long> pauses(int count, long state) {
        return Stream.generate(() -> pace.nextPauseMs(state)).limit(count).toList();
    }

    @Test
    void itSlowsDownAfterASecondWithoutChange() {
        assertThat(pauses(10, 7)).containsOnly(100L);
        assertThat(pauses(3, 7)).containsOnly(1_000L);
    }

    @Test
    void aChangeOrAnEventRestoresTheQuickPace() {
        assertThat(pauses(11, 7)).endsWith(1_000L);
        assertThat(pauses(11, 8)).startsWith(100L).endsWith(100L, 1_000L);
        pace.reset();
        assertThat(pauses(10, 8)).containsOnly(100L);
    }
}
