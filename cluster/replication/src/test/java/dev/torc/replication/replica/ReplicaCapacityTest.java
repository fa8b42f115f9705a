package dev.torc.replication.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.settings.MemorySettings;
import dev.torc.settings.Settings;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ReplicaCapacityTest {
    private static ReplicaCapacity of(long bytes) {
        MemorySettings settings = new Settings(".").memory;
        settings.limitByDefault(bytes);
        return new ReplicaCapacity(settings, bytes);
    }

    @Test
    void loadedDataBeyondTheCapacityMayShrinkButNotGrow() {
        ReplicaCapacity capacity = of(1_000);

        assertThat(capacity.isExceededBy(1_500)).isFalse();
        assertThat(capacity.isExceededBy(1_300)).isFalse();
        assertThat(capacity.isExceededBy(1_330)).isFalse();
        assertThat(capacity.isExceededBy(1_360)).isTrue();
    }

    @Test
    void fullSyncsBackOffIfTheDataFitsOnlyOnThePrimary() {
        ReplicaCapacity capacity = of(1_000);
        capacity.stop(0);
        int fullSyncs = 0;

        for (long ns = 0; ns < TimeUnit.HOURS.toNanos(1); ns += TimeUnit.SECONDS.toNanos(2)) {
            if (capacity.tryToResume(900, ns)) {
                fullSyncs++;
                capacity.stop(ns);
            }
        }

        assertThat(fullSyncs).isEqualTo(6);
    }
}
