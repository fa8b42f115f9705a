package dev.torc.commands.generated;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.compression.CompressionFixture;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Reading compressed values takes no memory that eviction cannot win back, and replies as a server without compression
 * does.
 */
class CompressedReadsTest extends CompressionFixture {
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
    void countingFieldsLeavesAHashCompressed() {
        storeHashesAndDocument();
        runOnBoth("hlen", "h3");

        assertThat(compression.stats().keys()).isEqualTo(5);
    }
}
