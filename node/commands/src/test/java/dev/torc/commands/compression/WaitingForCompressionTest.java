package dev.torc.commands.compression;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.call.client.Client;
import dev.torc.store.eviction.EvictionPolicy;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which commands wait for compression instead of evicting or failing. */
class WaitingForCompressionTest extends CompressionFixture {
    @Test
    void aWriteWaitsForTheRoomThatReadsHaveTakenInsteadOfFailing() {
        storeHashesAndDocument();
        memory.evictionPolicy(EvictionPolicy.NOEVICTION, 5, 10, 1, cache.nowMs());
        memory.maxmemory(5 << 19);
        runOnBoth("getbit", "page", "7");
        runOnBoth("getbit", "page", "7");
        String value = "v".repeat(1_600_000);

        assertThat(cache.run(cache.newClient(), "set", "new", value)).isEmpty();
        settle();
        assertThat(cache.run("set", "new", value)).contains("OK");
    }

    @Test
    void aWriteWaitsForTheRoomThatHotValuesHaveTaken() {
        memory.evictionPolicy(EvictionPolicy.NOEVICTION, 5, 10, 1, cache.nowMs());
        fillWithHashes(500);
        memory.maxmemory(0);
        cache.run("rpush", "filler", "f".repeat(1 << 20));
        memory.maxmemory(memory.usedBytesNow() + 80_000);
        for (int i = 0; i < 15 * READS; i++) {
            cache.run("hgetall", "h:" + i % 15);
        }
        settle();
        assertThat(memory.isShortOf(40_000)).isTrue();

        assertThat(editHashes(1, "set new " + "v".repeat(40_000))).contains("OK");
        assertThat(cache.keyspace().size()).isEqualTo(502);
    }

    @Test
    void editsInAnEvictingCacheWaitForCompression() {
        fillWithHashes(3_000);
        memory.maxmemory(memory.usedBytesNow() - 1_000);
        cache.run("set", "one", "more");
        compression.tick();
        assertThat(cache.keyspace().size()).isBetween(2_900L, 3_000L);

        editHashes(300, "hdel KEY n");

        assertThat(cache.keyspace().size()).isGreaterThan(2_800);
    }

    /** Leaves more state than fits even after compression, most of which still awaits it. */
    private void exceedTheLimitWithState(EvictionPolicy policy) {
        memory.evictionPolicy(policy, 5, 10, 1, cache.nowMs());
        cache.run("rpush", "queue", "q".repeat(2 << 20));
        for (int i = 0; i < 100; i++) {
            cache.run("hset", "h:" + i, "data", "milk".repeat(1_000));
        }
        memory.maxmemory(1 << 20);
    }

    @ParameterizedTest
    @CsvSource({"NOEVICTION, false", "VOLATILE_CACHE, false", "VOLATILE_CACHE, true", "VOLATILE_LRU, false"})
    void aScriptWaitsForCompressionAndThenGetsOom(EvictionPolicy policy, boolean isInTransaction) {
        Client client = cache.newClient();
        String[] script = {"eval", "return redis.call('set', 'done', 1)", "0"};
        if (isInTransaction) {
            cache.run(client, "multi");
            cache.run(client, script);
        }
        exceedTheLimitWithState(policy);

        assertThat(isInTransaction ? cache.run(client, "exec") : cache.run(client, script))
                .isEmpty();
        settle();
        assertThat(cache.run(script)).startsWith("-OOM");
    }

    @Test
    void aScriptRunsDuringABacklogOnlyAsLongAsItCanEvict() {
        for (int i = 0; i < 3; i++) {
            cache.run("set", "entry:" + i, "value", "ex", "100000");
        }
        exceedTheLimitWithState(EvictionPolicy.VOLATILE_CACHE);
        assertThat(cache.run("eval_ro", "return redis.call('dbsize')", "0")).isEqualTo(":104\r\n");

        assertThat(Stream.generate(() -> cache.run(cache.newClient(), "eval", "return redis.call('incr', 'n')", "0"))
                        .limit(4))
                .containsExactly(":1\r\n", ":2\r\n", ":3\r\n", "");
    }

    private void inflateBeyondTheLimit() {
        memory.maxmemory(2 << 20);
        for (int i = 0; i < 30; i++) {
            cache.run("hset", "h:" + i, "data", "milk".repeat(30_000), "n", "0");
            compression.drain();
        }
        settle();
        assertThat(compression.stats().keys()).isEqualTo(30);
        cache.run("multi");
        for (int i = 0; i < 30; i++) {
            cache.run("hset", "h:" + i, "n", "1");
        }
        cache.run("exec");
        assertThat(memory.isShortOf(0)).isTrue();
    }

    @Test
    void aTransactionOfSmallEditsEvictsNothing() {
        inflateBeyondTheLimit();
        Random random = new Random(1);
        do {
            cache.run("exists", "h:0");
            memory.evictSome(100, cache.nowMs(), random::nextLong);
        } while (compression.work(random::nextLong));

        assertThat(cache.keyspace().size()).isEqualTo(30);
        assertThat(memory.isShortOf(0)).isFalse();
    }

    @Test
    void deletingKeysDoesNotWaitForCompressionButDeletingFieldsDoes() {
        inflateBeyondTheLimit();

        assertThat(cache.run(cache.newClient(), "hdel", "h:1", "n")).doesNotContain(":1");
        assertThat(cache.run("del", "h:0")).isEqualTo(":1\r\n");
        assertThat(cache.run("flushall")).contains("OK");
    }
}
