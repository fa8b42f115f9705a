package dev.torc.commands.compression;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.store.Compression;
import dev.torc.store.eviction.EvictionPolicy;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Edits of compressed values give the same results as those of plain ones, and take little memory. */
class CompressedEditsTest extends CompressionFixture {
    @Test
    void aWriteOfTheWrongTypeLeavesTheValueCompressed() {
        storeHashesAndDocument();
        for (String command : List.of(
                "lpush page x",
                "hset page f v",
                "append h1 x",
                "incr doc",
                "pfadd h3 x",
                "json.del h1 $.n",
                "bf.add doc x",
                "smove page h1 x")) {
            assertThat(runOnBoth(command.split(" "))).startsWith("-");
        }

        assertThat(compression.stats().keys()).isEqualTo(5);
    }

    @Test
    void updatingAFieldInAFullCacheNeedsNoRecompression() {
        storeHashesAndDocument();
        runOnBoth("hset", "h1", "seen", "1700000000000");
        settle();
        long used = fillUp();

        for (int i = 0; i < READS; i++) {
            runOnBoth("hincrby", "h1", "seen", "997");
            runOnBoth("hset", "h1", "n", String.valueOf(i % 10));
            runOnBoth("hsetnx", "h1", "n", "none");
            runOnBoth("hgetall", "h1");
            assertThat(compression.stats().keys()).isEqualTo(5);
        }

        assertThat(memory.usedBytesNow()).isEqualTo(used + 16);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void randomEditsOfACompressedHashMatchThoseOfAPlainOne(boolean hasFieldTtls) {
        compression.mode(Compression.Mode.FORCED);
        Random random = new Random(Long.getLong("torc.seed", 1));
        for (int i = 0; i < 3_000; i++) {
            int number = random.nextInt(6);
            String field = "f".repeat(number);
            String value = String.valueOf(random.nextInt(10)).repeat(number * number * number);
            switch (random.nextInt(40)) {
                case 0, 1, 2 -> runOnBoth("hdel", "h", field, "f", "ff");
                case 3 -> runOnBoth("hset", "h", "f", "1", field, value + "longer");
                case 4 -> runOnBoth("hgetdel", "h", "fields", "1", field);
                case 5 -> runOnBoth("expire", "h", "100");
                case 6 -> runOnBoth("copy", "h", "copy", "replace");
                case 7 -> runOnBoth("rename", "copy", "h");
                case 8 -> runOnBoth("hincrby", "h", field, "1");
                default -> runOnBoth("hset", "h", field, value);
            }
            if (hasFieldTtls) {
                String ttlMs = String.valueOf(random.nextInt(20));
                switch (random.nextInt(6)) {
                    case 0 -> runOnBoth("hpexpire", "h", ttlMs, "fields", "2", field, "f");
                    case 1 -> runOnBoth("hsetex", "h", "px", ttlMs, "fields", "1", field, value);
                    case 2 -> runOnBoth("hgetex", "h", "px", ttlMs, "fields", "1", "fffff");
                    case 3 -> runOnBoth("hpersist", "h", "fields", "1", "ff");
                    default -> runOnBoth("hpttl", "h", "fields", "3", "f", "ff", "fffff");
                }
                cache.advance(2);
                plain.advance(2);
                runOnBoth("dump", "h");
            }
            runOnBoth("hgetall", "h");
            runOnBoth("object", "encoding", "h");
        }
        runOnBoth("del", "h", "copy");

        assertThat(compression.stats().storedBytes()).isZero();
        cache.keyspace().check();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void editsThatDecompressFarBeyondTheLimitEvictNothing(boolean isScript) {
        memory.maxmemory(4 << 20);
        for (int i = 0; i < 90; i++) {
            cache.run("setbit", "day:" + i, "8000000", "1");
            compression.drain();
        }
        settle();
        if (isScript) {
            assertThat(cache.run("eval", "for i = 0, 89 do redis.call('setbit', 'day:' .. i, 7, 1) end return 1", "0"))
                    .isEqualTo(":1\r\n");
        } else {
            cache.run("multi");
            IntStream.range(0, 90).forEach(i -> cache.run("setbit", "day:" + i, "7", "1"));
            cache.run("exec");
        }
        long peak = memory.usedBytesNow();

        for (int i = 0; i < 90; i++) {
            assertThat(cache.run("getbit", "day:" + i, "7")).isEqualTo(":1\r\n");
        }
        assertThat(peak).isLessThan(70L << 20);
        settle();
        assertThat(memory.isShortOf(0)).isFalse();
    }

    @Test
    void aTransactionCannotLeaveUnlimitedHashesPlain() {
        memory.evictionPolicy(EvictionPolicy.NOEVICTION, 5, 10, 1, cache.nowMs());
        memory.maxmemory(8 << 20);
        for (int i = 0; i < 150; i++) {
            cache.run("hset", "h:" + i, "n", "1", "data", "milk".repeat(250_000));
            compression.drain();
        }
        cache.run("multi");
        IntStream.range(0, 150).forEach(i -> cache.run("hexpire", "h:" + i, "99", "fields", "1", "n"));

        assertThat(cache.run("exec")).isEqualTo("*150\r\n" + "*1\r\n:1\r\n".repeat(150));
        assertThat(memory.usedBytesNow()).isLessThan(75L << 20);
    }

    @ParameterizedTest
    @ValueSource(strings = {"hexpire h1 99 fields 1 n", "hset h3 x y", "json.del doc $.n", "setbit page 7 0"})
    void editsRespectTheLimitAfterCompressionIsTurnedOff(String command) {
        storeHashesAndDocument();
        compression.mode(Compression.Mode.NO);
        int nodeTableBytes = command.contains("h3") ? 4_096 : 0; // allocated with a partition's first tree
        memory.maxmemory(memory.usedBytesNow() + nodeTableBytes + 800);

        assertThat(runOnBoth(command.split(" "))).doesNotStartWith("-");
        assertThat(compression.stats().keys()).isEqualTo(5);
        assertThat(memory.isShortOf(0)).isFalse();
        runOnBoth("dump", command.split(" ")[1]);
    }

    @Test
    void deletingFieldsOverTheLimitNeedsNoMemoryAfterCompressionIsTurnedOff() {
        memory.evictionPolicy(EvictionPolicy.NOEVICTION, 5, 10, 1, cache.nowMs());
        fillWithHashes(500);
        compression.mode(Compression.Mode.NO);
        memory.maxmemory(memory.usedBytesNow() / 2);

        assertThat(editHashes(500, "hdel KEY n")).isEqualTo(":1\r\n");
        assertThat(compression.stats().keys()).isEqualTo(500);
        editHashes(500, "hdel KEY data");
        assertThat(cache.keyspace().size()).isZero();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"json.del doc $.none", "json.set doc $.n 2 nx", "json.mset doc $.no.ne 1", "json.toggle doc $.n"
            })
    void aWriteThatChangesNothingLeavesADocumentCompressed(String command) {
        storeHashesAndDocument();
        compression.mode(Compression.Mode.NO);

        assertThat(runOnBoth(command.split(" "))).doesNotStartWith("-");
        assertThat(compression.stats().keys()).isEqualTo(5);
    }

    @ParameterizedTest
    @ValueSource(strings = {"hdel KEY none", "hgetex KEY fields 1 n", "hexpire KEY 9 xx fields 1 n"})
    void writesThatChangeNothingEvictNothingAfterCompressionIsTurnedOff(String command) {
        memory.maxmemory(1 << 20);
        for (int i = 0; i < 60; i++) {
            String text = "milk".repeat(i % 2 == 0 ? 5_000 : 20_000);
            cache.run("hset", "h:" + i, "n", "1", "data", text);
            compression.drain();
        }
        compression.mode(Compression.Mode.NO);

        editHashes(60, command);

        assertThat(cache.keyspace().size()).isEqualTo(60);
    }
}
