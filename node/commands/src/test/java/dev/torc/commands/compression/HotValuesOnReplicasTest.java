package dev.torc.commands.compression;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.store.Keyspace;
import org.junit.jupiter.api.Test;

/** A replica cannot evict, so its primary makes the room for the values that it reads in parts. */
class HotValuesOnReplicasTest extends CompressionFixture {
    @Test
    void aFullReplicaKeepsSomeValuesPlainThatAreReadInPartsAndLosesNoKeyWhenPromoted() {
        for (int i = 0; i < 20; i++) {
            cache.run("hset", "h:" + i, "n", "1", "data", "milk".repeat(2_500));
        }
        for (int i = 0; i < 2_000; i++) {
            cache.run("rpush", "filler:" + i, "x".repeat(1_000));
        }
        compression.drain();
        long limit = memory.usedBytesNow();
        memory.maxmemory(limit);
        cache.keyspace().hold(Keyspace.Hold.REPLICA, true);
        long reads = compression.stats().reads();

        for (int i = 0; i < READS; i++) {
            assertThat(cache.run("hget", "h:0", "n")).isEqualTo("$1\r\n1\r\n");
        }
        assertThat(compression.stats().reads() - reads).isEqualTo(2);

        for (int round = 0; round < 3; round++) {
            editHashes(20, "hget KEY n");
        }
        assertThat(memory.usedBytesNow()).isLessThan(limit + limit / 50);

        cache.keyspace().hold(Keyspace.Hold.REPLICA, false);
        settle();
        assertThat(memory.usedBytesNow()).isLessThanOrEqualTo(limit + limit / 400);
        assertThat(cache.keyspace().size()).isEqualTo(2_020);
    }
}
