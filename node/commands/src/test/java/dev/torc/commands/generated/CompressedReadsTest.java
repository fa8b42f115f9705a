package dev.torc.commands.generated;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import dev.torc.commands.FakeProcess;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.store.Compression;
import dev.torc.store.Keyspace;
import dev.torc.store.KeyspaceMemory;
import dev.torc.store.eviction.EvictionPolicy;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Reading compressed values takes no memory that eviction cannot win back, and replies as a server without compression
 * does.
 */
class CompressedReadsTest {
    /** Enough reads to make a value hot. */
    private static final int READS = 60;

    @AutoClose
    private final CommandFixture cache = new CommandFixture();

    @AutoClose
    private final CommandFixture plain = new CommandFixture();

    private final KeyspaceMemory memory = cache.keyspace().memory();
    private final Compression compression =
            cache.keyspace().compressionStarter().prepare();

    @BeforeEach
    void turnOn() {
        cache.server().process(new FakeProcess());
        plain.server().process(new FakeProcess());
        memory.evictionPolicy(EvictionPolicy.ALLKEYS_LRU, 5, 10, 1, cache.nowMs());
        compression.mode(Compression.Mode.YES);
    }

    private String runOnBoth(String... words) {
        String reply = cache.run(words);
        assertThat(reply).as(String.join(" ", words)).isEqualTo(plain.run(words));
        return reply;
    }

    private void storeStrings() {
        runOnBoth("set", "s1", "tea".repeat(300));
        runOnBoth("set", "s2", "coffee".repeat(120));
        runOnBoth("set", "s3", "milk".repeat(201));
        runOnBoth("rpush", "ids", "1", "2", "3", "1", "4");
        runOnBoth("pfadd", "visitors", "a", "b");
        runOnBoth("pfdebug", "todense", "visitors");
        compression.drain();
        assertThat(compression.stats().keys()).isEqualTo(4);
    }

    /** Leaves no room for any plain value, not even by eviction, and returns the memory in use. */
    private long fillUp() {
        memory.evictionPolicy(EvictionPolicy.NOEVICTION, 5, 10, 1, cache.nowMs());
        memory.maxmemory(memory.usedBytesNow() + 200);
        return memory.usedBytesNow();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"set %s %s", "hset %s field %s", "hsetex %s ex 999 fields 1 field %s", "json.set %s $ [\"%s\"]"})
    void noReadOnlyCommandTakesMemory(String write) {
        Stage.OWN_KEYS.forEach(key -> cache.run(
                String.format(Locale.ROOT, write, key, key.repeat(100)).split(" ")));
        compression.drain();
        assertThat(compression.stats().keys()).isEqualTo(Stage.OWN_KEYS.size());
        long used = fillUp();
        Random random = new Random(GeneratedCommandsTest.SEED);
        List<CommandSpec> reads = GeneratedCommandsTest.commandsOnKeys()
                .filter(CommandSpec::isReadonly)
                .toList();
        assertThat(reads).hasSizeGreaterThan(80);

        for (CommandSpec spec : reads) {
            Samples samples = new Samples(spec, random, Map.of("encoding", List.of("u8"), "path", List.of("$")));
            for (int i = 0; i < READS; i++) {
                Sample sample = samples.next();
                Client client = cache.newClient(); // the command may block
                cache.run(client, sample.texts().toArray(String[]::new));
                cache.disconnect(client);
                assertThat(memory.usedBytesNow()).as("after %s", sample).isEqualTo(used);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "get s1",
                "mget s1 s2 s1",
                "getrange s1 5 20",
                "dump s1",
                "bitcount s1",
                "bitfield_ro s1 get u8 3 get i9 7195",
                "bitfield s1 get u8 3",
                "lcs s1 s2",
                "lcs s1 s1 len",
                "pfcount visitors",
                "pfcount visitors visitors",
                "sort ids by s* alpha",
                "sort_ro ids by s* alpha desc get s* get #"
            })
    void aReadTakesNoMemoryAloneInATransactionOrInAScript(String command) {
        storeStrings();
        long used = fillUp();
        String[] words = command.split(" ");

        for (int i = 0; i < READS; i++) {
            assertThat(runOnBoth(words)).doesNotStartWith("-");
        }
        runOnBoth("multi");
        runOnBoth(words);
        runOnBoth("exec");
        assertThat(runOnBoth("eval", "return redis.call('" + String.join("','", words) + "')", "0"))
                .doesNotStartWith("-");

        assertThat(compression.stats().keys()).isEqualTo(4);
        assertThat(memory.usedBytesNow()).isEqualTo(used);
    }

    @ParameterizedTest
    @ValueSource(strings = {"and", "or", "xor", "diff", "diff1", "andor", "one"})
    void aViewSurvivesItsValueBecomingHotWithinTheCommand(String operation) {
        storeStrings();

        for (int i = 0; i < 4; i++) { // each is a sampled use, and the last makes the value hot
            runOnBoth(("bitop " + operation + " result s2" + " s1".repeat(READS) + " s3").split(" "));
        }

        runOnBoth("get", "result");
        assertThat(compression.stats().keys()).isEqualTo(4);
        runOnBoth("get", "s1");
        assertThat(compression.stats().keys())
                .as("the next command makes it plain")
                .isEqualTo(3);
    }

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

    @Test
    void readingSparseBitmapsEvictsNothing() {
        memory.maxmemory(4 << 20);
        List<String> days =
                IntStream.range(0, 365).mapToObj(day -> "day:" + day).toList();
        for (int i = 0; i < days.size(); i++) {
            cache.run("setbit", days.get(i), String.valueOf(999_999 - i), "1");
            compression.drain();
        }
        for (int i = 0; i < 3_000; i++) {
            cache.run("set", "record:" + i, "r".repeat(100));
        }

        days.forEach(day -> cache.run("bitfield_ro", day, "get", "u8", "0"));
        cache.run(Stream.concat(Stream.of("bitop", "or", "year"), days.stream()).toArray(String[]::new));

        assertThat(cache.run("bitcount", "year")).isEqualTo(":365\r\n");
        assertThat(memory.usedBytesNow()).isLessThan(memory.maxmemory());
        assertThat(cache.keyspace().size()).isEqualTo(365 + 3_000 + 1);
    }

    private void storeHashesAndDocument() {
        runOnBoth("hset", "h1", "n", "7", "data", "tea".repeat(300));
        runOnBoth("hset", "h2", "data", "tea".repeat(299) + "cup", "n", "3");
        runOnBoth("hset", "h3", "data", "milk".repeat(25_000), "n", "5");
        runOnBoth("json.set", "doc", "$", "{\"n\":1,\"a\":[1,2],\"text\":\"" + "tea".repeat(1_000) + "\"}");
        runOnBoth("set", "page", "page".repeat(260_000));
        runOnBoth("rpush", "ids", "1", "2", "3");
        compression.drain();
        assertThat(compression.stats().keys()).isEqualTo(5);
    }

    @Test
    void readingHashesAndDocumentsTakesNoMemory() {
        storeHashesAndDocument();
        long used = fillUp();
        for (String command : List.of(
                "hgetall h1",
                "hgetall h3",
                "hmget h3 n x",
                "hlen h2",
                "hscan h1 0 count 1",
                "httl h1 fields 1 n",
                "dump h1",
                "type h3",
                "object encoding h1",
                "object encoding h3",
                "sort_ro ids by h*->data alpha get h*->n",
                "sort_ro ids by h*->n",
                "json.get doc",
                "json.get doc $.a",
                "json.mget doc h1 doc $.n",
                "type doc",
                "dump doc",
                "getrange page -9 -1")) {
            assertThat(runOnBoth(command.split(" "))).doesNotStartWith("-");
        }

        assertThat(memory.usedBytesNow()).isEqualTo(used);
    }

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

    @Test
    void hotValuesLeaveHalfOfTheMemoryBesideStateToOthers() {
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

        for (int round = 0; round < 10; round++) {
            editHashes(100, "hget KEY n");
        }

        assertThat(compression.stats().keys()).isBetween(70L, 90L);
        assertThat(cache.keyspace().size()).isGreaterThan(keys / 2);
    }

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

    @Test
    void countingFieldsLeavesAHashCompressed() {
        storeHashesAndDocument();
        runOnBoth("hlen", "h3");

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
        Random random = new Random(GeneratedCommandsTest.SEED);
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

    private void fillWithHashes(int count) {
        memory.maxmemory(1 << 20);
        for (int i = 0; i < count; i++) {
            cache.run("hset", "h:" + i, "n", "1", "data", "milk".repeat(1_000));
            compression.drain();
        }
        settle();
        compression.tick();
    }

    /** Runs a command on each hash, and the compressor only when the command waits. Returns the last reply. */
    private String editHashes(int count, String command) {
        String reply = "";
        for (int i = 0; i < count; i++) {
            String[] words = command.replace("KEY", "h:" + i).split(" ");
            Client client = cache.newClient();
            reply = cache.run(client, words);
            cache.disconnect(client);
            if (reply.isEmpty()) {
                settle();
                reply = cache.run(words);
            }
        }
        return reply;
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

    private void settle() {
        Random random = new Random(1);
        for (int steps = 0; compression.work(random::nextLong); steps++) {
            assertThat(steps).isLessThan(100_000);
        }
    }
}
