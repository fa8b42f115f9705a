package dev.torc.snapshot;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.memory.NativeBuffer;
import dev.torc.peers.Large;
import dev.torc.peers.RedisServer;
import dev.torc.snapshot.rdb.RdbFormatException;
import dev.torc.store.Change;
import dev.torc.store.Extension;
import dev.torc.store.types.Dialect;
import dev.torc.store.types.ExpiringHashType;
import dev.torc.values.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A value goes from one server to another in each form, and the servers themselves say whether it is the same. */
@Large
class HeldValueRedisTest {
    private static final String FAR = "4102444800000";
    private static final String GROUP = "XADD k 1-1 f 1; XADD k 2-1 f 2 g 3; XADD k 3-1 f 4; XADD k 4-1 f 5;"
            + " XGROUP CREATE k g 0; XGROUP CREATECONSUMER k g idle; XREADGROUP GROUP g c COUNT 3 STREAMS k >";
    private static final Map<String, RedisServer> SERVERS = new HashMap<>();

    @TempDir
    static Path directory;

    private final HeldValue held = new HeldValue();
    private final List<String> leftOut = new ArrayList<>();

    @AfterEach
    void close() {
        held.close();
    }

    @AfterAll
    static void stopServers() {
        SERVERS.values().forEach(RedisServer::close);
        SERVERS.clear();
    }

    /** Commands that make the key k. One with a # runs 3,000 times, with the count in its place. */
    static Stream<String> values() {
        return Stream.of(
                "SET k text",
                "SET k 12",
                "SETRANGE k 3000000 end",
                "RPUSH k b 2 a",
                "RPUSH k element#",
                "SADD k 3 1 2",
                "SADD k a b",
                "SADD k member#",
                "ZADD k 0.1 a -inf b inf c 1e300 d",
                "ZADD k #.5 member#",
                "HSET k f 1 g text",
                "HSET k field# value#",
                "XADD k 1-# f #",
                "XGROUP CREATE k g $ MKSTREAM",
                GROUP,
                GROUP + "; XTRIM k MAXLEN 3",
                GROUP + "; XDEL k 2-1",
                GROUP + "; XDEL k 3-1 4-1",
                GROUP + "; XTRIM k MAXLEN 0");
    }

    @ParameterizedTest
    @MethodSource("values")
    void aValueOfANewerRedisArrivesAtAnOlderOneAsPayload(String commands) throws IOException {
        byte[] payload = make("8.8", commands);

        restore("7.0", held.convert(payload, dialect("7.0"), leftOut::add));

        assertThat(held.read(dump("7.0")).digest()).isEqualTo(held.read(payload).digest());
        List<String> arrived = server("7.0").list("DEBUG", "DIGEST-VALUE", "k");
        make("7.0", commands);
        assertThat(arrived).isEqualTo(server("7.0").list("DEBUG", "DIGEST-VALUE", "k"));
        assertThat(leftOut).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("values")
    void commandsBuildTheSameValue(String commands) throws IOException {
        held.read(make("7.0", commands));
        String before = shown("7.0");
        HeldValue.Digest digest = held.digest();

        build("7.0");

        assertThat(shown("7.0")).isEqualTo(before);
        assertThat(held.read(dump("7.0")).digest()).isEqualTo(digest);
        assertThat(leftOut).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("values")
    void effectsBuildTheSameValue(String commands) throws IOException {
        held.read(make("7.0", commands));
        String before = shown("7.0");

        try (HeldValue other = new HeldValue()) {
            held.effects(3, bytes("another key"), other::apply);
            restore("7.0", other.payload(dialect("7.0"), leftOut::add));
        }

        assertThat(shown("7.0")).isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource({"8.8, Valkey", "Valkey, 8.8", "8.8, 8.8", "Valkey, Valkey"})
    void fieldsKeepTheirTimes(String from, String to) throws IOException {
        byte[] payload = make(from, "HSET k f 1 g 2; HPEXPIREAT k " + FAR + " FIELDS 1 f");

        restore(to, held.convert(payload, dialect(to), leftOut::add));
        assertThat(server(to).list("HPEXPIRETIME", "k", "FIELDS", "2", "f", "g"))
                .containsExactly(FAR, "-1");

        held.read(payload);
        build(to);
        assertThat(server(to).list("HPEXPIRETIME", "k", "FIELDS", "2", "f", "g"))
                .containsExactly(FAR, "-1");
        assertThat(leftOut).isEmpty();
    }

    @Test
    void anOldRedisGetsFieldsWithoutTheirTimesAndTheCallerIsTold() throws IOException {
        byte[] payload = make("8.8", "HSET k f 1 g 2; HPEXPIREAT k " + FAR + " FIELDS 1 f");

        restore("7.0", held.convert(payload, dialect("7.0"), leftOut::add));
        assertThat(server("7.0").list("HMGET", "k", "f", "g")).containsExactly("1", "2");
        held.read(payload);
        build("7.0");
        assertThat(server("7.0").list("HMGET", "k", "f", "g")).containsExactly("1", "2");

        assertThat(leftOut).containsExactly(ExpiringHashType.TIMES, ExpiringHashType.TIMES);
    }

    @Test
    void onlyTorcGetsAnEntrysTagsAndFlags() throws IOException {
        byte[] extension = new Extension().flags(7).beginTags(12).addTag(34).toArray();
        try (NativeBuffer bytes = NativeBuffer.copyOf(extension)) {
            held.read(make("7.0", "RPUSH k a"));
            held.apply(new Change()
                    .begin(Change.Effect.EXTEND, Change.Cause.COMMAND, 0, 0)
                    .extension(bytes.address()));
        }
        byte[] payload = Objects.requireNonNull(held.payload(Dialect.TORC, leftOut::add));
        assertThat(held.read(payload).extension()).isEqualTo(extension);
        assertThat(held.convert(payload, Dialect.TORC, leftOut::add)).isEqualTo(payload);
        assertThat(leftOut).isEmpty();

        build("7.0");
        restore("7.0", held.payload(dialect("7.0"), leftOut::add));
        restore("7.0", held.convert(payload, dialect("7.0"), leftOut::add));

        assertThat(leftOut).hasSize(3).containsOnly(HeldValue.EXTENSION);
    }

    @Test
    void fieldsThatHaveExpiredCanBeDropped() throws IOException {
        HeldValue.Digest rest = held.read(make("8.8", "HSET k g 2")).digest();
        byte[] some = make("8.8", "HSET k f 1 g 2; HPEXPIREAT k " + FAR + " FIELDS 1 f");
        byte[] all = make("8.8", "HSET k f# 1; HPEXPIREAT k " + FAR + " FIELDS 1 f#");
        long farMs = Long.parseLong(FAR);

        assertThat(held.read(some).dropExpiredFields(farMs - 1).digest()).isNotEqualTo(rest);
        assertThat(held.dropExpiredFields(farMs + 1).digest()).isEqualTo(rest);
        assertThat(held.read(all).dropExpiredFields(farMs + 1).type()).isNull();
    }

    @Test
    void aStreamNeedsCommandsForRedis6() throws IOException {
        Dialect old = Dialect.of("redis_version:6.2.14");
        byte[] payload = make("7.0", GROUP);

        assertThat(held.convert(payload, old, leftOut::add)).isNull();

        List<String> words = new ArrayList<>();
        held.commands(bytes("k"), old, command -> words.addAll(List.of(texts(command))), leftOut::add);
        assertThat(words).contains("XADD", "XCLAIM", "XSETID").doesNotContain("ENTRIESREAD", "ENTRIESADDED");
    }

    @ParameterizedTest
    @CsvSource({
        "RPUSH k a b, LSET k 0 b; LSET k 1 a, true",
        "SADD k a b, SREM k a; SADD k c, true",
        "ZADD k 1 a, ZADD k 2 a, true",
        "HSET k f 1, HSET k f 2, true",
        "HSET k f 1, HPEXPIREAT k " + FAR + " FIELDS 1 f, false",
        GROUP + ", XDEL k 4-1, true",
        GROUP + ", XACK k g 1-1, false",
        GROUP + ", XCLAIM k g idle 0 1-1, false",
        GROUP + ", XGROUP SETID k g 4-1, false",
        GROUP + ", XSETID k 9-9, false",
    })
    void aDigestTellsWhatHasChanged(String commands, String change, boolean changesContents) throws IOException {
        HeldValue.Digest before = held.read(make("8.8", commands)).digest();

        HeldValue.Digest after =
                held.read(make("8.8", commands + "; " + change)).digest();

        assertThat(after.contents() != before.contents()).isEqualTo(changesContents);
        assertThat(after.details() != before.details()).isEqualTo(!changesContents);
    }

    @ParameterizedTest
    @CsvSource({
        "LIST, b 2 b, RPUSH k b 2 b",
        "SET, b 2, SADD k 2 b",
        "SORTED_SET, a -inf b -1.5, ZADD k -inf a -1.5 b",
        "HASH, f 1 g 2, HSET k g 2 f 1",
        "EXPIRING_HASH, f 1 -1 g 2 " + FAR + ", HSET k f 1 g 2; HPEXPIREAT k " + FAR + " FIELDS 1 g",
    })
    void theWordsOfAReplyGiveTheSameValue(Kind kind, String words, String commands) throws IOException {
        HeldValue.Digest dumped = held.read(make("8.8", commands)).digest();

        held.readWords(
                kind, Stream.of(words.split(" ")).map(HeldValueRedisTest::bytes).toList());

        assertThat(held.digest()).isEqualTo(dumped);
    }

    @Test
    void whatCannotBeReadGoesToTheServerAsItIs() throws IOException {
        byte[] array = make("8.8", "ARSET k 0 a");
        assertThat(held.convert(array, dialect("7.0"), leftOut::add)).isEqualTo(array);
        assertThatThrownBy(() -> held.read(array))
                .isInstanceOfSatisfying(
                        RdbFormatException.class,
                        e -> assertThat(e.isUnsupported()).isTrue());

        byte[] damaged = make("8.8", "SET k text");
        damaged[3]++;
        assertThat(held.convert(damaged, dialect("7.0"), leftOut::add)).isEqualTo(damaged);
        assertThatThrownBy(() -> held.read(damaged)).hasMessageContaining("checksum");
    }

    private static RedisServer server(String name) throws IOException {
        RedisServer server = SERVERS.get(name);
        if (server == null) {
            Path own = Files.createDirectories(directory.resolve(name));
            String[] arguments = {"--save", "", "--enable-debug-command", "yes"};
            server = switch (name) {
                case "7.0" -> RedisServer.start(own, arguments);
                case "8.8" -> RedisServer.startNewer(own, arguments);
                default -> RedisServer.startValkey(own, arguments);
            };
            SERVERS.put(name, server);
        }
        return server;
    }

    private static Dialect dialect(String name) throws IOException {
        return Dialect.of(server(name).text("INFO", "server"));
    }

    private static byte[] make(String name, String commands) throws IOException {
        RedisServer server = server(name);
        server.command("DEL", "k");
        for (String command : commands.split("; ", -1)) {
            int times = command.contains("#") ? 3_000 : 1;
            for (int i = 1; i <= times; i++) {
                server.send(command.replace("#", Integer.toString(i)).split(" "));
            }
            requireSuccess(server, times);
        }
        return dump(name);
    }

    private static void requireSuccess(RedisServer server, int replies) {
        for (int i = 0; i < replies; i++) {
            assertThat(server.reply()).isNotInstanceOf(RedisServer.Failure.class);
        }
    }

    private void build(String name) throws IOException {
        RedisServer server = server(name);
        server.command("DEL", "k");
        List<byte[][]> commands = new ArrayList<>();
        held.commands(bytes("k"), dialect(name), commands::add, leftOut::add);
        for (byte[][] command : commands) {
            assertThat(command.length).isLessThanOrEqualTo(1_002);
            assertThat(Stream.of(command).mapToInt(word -> word.length).sum()).isLessThan(1_100_000);
            server.send(texts(command));
        }
        requireSuccess(server, commands.size());
    }

    /** Returns Redis's digest of the value, and all that it shows of a stream but for its consumers' idle times. */
    private static String shown(String name) throws IOException {
        RedisServer server = server(name);
        String stream = String.valueOf(server.command("XINFO", "STREAM", "k", "FULL", "COUNT", "10"));
        return server.list("DEBUG", "DIGEST-VALUE", "k")
                + stream.replaceAll("(seen-time|radix-tree-keys|radix-tree-nodes), \\d+", "");
    }

    private static byte[] dump(String name) throws IOException {
        return bytes(server(name).text("DUMP", "k"));
    }

    private static void restore(String name, byte @Nullable [] payload) throws IOException {
        String text = new String(Objects.requireNonNull(payload), ISO_8859_1);
        assertThat(server(name).text("RESTORE", "k", "0", text, "REPLACE")).isEqualTo("OK");
    }

    private static String[] texts(byte[][] words) {
        return Arrays.stream(words).map(word -> new String(word, ISO_8859_1)).toArray(String[]::new);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(ISO_8859_1);
    }
}
