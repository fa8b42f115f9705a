package dev.torc.commands.compression;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.memory.Heap;
import dev.torc.store.ClassUsage;
import dev.torc.store.KeyClass;
import dev.torc.store.eviction.EvictionPolicy;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which values stay plain, and what is evicted for them. */
class HotValuesTest extends CompressionFixture {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aValueThatIsReadWholeDisplacesOthersOnlyInACacheThatEvictsAnyway(boolean hasEvicted) {
        memory.maxmemory(1 << 20);
        for (int i = 0; i < (hasEvicted ? 12_000 : 5_000); i++) {
            cache.run("set", "record:" + i, "r".repeat(100));
        }
        storeStrings();
        memory.maxmemory(memory.usedBytesNow() + 200);

        for (int i = 0; i < READS; i++) {
            runOnBoth("get", "s1");
        }

        assertThat(compression.stats().keys()).isEqualTo(hasEvicted ? 3 : 4);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "getbit page 77",
                "getrange page 5 9",
                "bitfield_ro page get u8 0",
                "append page x",
                "setbit page 7 1",
                "bitcount page",
                "set page x ifeq other",
                "hget h3 n",
                "hmget h3 n x",
                "json.get doc $.n $.a",
                "json.get doc noescape $.n",
                "json.mget doc doc $.n",
                "hincrby h3 n 1",
                "hset h1 n N",
                "hset h3 fieldN x",
                "hlen h3",
                "hexists h3 n",
                "httl h3 fields 1 n",
                "json.get doc $.n",
                "json.numincrby doc $.n 1"
            })
    void aValueThatIsChangedOrReadInPartsStaysPlainInAFullCacheUntilItIsIdle(String command) {
        storeHashesAndDocument();
        runOnBoth("set", "page", "page".repeat(25_000)); // eviction would empty the partition of a far larger one
        for (int i = 0; i < 12_000; i++) {
            cache.run("rpush", "list:" + i, "l".repeat(700));
        }
        settle();
        memory.maxmemory(memory.usedBytesNow() + 200);
        cache.advance(60_000);
        runOnBoth("touch", "page", "doc", "h1", "h2", "h3");

        for (int i = 0; i < 3; i++) {
            runOnBoth(command.replace("N", String.valueOf(i)).split(" "));
            settle();
        }
        long reads = compression.stats().reads();
        runOnBoth(command.replace("N", "9").split(" "));
        while (memory.evictSome(100, cache.nowMs(), new Random(1)::nextLong)) {
            settle();
        }
        assertThat(compression.stats().keys()).isEqualTo(4);
        assertThat(compression.stats().reads()).isEqualTo(reads);
        assertThat(memory.isShortOf(0)).isFalse();

        for (int second = 0; second < 40; second++) {
            compression.tick();
        }
        settle();
        assertThat(compression.stats().keys()).isEqualTo(5);
        cache.keyspace().check();
    }

    @ParameterizedTest
    @ValueSource(strings = {"hget KEY n", "hset KEY other 1", "hincrby KEY n 1", "hlen KEY"})
    void onePassOverAllValuesLeavesThemCompressed(String command) {
        fillWithHashes(500);

        editHashes(500, command);
        settle();

        assertThat(compression.stats().keys()).isEqualTo(500);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "set text new ifeq OLD",
                "set text new ifne other",
                "set text new ifeq OLD get",
                "json.mget doc doc $.n",
                "hsetex h1 fxx fields 1 n 8"
            })
    void aCommandIsOneUseHoweverOftenItReachesAValue(String command) {
        storeHashesAndDocument();
        String old = "old".repeat(300);
        runOnBoth("set", "text", old);
        settle();
        String[] words = command.replace("new", old).replace("OLD", old).split(" ");

        assertThat(runOnBoth(words)).doesNotStartWith("-").doesNotStartWith("$-1");
        settle();
        assertThat(compression.stats().keys()).isEqualTo(6);

        runOnBoth(words);
        settle();
        assertThat(compression.stats().keys()).as("after the second use").isLessThan(6);
    }

    @Test
    void eachCommandOfAScriptIsAUse() {
        storeHashesAndDocument();

        runOnBoth("eval", "redis.call('hget', 'h1', 'n') return redis.call('hget', 'h1', 'n')", "0");

        assertThat(compression.stats().keys()).isEqualTo(4);
    }

    @Test
    void hotValuesMayTakeAllFreeMemory() {
        memory.evictionPolicy(EvictionPolicy.VOLATILE_CACHE, 5, 10, 1, cache.nowMs());
        for (int i = 0; i < 100; i++) {
            cache.run("hset", "h:" + i, "n", "1", "data", "milk".repeat(10_000));
        }
        memory.maxmemory(memory.usedBytesNow() * 100 / 93);
        settle();
        assertThat(compression.stats().keys()).isEqualTo(100);

        for (int round = 0; round < 3; round++) {
            editHashes(100, "hget KEY n");
        }

        assertThat(compression.stats().keys()).isZero();
    }

    @Test
    void aScanWithSeveralCommandsPerKeyLeavesHalfOfTheMemoryBesideStateToOthers() {
        memory.evictionPolicy(EvictionPolicy.VOLATILE_CACHE, 5, 10, 1, cache.nowMs());
        memory.maxmemory(4 << 20);
        for (int i = 0; i < 100; i++) {
            cache.run("hset", "h:" + i, "n", "1", "data", "milk".repeat(10_000));
            compression.drain();
        }
        cache.run("rpush", "state", "s".repeat(2 << 20));
        for (int i = 0; i < 20_000; i++) {
            cache.run("set", "record:" + i, "r".repeat(100));
        }
        long keys = cache.keyspace().size();

        for (int round = 0; round < 7; round++) {
            editHashes(100, "hget KEY n");
        }

        assertThat(compression.stats().keys()).isBetween(70L, 90L);
        assertThat(cache.keyspace().size()).isGreaterThan(keys / 2);
    }

    /** Fills 4 MB with 1 MB of state, cold cache entries, and hashes of 40 KB that compress to almost nothing. */
    private void fillBesideState(int hashes, boolean areEvictable) {
        memory.evictionPolicy(EvictionPolicy.VOLATILE_CACHE, 5, 10, 1, cache.nowMs());
        memory.maxmemory(4 << 20);
        cache.run("rpush", "state", "s".repeat(1 << 20));
        for (int i = 0; i < hashes; i++) {
            cache.run("hset", "h:" + i, "n", "1", "data", "milk".repeat(10_000));
            if (areEvictable) {
                cache.run("expire", "h:" + i, "100000");
            }
            compression.drain();
        }
        for (int i = 0; i < 25_000; i++) {
            cache.run("set", "record:" + i, "r".repeat(100), "ex", "100000");
        }
        settle();
        assertThat(memory.isShortOf(100_000)).isTrue();
    }

    /** Runs a command on all hashes four times per second, and returns the bytes that reads have decompressed. */
    private long decompressedBytes(int seconds, int hashes, String command) {
        long reads = compression.stats().reads();
        for (int second = 0; second < seconds; second++) {
            for (int pass = 0; pass < 4; pass++) {
                editHashes(hashes, command);
            }
            compression.tick();
            settle();
        }
        return (compression.stats().reads() - reads) * 40_000;
    }

    @ParameterizedTest
    @CsvSource({
        "hget KEY n, 60, false", "hincrby KEY n 1, 60, false",
        "hget KEY n, 60, true", "hget KEY n, 200, true"
    })
    void repeatedCommandsDecompressNothingHoweverMuchOfTheCacheTheirValuesTake(
            String command, int hashes, boolean areEvictable) {
        fillBesideState(hashes, areEvictable);
        decompressedBytes(3, hashes, command);

        assertThat(decompressedBytes(35, hashes, command)).isZero();

        assertThat(compression.stats().keys()).isZero();
        assertThat(memory.usedBytesNow()).isLessThan(memory.maxmemory() * 101 / 100);
        assertThat(cache.run("exists", "state")).isEqualTo(":1\r\n");
    }

    @Test
    void colderEntriesAreEvictedForLongHotValuesAlthoughTheyAreShorter() {
        memory.evictionPolicy(EvictionPolicy.VOLATILE_CACHE, 5, 10, 1, cache.nowMs());
        for (int i = 0; i < 12; i++) {
            cache.run("set", "h:" + i, "bits".repeat(20_000));
        }
        for (int i = 0; i < 40_000; i++) {
            cache.run("set", "record:" + i, "r".repeat(100));
        }
        settle();
        memory.maxmemory(memory.usedBytesNow() + 200_000);

        decompressedBytes(2, 12, "getbit KEY 1");

        assertThat(compression.stats().keys()).isZero();
        assertThat(IntStream.range(0, 12))
                .allMatch(i -> cache.run("exists", "h:" + i).equals(":1\r\n"));
    }

    @ParameterizedTest
    @CsvSource({"500, 40, true", "500, 125, true", "30, 5000, true", "500, 20, false", "2, 50000, false"})
    void aLongHashBecomesATreeAgainAndKeepsItsOrder(int fields, int words, boolean isTree) {
        for (int i = 0; i < fields; i++) {
            runOnBoth("hset", "h", "field:" + i, "milk".repeat(words + i % 7));
        }
        compression.recallHotValues();
        settle();
        assertThat(compression.stats().keys()).isOne();

        for (int i = 0; i <= fields; i++) {
            runOnBoth("hget", "h", "field:" + i);
        }

        assertThat(compression.stats().keys()).isZero();
        assertThat(memory.usedBytes(Heap.RECORDS) < 4L * words * fields).isEqualTo(isTree);
        runOnBoth("hgetall", "h");
        cache.keyspace().check();
        for (int i = 0; i < fields; i++) {
            runOnBoth("hset", "h", "field:" + 3 * i, "tea".repeat(i));
            runOnBoth("hdel", "h", "field:" + 2 * i);
        }
        for (int i = 0; i < 3 * fields; i++) {
            runOnBoth("hget", "h", "field:" + i);
        }
        cache.keyspace().check();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void hotStateEvictsNoLocksWithinTheirShare(boolean areLocksFirst) {
        fillBesideState(200, false);
        Runnable lock = () -> {
            for (int i = 0; i < 8_000; i++) {
                editHashes(1, "set lock:" + i + " token-of-the-worker-" + i + " nx ex 3600");
                if (i % 100 == 0) {
                    settle();
                }
            }
        };
        if (areLocksFirst) {
            lock.run();
        }

        decompressedBytes(5, 200, "hget KEY n");
        assertThat(memory.isExhausted(cache.nowMs())).isFalse();
        if (!areLocksFirst) {
            lock.run();
        }

        ClassUsage usage = new ClassUsage(cache.keyspace());
        assertThat(usage.bytes(KeyClass.SHORT_LIVED)).isGreaterThan(memory.maxmemory() / 12);
        assertThat(usage.keys(KeyClass.SHORT_LIVED)).isEqualTo(8_000);
    }

    @Test
    void hotStateThatDoesNotFitInPlainFormCausesNoOom() {
        fillBesideState(200, false);

        decompressedBytes(3, 200, "hget KEY n");

        assertThat(editHashes(200, "hincrby KEY n 1")).isEqualTo(":2\r\n");
        settle();
        assertThat(editHashes(1, "rpush state " + "s".repeat(1 << 20))).isEqualTo(":2\r\n");
        settle();
        assertThat(memory.isShortOf(0)).isFalse();
    }
}
