package dev.torc.acceptance.differential;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.RespReply;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Times in two servers' replies may differ only by as much as their commands were apart. */
class LagTest {
    private long nowMs = 1_000_000;
    private final Lag lag = new Lag(() -> nowMs);
    private final ReplyRules rules = new ReplyRules(Differences.none(), lag::ms);

    @BeforeEach
    void begin() {
        lag.beginRun();
    }

    private void steps(int count, long eachMs) {
        for (int i = 0; i < count; i++) {
            lag.beginStep();
            nowMs += eachMs;
        }
    }

    private boolean agree(String command, long expected, long actual) {
        return rules.agree(List.of(command, "k"), Step.Match.EXACT, integer(expected), integer(actual));
    }

    private static RespReply integer(long value) {
        return RespReply.line(':', Long.toString(value));
    }

    @Test
    void aLongRunOfQuickStepsAllowsOnlyMilliseconds() {
        steps(10_000, 1);

        assertThat(agree("pexpiretime", 50_000, 50_006)).isTrue();
        assertThat(agree("pexpiretime", 50_000, 50_007)).isFalse();
        assertThat(agree("pttl", 50_000, 50_012)).isTrue();
        assertThat(agree("pttl", 50_000, 50_013)).isFalse();
        assertThat(agree("ttl", 50, 51)).as("rounded to different sides").isTrue();
        assertThat(agree("ttl", 50, 52)).isFalse();
    }

    @Test
    void aStalledStepCountsUntilItsRunEnds() {
        steps(1, 3_000);
        steps(10, 0);
        assertThat(agree("pexpiretime", 50_000, 53_000)).isTrue();

        lag.beginRun();
        assertThat(agree("pexpiretime", 50_000, 50_005)).isFalse();
    }

    @Test
    void aScriptsSleepAllowsNothing() {
        steps(1, 1_100);
        lag.skip(1_100);
        steps(2, 0);

        assertThat(agree("pexpiretime", 50_000, 50_005)).isFalse();
    }
}
