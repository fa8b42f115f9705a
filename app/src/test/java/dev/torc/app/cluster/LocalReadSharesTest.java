package dev.torc.app.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.app.cluster.LocalReadShares.Replica;
import dev.torc.commands.feature.cluster.LocalReads.Outcome;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LocalReadSharesTest {
    @Test
    void theStatusShowsTheLocalShareAndEachReasonThatOccurred() {
        Map<Outcome, Long> counts = Map.of(Outcome.SERVED, 197L, Outcome.WAITED, 0L, Outcome.ORDERED, 3L);

        assertThat(new Replica("b:6380", "", counts).line())
                .isEqualTo("Local reads at b:6380: 98.5% served, 1.5% ordered, of 200 reads");
        assertThat(new Replica("c:6380", "it lags", Map.of()).line())
                .isEqualTo("Local reads at c:6380 (no read lease: it lags): none yet");
    }
}
