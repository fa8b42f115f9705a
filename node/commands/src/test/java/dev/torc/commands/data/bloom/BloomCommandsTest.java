package dev.torc.commands.data.bloom;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import dev.torc.commands.FakeConnection;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.feature.events.KeyWatch;
import dev.torc.store.Change;
import dev.torc.store.ChangeReplay;
import dev.torc.store.KeyGuard;
import dev.torc.store.eviction.EvictionPolicy;
import dev.torc.store.hashing.Key;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BloomCommandsTest {
    private static final String OUT_OF_MEMORY = "-OOM command not allowed when used memory > 'maxmemory'.";

    private final CommandFixture commands = new CommandFixture();

    @AfterEach
    void close() {
        commands.close();
    }

    /** Returns the reply with blanks between its lines. */
    private String run(String line) {
        return commands.run(line.split(" ", -1)).replace("\r\n", " ").strip();
    }

    private String runWithItems(String line, int from, int to) {
        return run(line + " "
                + String.join(
                        " ", IntStream.range(from, to).mapToObj(i -> "id:" + i).toList()));
    }

    private long info(String key, String field) {
        return Long.parseLong(run("bf.info " + key + " " + field).substring("*1 :".length()));
    }

    @Test
    void aMissingKeyGetsAFilterWithRedissDefaults() {
        assertThat(run("bf.exists k a")).isEqualTo(":0");
        assertThat(run("bf.card k")).isEqualTo(":0");

        assertThat(run("bf.add k a")).isEqualTo(":1");
        assertThat(run("bf.madd k a b b c")).isEqualTo("*4 :0 :1 :0 :1");

        assertThat(run("bf.mexists k a x c")).isEqualTo("*3 :1 :0 :1");
        assertThat(run("bf.card k")).isEqualTo(":3");
        assertThat(run("type k")).isEqualTo("+MBbloom--");
        assertThat(run("bf.info k"))
                .isEqualTo("*10 +Capacity :100 +Size :174 +Number of filters :1 +Number of items inserted :3"
                        + " +Expansion rate :2");
        assertThat(run("bf.info k ITEMS")).isEqualTo("*1 :3");
    }

    @Test
    void resp3HasBooleansAndMaps() {
        run("hello 3");

        assertThat(run("bf.insert k nonscaling capacity 7 items a a")).isEqualTo("*2 #t #f");
        assertThat(run("bf.add k b")).isEqualTo("#t");
        assertThat(run("bf.exists k x")).isEqualTo("#f");
        assertThat(run("bf.mexists k b x")).isEqualTo("*2 #t #f");
        assertThat(run("bf.info k")).startsWith("%5 +Capacity :7 ").endsWith(" +Expansion rate _");
        assertThat(run("bf.info k filters")).isEqualTo("%1 +Number of filters :1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            bf.reserve k x 10                          | ERR bad error rate
            bf.reserve k nan 10                        | ERR bad error rate
            bf.reserve k 0 10                          | ERR error rate must be in the range (0.000000, 1.000000)
            bf.reserve k 1 10                          | ERR error rate must be in the range (0.000000, 1.000000)
            bf.reserve k 0.1 1.5                       | ERR bad capacity
            bf.reserve k 0.1 0                         | ERR capacity must be in the range [1, 1073741824]
            bf.reserve k 0.1 1073741825                | ERR capacity must be in the range [1, 1073741824]
            bf.reserve k 0.1 9 expansion               | ERR no expansion
            bf.reserve k 0.1 9 expansion x             | ERR bad expansion
            bf.reserve k 0.1 9 expansion -1            | ERR expansion must be in the range [0, 32768]
            bf.reserve k 0.1 9 expansion 32769         | ERR expansion must be in the range [0, 32768]
            bf.reserve k 0.1 9 expansion 2 nonscaling  | Nonscaling filters cannot expand
            bf.reserve k 0.1 9 expansion 2 a b         | ERR wrong number of arguments for 'bf.reserve' command
            bf.reserve k 0.001 1000000000              | ERR could not create filter: it would have more than 500 MB
            bf.reserve filter 0.1 9                    | ERR item exists
            bf.insert k error 1 items a                | Bad error rate
            bf.insert k capacity 0 items a             | Bad capacity
            bf.insert k expansion -1 items a           | Bad expansion
            bf.insert k other items a                  | Unknown argument received
            bf.insert k nocreate items                 | ERR wrong number of arguments for 'bf.insert' command
            bf.insert k capacity 9                     | ERR wrong number of arguments for 'bf.insert' command
            bf.insert k nocreate error                 | ERR wrong number of arguments for 'bf.insert' command
            bf.insert k nocreate items a               | ERR not found
            bf.info k                                  | ERR not found
            bf.info filter other                       | Invalid information value
            bf.info filter size items                  | ERR wrong number of arguments for 'bf.info' command
            bf.scandump filter 0                       | ERR Torc's Bloom filters differ from Redis's
            bf.loadchunk k 1 x                         | ERR Torc's Bloom filters differ from Redis's
            bf.reserve string 0.1 9                    | WRONGTYPE
            bf.add string a                            | WRONGTYPE
            bf.madd string a                           | WRONGTYPE
            bf.card string                             | WRONGTYPE
            bf.info string                             | WRONGTYPE
            get filter                                 | WRONGTYPE
            setbit filter 300 1                        | WRONGTYPE
            """)
    void aRefusedCommandCreatesNothing(String command, String error) {
        commands.keyspace().memory().maxmemory(1 << 30);
        run("bf.add filter a");
        run("set string a");

        assertThat(run(command)).startsWith("-" + error);
        assertThat(run("dbsize")).isEqualTo(":2");
    }

    @Test
    void aKeyOfAnotherTypeHasNoItem() {
        run("set k a");

        assertThat(run("bf.exists k a")).isEqualTo(":0");
        assertThat(run("bf.mexists k a b")).isEqualTo("*2 :0 :0");
    }

    @Test
    void aFilterGrowsByItsExpansionAndKeepsItsTimeToLive() {
        run("bf.reserve k 0.000001 10 expansion 3");
        run("expire k 100");
        runWithItems("bf.madd k", 0, 10);
        assertThat(info("k", "filters")).isEqualTo(1);

        assertThat(runWithItems("bf.madd k", 10, 41)).isEqualTo("*31" + " :1".repeat(31));

        assertThat(info("k", "filters")).isEqualTo(3);
        assertThat(info("k", "capacity")).isEqualTo(10 + 30 + 90);
        assertThat(runWithItems("bf.mexists k", 0, 41)).isEqualTo("*41" + " :1".repeat(41));
        assertThat(run("ttl k")).isEqualTo(":100");
    }

    @ParameterizedTest
    @CsvSource({"nonscaling", "expansion 0"})
    void aFullFilterThatMustNotGrowEndsTheCommand(String option) {
        run("bf.reserve k 0.000001 2 " + option);

        assertThat(run("bf.madd k a b c a")).isEqualTo("*3 :1 :1 -ERR non scaling filter is full");
        assertThat(run("bf.add k c")).isEqualTo("-ERR non scaling filter is full");
        assertThat(run("bf.add k a")).isEqualTo(":0");
        assertThat(run("bf.info k expansion")).isEqualTo("*1 $-1");
    }

    @Test
    void growthEndsAtTheLimitsOfLayersAndBytes() {
        run("bf.reserve flat 0.000001 1 expansion 1");
        run("bf.reserve steep 1e-18 2000 expansion 32768");

        assertThat(runWithItems("bf.madd flat", 0, 300))
                .startsWith("*257" + " :1".repeat(256) + " -ERR problem inserting into filter: it cannot grow");
        assertThat(runWithItems("bf.madd steep", 0, 2001))
                .startsWith("*2001" + " :1".repeat(2000) + " -ERR problem inserting into filter: it cannot grow");
    }

    @Test
    void theJournalGetsTheChangedBytesAndNoZeros() {
        List<Integer> lengths = new ArrayList<>();
        commands.keyspace().sink(change -> lengths.add(change.valueLength()));

        run("bf.reserve large 0.01 1000000");
        assertThat(info("large", "size")).isGreaterThan(1_000_000);
        assertThat(lengths).as("header and first layer").containsExactly(21, 28);

        lengths.clear();
        run("bf.madd large a a");
        assertThat(lengths).as("the length, eight bytes and the count").containsExactly(4 + 8 * 6 + 9);

        run("bf.insert small capacity 1 expansion 32768 items a");
        lengths.clear();
        run("bf.add small b");
        assertThat(info("small", "size")).isGreaterThan(50_000);
        assertThat(lengths).as("a layer and an item").containsExactly(28, 4 + 9 * 6 + 9);
    }

    @Test
    void aReplicaGetsTheSameBytesInGroups() {
        try (CommandFixture replica = new CommandFixture()) {
            List<Change.Effect> ungrouped = new ArrayList<>();
            commands.keyspace().sink(change -> {
                if (!commands.isGrouping()) {
                    ungrouped.add(change.effect());
                }
                KeyGuard guard = KeyGuard.replace(null);
                ChangeReplay.apply(replica.keyspace(), change, new Key(), 0);
                KeyGuard.replace(guard);
            });

            runWithItems("bf.madd k", 0, 1000);
            run("bf.add other a");

            assertThat(replica.run("dump", "k")).isEqualTo(commands.run("dump", "k"));
            assertThat(replica.run("bf.exists", "other", "a")).isEqualTo(":1\r\n");
            assertThat(ungrouped).isEmpty();
        }
    }

    @Test
    void aRestoredFilterHasItsItemsAndGrowsOn() {
        runWithItems("bf.madd k", 0, 150);
        String dump = commands.run("dump", "k");

        commands.run("restore", "copy", "0", dump.substring(dump.indexOf('\n') + 1, dump.length() - 2));
        runWithItems("bf.madd copy", 150, 400);

        assertThat(runWithItems("bf.mexists copy", 0, 400)).doesNotContain(":0");
        assertThat(info("copy", "filters")).isEqualTo(3);
    }

    /** The expected bytes were computed from docs/format/bloom.md by a separate program. */
    @Test
    void hashAndLayoutStayAsTheyAreDocumented() {
        run("config set rdbcompression no");
        run("bf.reserve k 0.001 2");
        Stream.of("", "abc", "0123456789".repeat(50)).forEach(item -> commands.run("bf.add", "k", item));

        assertThat(HexFormat.of().formatHex(commands.run("dump", "k").getBytes(StandardCharsets.ISO_8859_1)))
                .contains("fca9f1d24d62503f020000000200000003000000" + "02000000010000000b040c145010200a210302a0"
                        + "04000000010000000d10011020100410080440800204");
    }

    @Test
    void aFilterIsNotCreatedOrGrownBeyondMaxmemory() {
        commands.keyspace().memory().maxmemory(4 << 20);
        assertThat(run("bf.reserve first 0.01 2000000")).isEqualTo("+OK");
        run("bf.reserve small 0.01 50 expansion 30000");
        runWithItems("bf.madd small", 0, 50);
        assertThat(info("small", "items")).isEqualTo(50);

        assertThat(run("bf.reserve second 0.01 2000000")).isEqualTo(OUT_OF_MEMORY);
        assertThat(run("bf.insert second capacity 2000000 items a")).isEqualTo(OUT_OF_MEMORY);
        assertThat(run("bf.add small new")).isEqualTo(OUT_OF_MEMORY);
        assertThat(run("bf.add small id:7")).as("an item that needs no room").isEqualTo(":0");

        run("del first");
        assertThat(run("bf.add small new")).isEqualTo(":1");
    }

    @Test
    void nothingIsEvictedForAFilterThatCanNeverFit() {
        commands.keyspace().memory().maxmemory(4 << 20);
        commands.keyspace().memory().evictionPolicy(EvictionPolicy.ALLKEYS_LRU, 5, 10, 1, commands.nowMs());
        run("set other v");

        assertThat(run("bf.reserve k 0.01 10000000")).isEqualTo(OUT_OF_MEMORY);
        assertThat(run("keys *")).isEqualTo("*1 $5 other");
    }

    @Test
    void onlyChangesArePublished() {
        run("config set notify-keyspace-events Kg");
        KeyWatch.of(commands.server())
                .publishEvents(
                        commands.server().settings().server.keyspaceEvents.value());
        Client listener = commands.newClient();
        commands.run(listener, "subscribe", "__keyspace@0__:k");

        Stream.of("bf.reserve k 0.01 9", "bf.add k a", "bf.add k a", "bf.madd k a b c", "bf.insert k items d")
                .forEach(this::run);

        assertThat(((FakeConnection) listener.connection()).pushed().lines().filter(line -> line.startsWith("bloom")))
                .containsExactly("bloom.reserve", "bloom.add", "bloom.add", "bloom.add");
    }

    @Test
    void theCommandsHaveACategoryOfTheirOwn() {
        run("acl setuser ann on nopass ~* +@bloom -@write");
        Client ann = commands.newClient();
        commands.run(ann, "auth", "ann", "x");

        assertThat(commands.run(ann, "bf.exists", "k", "a")).isEqualTo(":0\r\n");
        assertThat(commands.run(ann, "bf.add", "k", "a")).startsWith("-NOPERM");
        assertThat(commands.run(ann, "get", "k")).startsWith("-NOPERM");
    }
}
