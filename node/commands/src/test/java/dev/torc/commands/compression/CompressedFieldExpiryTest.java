package dev.torc.commands.compression;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.store.Compression;
import dev.torc.store.Keyspace;
import dev.torc.store.eviction.EvictionPolicy;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Field TTLs in compressed hashes. */
class CompressedFieldExpiryTest extends CompressionFixture {
    @Test
    void hashesWithManyFieldsStayPlainButThoseWithFieldTtlsDoNot() {
        storeHashesAndDocument();
        runOnBoth("hpexpire", "h1", "100", "fields", "1", "n");
        for (int i = 0; i < 1_000; i++) {
            cache.run("hset", "h2", "field:" + i, "value");
        }
        fillUp();
        settle();
        cache.advance(101);

        assertThat(compression.stats().keys()).isEqualTo(4);
        assertThat(cache.run("hlen", "h1")).isEqualTo(":1\r\n");
    }

    @ParameterizedTest
    @CsvSource({
        "hexpire KEY 9 fields 1 n, ALLKEYS_LRU, YES, true",
        "hexpire KEY 9 fields 1 n, NOEVICTION, YES, false",
        "hgetex KEY ex 9 fields 1 n, ALLKEYS_LRU, NO, true",
        "hsetex KEY ex 9 fields 1 n 2, ALLKEYS_LRU, NO, false"
    })
    void fieldTtlsAndTheirExpiryCostNoKey(
            String command, EvictionPolicy policy, Compression.Mode later, boolean isLazy) {
        memory.evictionPolicy(policy, 5, 10, 1, cache.nowMs());
        fillWithHashes(500);

        assertThat(editHashes(500, command)).doesNotStartWith("-");
        settle();
        compression.mode(later);
        cache.advance(9_001);
        for (int i = 0; i < 500; i++) {
            if (isLazy) {
                assertThat(cache.run("hlen", "h:" + i)).isEqualTo(":1\r\n");
            } else {
                cache.keyspace().expireSome(i % cache.keyspace().partitions(), cache.nowMs(), 1_000);
            }
            assertThat(memory.isShortOf(0)).isFalse();
        }

        assertThat(cache.run("info", "stats")).contains("expired_subkeys:500\r", "evicted_keys:0\r");
        cache.keyspace().check();
    }

    @Test
    void oneSliceOfActiveExpiryRecompressesOnlyOneLongHash() {
        for (int i = 0; i < 3; i++) {
            cache.run("hset", "{h}" + i, "n", "1", "data", "milk".repeat(100_000));
            cache.run("hexpire", "{h}" + i, "9", "fields", "1", "n");
        }
        compression.drain();
        fillUp();
        cache.advance(9_001);

        for (int slice = 1; slice <= 3; slice++) {
            IntStream.range(0, cache.keyspace().partitions())
                    .forEach(partition -> cache.keyspace().expireSome(partition, cache.nowMs(), 1_000));
            assertThat(cache.run("info", "stats")).contains("expired_subkeys:" + slice + "\r");
            assertThat(compression.stats().keys()).isEqualTo(3);
        }
    }

    @Test
    void aReplicaHidesTheExpiredFieldsOfACompressedHash() {
        storeHashesAndDocument();
        cache.run("hexpire", "h1", "9", "fields", "1", "n");
        cache.run("hexpire", "h3", "9", "fields", "2", "n", "data");
        compression.drain();
        fillUp();
        cache.keyspace().hold(Keyspace.Hold.REPLICA, true);
        cache.advance(9_001);

        assertThat(cache.run("hkeys", "h1")).isEqualTo("*1\r\n$4\r\ndata\r\n");
        assertThat(cache.run("exists", "h3")).isEqualTo(":0\r\n");
        assertThat(compression.stats().keys()).isEqualTo(5);
    }
}
