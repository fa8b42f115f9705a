package dev.torc.commands.feature.caching;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import dev.torc.commands.FakeProcess;
import dev.torc.memory.NativeBuffer;
import dev.torc.snapshot.rdb.DumpPayload;
import dev.torc.store.Change;
import dev.torc.store.ChangeReplay;
import dev.torc.store.Extension;
import dev.torc.store.Invalidations;
import dev.torc.store.hashing.Key;
import dev.torc.store.hashing.TagHash;
import dev.torc.store.notes.Notes;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Numbers in payloads and in other servers' changes that no clock has given do not become the server's own. */
class HugeNumbersTest {
    private static final long NOW = CommandFixture.START_MS << 16;
    private static final long YEAR_MS = 365 * 86_400_000L;

    private final CommandFixture origin = new CommandFixture();
    private final CommandFixture server = new CommandFixture();

    @AfterEach
    void close() {
        origin.close();
        server.close();
    }

    static LongStream numbers() {
        return LongStream.of(Long.MAX_VALUE, Long.MAX_VALUE - 1, 1L << 62, (1L << 60) - 1, NOW + (YEAR_MS << 16), -7);
    }

    private static String bytes(long number) {
        ByteBuffer bytes = ByteBuffer.allocate(Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        return new String(bytes.putLong(number).array(), StandardCharsets.ISO_8859_1);
    }

    /** Returns the payload of a key of the origin, with one number in place of another. */
    private String payload(String key, long number, long replacement) {
        String dump = origin.run("dump", key);
        assertThat(dump).containsOnlyOnce(bytes(number));
        byte[] changed = dump.substring(dump.indexOf('\n') + 1, dump.length() - 2)
                .replace(bytes(number), bytes(replacement))
                .getBytes(StandardCharsets.ISO_8859_1);
        int version = changed[changed.length - DumpPayload.FOOTER_BYTES];
        return new String(DumpPayload.withVersion(changed, version), StandardCharsets.ISO_8859_1);
    }

    /** Checks that the key "k" with the tag t lives, and that invalidations end it and later keys. */
    private void invalidationsWork() {
        assertThat(server.run("exists", "k")).isEqualTo(":1\r\n");
        for (int i = 0; i < 3; i++) {
            server.run("set", "other", "v", "tags", "1", "t");
            assertThat(server.run("exists", "other")).isEqualTo(":1\r\n");
            server.run("invalidate", "tag", "t");
            assertThat(server.run("exists", "k", "other")).isEqualTo(":0\r\n");
        }
        assertThat(server.keyspace().invalidations().last() >> 16).isEqualTo(server.nowMs());
    }

    @ParameterizedTest
    @MethodSource("numbers")
    void aRestoredNumberDoesNotEndInvalidations(long number) {
        origin.keyspace().invalidations().saw(NOW);
        origin.run("set", "k", "v", "tags", "1", "t");

        assertThat(server.run("restore", "k", "0", payload("k", NOW, number))).isEqualTo("+OK\r\n");

        invalidationsWork();
        server.server().process(new FakeProcess());
        assertThat(server.run("info", "tags")).contains("tag_numbers_replaced:1\r\n");
    }

    @Test
    void aLargeCollectionsNumberNeither() {
        origin.keyspace().invalidations().saw(NOW);
        origin.run(
                Stream.concat(Stream.of("sadd", "k"), IntStream.range(0, 2_000).mapToObj(i -> "member" + i))
                        .toArray(String[]::new));
        origin.run("tag", "k", "t");

        server.run("restore", "k", "0", payload("k", NOW, Long.MAX_VALUE));

        invalidationsWork();
    }

    @Test
    void aClientCannotEvenPutTheNumberAnHourAhead() {
        origin.keyspace().invalidations().saw(NOW);
        origin.run("set", "k", "v", "tags", "1", "t");

        server.run("restore", "k", "0", payload("k", NOW, NOW + (3_600_000L << 16)));

        invalidationsWork();
    }

    /** Lets the server repeat the origin's changes, all of which have this number. */
    private void follow(long number) {
        origin.keyspace().sink(change -> {
            try (NativeBuffer bytes = NativeBuffer.confined(Extension.BYTES_MAX)) {
                if (change.effect() == Change.Effect.INVALIDATE) {
                    change.number(number);
                } else if (change.extension() != 0) {
                    Extension extension = new Extension().read(change.extension());
                    extension.retag(number);
                    change.extension(extension.write(bytes.address()));
                }
                ChangeReplay.apply(server.keyspace(), change, new Key(), 0);
            }
        });
    }

    @ParameterizedTest
    @MethodSource("numbers")
    void aCopyEndsTheKeysThatItsOriginHasEndedWithSuchNumbers(long number) {
        follow(number);
        origin.run("set", "ended", "v", "tags", "1", "t");
        origin.run("rpush", "list", "a");
        origin.run("tag", "list", "t");
        origin.run("invalidate", "tag", "t");
        origin.run("set", "k", "v", "tags", "1", "t");

        assertThat(server.run("exists", "ended", "list")).isEqualTo(":0\r\n");
        invalidationsWork();
    }

    @Test
    void anotherShardsNumberIsRefusedIfNoClockHasGivenIt() {
        server.run("set", "k", "v", "tags", "1", "t");

        assertThat(server.run("torc", "saw", Long.toString((1L << 60) - 1))).startsWith("-ERR number");

        invalidationsWork();
    }

    @Test
    void anotherRegionsInvalidationHoldsWithoutItsNumber() {
        server.keyspace().invalidations().replicated(new Invalidations.Replicated((_, _) -> true, () -> 1_000));
        server.run("set", "ended", "v", "tags", "1", "t");
        try (NativeBuffer name = NativeBuffer.copyOf("t")) {
            long[] tags = {TagHash.of(name.address(), 1)};
            server.keyspace().invalidations().follow(1, tags, new long[] {(1L << 60) - 1}, server.nowMs());
        }
        server.run("set", "k", "v", "tags", "1", "t");

        assertThat(server.run("exists", "ended")).isEqualTo(":0\r\n");
        invalidationsWork();
    }

    /** A copy refuses other regions' values that are older than this note. */
    @Test
    void aCopyCannotLackInvalidationsOfTheFuture() {
        server.keyspace().lockAll();
        server.keyspace().note(0, Notes.PAST_TAGS, Long.MAX_VALUE);
        server.keyspace().unlockAll();

        assertThat(server.keyspace().notes().numberOf(0, Notes.PAST_TAGS)).isEqualTo(NOW);
    }

    /** Such a pattern would end other regions' values until its time has come. */
    @ParameterizedTest
    @ValueSource(strings = {Notes.MATCH + "k*", Notes.PAST_MATCH + "1 k*"})
    void aPatternCannotBeOfTheFuture(String text) {
        server.keyspace().lockAll();
        server.keyspace().note(0, text, server.nowMs() + YEAR_MS);
        server.keyspace().unlockAll();

        assertThat(server.keyspace().notes().numberOf(0, text)).isEqualTo(server.nowMs());
    }

    /** Numbers beyond 2^52 were not learnt again after a restart, so two values could get the same one. */
    @ParameterizedTest
    @ValueSource(longs = {(1L << 52) - 1, (CommandFixture.START_MS + YEAR_MS) * 1000})
    void memcachedsUniqueNumbersStayWithTheClock(long unique) {
        long micros = CommandFixture.START_MS * 1000;
        origin.run("memcached", "k", "set k 0 0 1", "v");
        origin.run("memcached", "k", "gets k");

        server.run("restore", "k", "0", payload("k", micros, unique));
        server.run("memcached", "other", "set other 0 0 1", "v");

        assertThat(server.run("memcached", "k", "gets k")).contains("VALUE k 0 1 " + unique);
        assertThat(server.run("memcached", "other", "gets other")).contains("VALUE other 0 1 " + micros);
    }
}
