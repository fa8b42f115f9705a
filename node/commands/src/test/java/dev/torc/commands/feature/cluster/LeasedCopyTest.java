package dev.torc.commands.feature.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

class LeasedCopyTest {
    private static final long MS = 1_000_000;

    private final LeasedCopy copy = new LeasedCopy(100, 0, 10 * MS);

    @Test
    void aWaitThatBeginsDuringAParallelApplyEndsWithItsCommit() {
        copy.commit(100);
        copy.allChange(Long.MAX_VALUE);
        BooleanSupplier isCommitted = copy.commitOfAll();
        copy.allChange(200);
        assertThat(isCommitted.getAsBoolean()).isFalse();

        copy.keyChanges(1, 300);
        copy.commit(200);
        assertThat(isCommitted.getAsBoolean()).isTrue();
    }

    @Test
    void expiryAllowsForAPrimaryWhoseClockIsAnHourAheadAndTenPercentFaster() {
        copy.primaryTime(3_600_000, 20 * MS);

        assertThat(copy.primaryWallMs(1_020 * MS)).isBetween(3_601_100L, 3_601_200L);
    }

    @Test
    void aLeaseCountsOnlyOnItsLinkInItsTopologyAndByBothClocks() {
        copy.hold(9 * MS, 7, 900 * MS, 900);
        assertThat(copy.isLeased(7, 20 * MS, 20)).isFalse();

        copy.hold(11 * MS, 7, 900 * MS, 900);
        assertThat(copy.isLeased(7, 20 * MS, 20)).isTrue();
        assertThat(copy.isLeased(8, 20 * MS, 20)).isFalse();
        assertThat(copy.isLeased(7, 900 * MS, 20)).isFalse();
        assertThat(copy.isLeased(7, 20 * MS, 900)).isFalse();
    }
}
