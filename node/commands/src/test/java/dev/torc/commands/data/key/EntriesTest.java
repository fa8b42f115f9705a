package dev.torc.commands.data.key;

import static dev.torc.commands.data.key.EntryServer.OK;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.torc.commands.CommandFixture;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.data.set.SetCommands;
import dev.torc.peers.Large;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** ENTRY GET and ENTRY APPLY carry a key from one server to another. */
class EntriesTest {
    private static final String LONG = "x".repeat(100);

    private final EntryServer source = new EntryServer();
    private final EntryServer target = new EntryServer();

    @AfterEach
    void close() {
        source.close();
        target.close();
    }

    private void copy(String key) {
        for (String effect : source.get(key)) {
            assertThat(target.apply(key, effect)).isEqualTo(OK);
        }
    }

    private void assertSame(String... lines) {
        for (String line : lines) {
            assertThat(target.run(line)).as(line).doesNotStartWith("-").isEqualTo(source.run(line));
        }
    }

    @Large
    @ParameterizedTest
    @CsvSource({
        "append k #~, get k",
        "rpush k # #~, lrange k 0 -1",
        "sadd k # #~, sort k alpha",
        "zadd k # #~, zrange k 0 -1 withscores",
        "hset k # ~, hmget k 1 3 4000",
        "hsetex k ex 9# fields 1 # ~, hpttl k fields 3 1 3 4000",
        "xadd k #-1 f ~, xrange k - +"
    })
    void aValueArrivesInOnePieceOrInMany(String adding, String reading) {
        for (int count : new int[] {3, 4000}) {
            source.run("del k");
            source.times(count, adding.replace("~", LONG));
            source.run("expire k 100");
            source.run("tag k t");
            assertThat(source.get("k").size() > 1).isEqualTo(count > 3);
            copy("k");
            assertSame(reading, "pttl k", "torc tags k t", "object encoding k");
            assertThat(target.apply("whole", String.join("", source.get("k")))).isEqualTo(OK);
            assertThat(target.run(reading.replace(" k", " whole"))).isEqualTo(source.run(reading));
        }
    }

    @Large
    @Test
    void aStreamWithGroupsCanBeSavedAfterEachPiece() {
        source.times(3000, "xadd k #-1 f v");
        source.run("xgroup create k g 0");
        source.times(600, "xreadgroup group g consumer#" + LONG + " count 5 streams k >");
        List<String> effects = source.get("k");
        assertThat(effects).hasSizeGreaterThan(10);
        for (String effect : effects) {
            assertThat(target.apply("k", effect)).isEqualTo(OK);
            target.assertSound("k");
        }
        assertSame("xinfo stream k full count 0");
    }

    @Test
    void theJournalsEffectsOfAStreamFit() {
        for (String line : EntriesFuzzTest.STREAM_LIFE) {
            assertThat(target.apply("k", source.effectsOf(line))).as(line).isEqualTo(OK);
            assertSame("xinfo stream k full count 0");
        }
    }

    @Test
    void manyEditsOfAStreamInOneCommandCostLinearWork() {
        assertThat(bytesAllocatedFor(3_000)).isLessThan(25 * bytesAllocatedFor(300));
        assertSame("xinfo stream k full count 0");
    }

    /** Adds consumers and removes half of them in one command. A check allocates for each consumer that it visits. */
    private long bytesAllocatedFor(int consumers) {
        StringBuilder effects = new StringBuilder(source.effectsOf("del k"));
        effects.append(source.effectsOf("xgroup create k g 0 mkstream"));
        assertThat(target.apply("k", effects.toString())).isEqualTo(OK);
        effects.setLength(0);
        for (int i = 0; i < consumers; i++) {
            effects.append(source.effectsOf("xgroup createconsumer k g c" + i));
            effects.append(i % 2 == 0 ? source.effectsOf("xgroup delconsumer k g c" + i) : "");
        }
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        assertThat(target.apply("k", effects.toString())).isEqualTo(OK);
        return threads.getCurrentThreadAllocatedBytes() - before;
    }

    @ParameterizedTest
    @CsvSource({
        "set k v, expire k 100, persist k",
        "set k v, tag k a#, tag k b#",
        "set k v, setrange k #000 x, append k x",
        "hset k a 1, hsetex other ex 100 fields 1 a #, hset k a x#"
    })
    void fewEffectsOfACommandMayCopyTheWholeValue(String first, String one, String other) {
        source.run(first);
        copy("k");
        List<String> effects = new ArrayList<>();
        for (int i = 1; i <= 9; i++) {
            effects.add(source.effectsOf(one.replace("#", "" + i)));
            effects.add(source.effectsOf(other.replace("#", "" + i)));
        }
        assertThat(target.apply("k", String.join("", effects)))
                .startsWith("-ERR bad effects, more than 16 effects that may copy");
        assertThat(target.apply("k", String.join("", effects.subList(0, 8)))).isEqualTo(OK);
    }

    @Test
    void aLongKeyIsNotRepeatedForManyShortEffects() {
        StringBuilder effects = new StringBuilder();
        for (int i = 0; i < 100; i++) {
            effects.append(source.effectsOf("rpush k a"));
        }
        assertThat(target.apply("k".repeat(10_000), effects.toString())).startsWith("-ERR bad effects, more than 16");
        assertThat(target.apply(LONG, effects.toString())).isEqualTo(OK);
    }

    @Test
    void allPiecesOfALongStringFitIntoOneCommand() {
        source.run("setrange k 5000000 end");
        assertThat(source.get("k")).hasSizeGreaterThan(17);
        assertThat(target.apply("k", String.join("", source.get("k")))).isEqualTo(OK);
        assertSame("getrange k 4999990 -1");
    }

    @Test
    void fieldsMayExpireBetweenTwoPieces() {
        source.times(4000, "hsetex k px 1# fields 1 # " + LONG);
        source.run("tag k t");
        List<String> effects = source.get("k");
        source.commands.advance(13_000);
        target.commands.advance(13_000);
        effects.forEach(effect -> assertThat(target.apply("k", effect)).isEqualTo(OK));
        assertSame("hlen k", "torc tags k t");
        target.commands.advance(10_000);
        effects.forEach(effect -> assertThat(target.apply("k", effect)).isEqualTo(OK));
        assertThat(target.run("exists k")).isEqualTo(":0\r\n");
    }

    @Test
    void tagsCountFromTheArrival() {
        source.run("set k v tags 1 t");
        target.commands.advance(5000);
        target.run("invalidate tag t");
        copy("k");
        assertThat(target.run("exists k")).isEqualTo(":1\r\n");
        target.run("invalidate tag t");
        assertThat(target.run("exists k")).isEqualTo(":0\r\n");
    }

    @Test
    void laterValuesGetOtherUniqueNumbers() {
        source.commands.advance(5000);
        source.commands.run("memcached", "k", "set k 7 0 1", "v");
        String before = source.commands.run("memcached", "k", "gets k");
        copy("k");
        assertThat(target.commands.run("memcached", "k", "gets k"))
                .contains("VALUE k 7 1 ")
                .isEqualTo(before);
        target.commands.advance(5000);
        target.commands.run("memcached", "k", "set k 7 0 1", "v");
        assertThat(target.commands.run("memcached", "k", "gets k")).isNotEqualTo(before);
    }

    @Test
    void anEffectThatExpectsAnotherValueIsRefused() {
        source.run("rpush k a b");
        String push = source.effectsOf("rpush k c");
        assertThat(target.apply("k", push)).isEqualTo("-MISFIT no key (expected: a value of size 2)\r\n");
        assertThat(target.apply("k", source.effectsOf("expire k 9"))).startsWith("-MISFIT no key");
        target.run("rpush k a");
        assertThat(target.apply("k", push)).isEqualTo("-MISFIT size 1 (expected: a value of size 2)\r\n");
        assertThat(target.run("llen k")).isEqualTo(":1\r\n");
        target.run("set k ab");
        assertThat(target.apply("k", push)).isEqualTo("-MISFIT a string (expected: a list)\r\n");
    }

    @Test
    void aKeyThatIsChangedInHalfIsDeleted() {
        source.run("sadd k a b");
        target.run("sadd k a c");
        assertThat(target.apply("k", source.effectsOf("srem k a b"))).startsWith("-MISFIT no entry to remove");
        assertThat(target.run("exists k")).isEqualTo(":0\r\n");
    }

    @Test
    void theCommandNamesKeyAndDatabase() {
        String set = source.effectsOf("set k v px 50");
        target.run("select 2");
        assertThat(target.commands.run("entry", "apply", "other", set, "nx")).isEqualTo(OK);
        assertThat(target.commands.run("entry", "apply", "other", set, "nx")).isEqualTo("$-1\r\n");
        assertThat(target.run("info keyspace")).contains("db2:keys=1").doesNotContain("db0");
        assertThat(target.run("entry get k")).isEqualTo("$-1\r\n");
        target.commands.advance(100);
        target.run("set other old");
        assertThat(target.apply("other", set)).isEqualTo(OK);
        assertThat(target.run("dbsize")).isEqualTo(":0\r\n");
    }

    @Test
    void nothingIsAppliedOfEffectsThatAreNotAllowed() {
        String set = source.effectsOf("set k v");
        assertThat(target.apply("k", set + source.effectsOf("flushdb")))
                .isEqualTo("-ERR bad effects, FLUSH (expected: an effect of one key)\r\n");
        assertThat(target.apply("k", set + "x")).startsWith("-ERR bad effects, effect of 1 bytes");
        assertThat(target.apply("k", "")).startsWith("-ERR bad effects");
        target.run("config set proto-max-bulk-len 1mb");
        assertThat(target.apply("k", source.effectsOf("setrange k 2000000 x"))).contains("proto-max-bulk-len");
        assertThat(target.run("dbsize")).isEqualTo(":0\r\n");
    }

    @Test
    void aStringThatWouldNotFitIntoMemoryIsRefused() {
        target.commands.keyspace().memory().maxmemory(8 << 20);
        assertThat(target.apply("k", source.effectsOf("setrange k 20000000 x"))).startsWith("-OOM");
    }

    @Test
    void aLargeCollectionIsReadAfterItsPartitionIsUnlocked() {
        List<Boolean> leftWork = new ArrayList<>();
        CommandRegistry.Builder registry = CommandRegistry.builder();
        SetCommands.register(registry);
        registry.onCollections("dump", call -> {
            Entries.get(call);
            leftWork.add(call.hasRest());
        });
        try (CommandFixture commands = new CommandFixture(registry.build())) {
            commands.run("sadd", "small", "a");
            for (int i = 0; i < 4000; i++) {
                commands.run("sadd", "large", i + LONG);
            }
            assertThat(commands.run("dump", "small")).startsWith("*1\r\n");
            assertThat(commands.run("dump", "large")).contains("3999" + LONG);
        }
        assertThat(leftWork).containsExactly(false, true);
    }

    @Test
    void aTransactionReadsALargeCollectionUnderItsLock() {
        source.times(4000, "rpush k #" + LONG);
        String alone = source.run("entry get k");
        source.run("multi");
        source.run("entry get k");
        source.run("del k");
        assertThat(source.run("exec")).isEqualTo("*2\r\n" + alone + ":1\r\n");
    }
}
