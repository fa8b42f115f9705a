package dev.torc.app.aof;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.torc.peers.Large;
import dev.torc.peers.RedisServer;
import dev.torc.protocol.text.QuotedWords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Large
@Timeout(120)
class AofConversionTest {
    /** Each key that gets a TTL of 1,000 seconds has passed it at the time of the conversion. */
    private static final long DOWNTIME_MS = 2_000_000;

    private static final String WRITES = """
            SET @string a; APPEND @string b; INCRBYFLOAT @float 1.5; SETEX @long 9000 v; SETBIT @bits 77 1; PFADD @hll a b;
            PFCOUNT @hll; RPUSH @list a b c d; BLMOVE @list @moved LEFT RIGHT 0; SADD @set a b c d; SPOP @set 2;
            ZADD @zset 1 a 2.5 b 3 c; BZPOPMIN @zset 0; HSET @hash a 1 b 2; HINCRBYFLOAT @hash a 0.5; GEOADD @geo 13 52 b;
            SET @sliding 1 EX 1000; INCR @sliding; MULTI; INCR @n; SELECT 3; INCR @n; EXEC; SWAPDB 3 4; SELECT 0;
            EVAL "redis.call('SET',KEYS[1],math.random()) redis.call('INCR',KEYS[2])" 2 @lua @n; COPY @hash @copy DB 2;
            XADD @stream * a 1; XADD @stream MAXLEN ~ 9 LIMIT 5 * LIMIT 2; XTRIM @stream MINID ~ 1 LIMIT 5;
            EXPIRE @stream 1000; XGROUP CREATE @stream g 0; XREADGROUP GROUP g worker STREAMS @stream >;
            XAUTOCLAIM @stream g next 0 0; XADD @stream * a 3; XREADGROUP GROUP g quick NOACK STREAMS @stream >;
            XGROUP CREATE @empty g $ MKSTREAM; FUNCTION LOAD "#!lua name=@\\nredis.register_function('@f',function() return 7 end)"
            """;

    private static final String EXTENSIONS = "INCR @sliding; EXPIRE @sliding 9000; PERSIST @stream";

    private final List<String> warnings = new ArrayList<>();
    private final Path home;

    AofConversionTest(@TempDir Path home) {
        this.home = home;
    }

    @ParameterizedTest
    @CsvSource({"7, yes", "7, no", "8, yes", "8, no", "valkey, yes", "valkey, no"})
    void theDumpHasTheServersData(String product, String preamble) throws IOException {
        Path source = Files.createDirectory(home.resolve("source"));
        try (RedisServer redis = start(
                product,
                source,
                "--appendonly",
                "yes",
                "--appendfsync",
                "always",
                "--aof-timestamp-enabled",
                "yes",
                "--aof-use-rdb-preamble",
                preamble,
                "--appendfilename",
                "my cache.aof")) {
            boolean hasFieldTtls = !product.equals("7");
            String writes = WRITES
                    + (hasFieldTtls ? "; HEXPIRE @hash 1000 FIELDS 1 a; HSETEX @hash EX 9000 FIELDS 1 c 3" : "")
                    + (product.equals("8")
                            ? "; XADD @stream IDMP p m * a 1; XADD @stream IDMPAUTO p * a 2; XREADGROUP GROUP g other CLAIM 0 STREAMS @stream >;"
                                    + " XADD @stream ACKED MAXLEN ~ 1 * a 3; HGETEX @hash EX 8000 FIELDS 1 c; HINCRBYFLOAT @hash c 1.5; SET @string c IFEQ ab; MSETEX 1 @m v EX 9000"
                            : "");
            run(redis, writes.replace("@", "base_") + "; BGREWRITEAOF");
            Awaitility.await().forever().until(() -> redis.text("INFO").contains("aof_rewrite_in_progress:0"));
            run(redis, writes.replace("@", "later_"));
            redis.command("MSET", "large", "x".repeat(1_200_000), "behind", "it");
            for (String prefix : List.of("base_", "later_")) {
                run(redis, (EXTENSIONS + (hasFieldTtls ? "; HPERSIST @hash FIELDS 1 a" : "")).replace("@", prefix));
            }

            Path parts = source.resolve("appendonlydir");
            Path single = Files.createFile(home.resolve("appendonly.aof"));
            for (Path part : AofManifest.parts(parts)) {
                Files.write(single, Files.readAllBytes(part), StandardOpenOption.APPEND);
            }
            for (Path aof : List.of(parts, single)) {
                try (RedisServer loaded = start(hasFieldTtls ? "8" : "7", convert(aof))) {
                    assertThat(contents(loaded)).isEqualTo(contents(redis));
                    assertThat(loaded.list("XPENDING", "later_stream", "g", "IDLE", "500000", "-", "+", "9"))
                            .isEmpty();
                }
            }
        }
        assertThat(warnings).hasSize(product.equals("8") ? 2 : 0).allMatch(line -> line.contains("idempotent IDs"));
    }

    private static RedisServer start(String product, Path directory, String... settings) {
        return switch (product) {
            case "7" -> RedisServer.start(directory, settings);
            case "8" -> RedisServer.startNewer(directory, settings);
            default -> RedisServer.startValkey(directory, settings);
        };
    }

    private static void run(RedisServer redis, String commands) {
        for (String line : commands.split(";", -1)) {
            assertThat(redis.text(words(line).toArray(String[]::new))).as(line).doesNotStartWith("-");
        }
    }

    private static List<String> words(String line) {
        return Objects.requireNonNull(QuotedWords.split(line.strip()));
    }

    private static Map<String, String> contents(RedisServer server) {
        Map<String, String> all = new TreeMap<>();
        for (String database : List.of("4", "3", "2", "0")) {
            server.command("SELECT", database);
            for (String key : server.list("KEYS", "*")) {
                String value = switch (server.text("TYPE", key)) {
                    case "string" -> server.text(key.endsWith("hll") ? "PFCOUNT" : "GET", key);
                    case "list" -> server.text("LRANGE", key, "0", "-1");
                    case "set" -> server.text("SORT_RO", key, "ALPHA");
                    case "zset" -> server.text("ZRANGE", key, "0", "-1", "WITHSCORES");
                    case "hash" ->
                        server.text("HMGET", key, "a", "b", "c")
                                + server.text("HPEXPIRETIME", key, "FIELDS", "2", "a", "c");
                    default -> server.text("XRANGE", key, "-", "+") + server.text("XPENDING", key, "g");
                };
                all.put(database + " " + key, value.hashCode() + " until " + server.text("PEXPIRETIME", key));
            }
        }
        all.put("functions", server.text("FCALL", "base_f", "0") + server.text("FCALL", "later_f", "0"));
        return all;
    }

    private Path convert(Path aof, String... settings) throws IOException {
        Path directory = Files.createTempDirectory(home, "result");
        new AofConversion(directory, List.of(settings), warnings::add)
                .run(aof, System.currentTimeMillis() + DOWNTIME_MS);
        return directory;
    }

    private static String resp(String commands) {
        StringBuilder text = new StringBuilder();
        for (String line : commands.split(";", -1)) {
            text.append("*" + words(line).size() + "\r\n");
            words(line).forEach(word -> text.append("$" + word.length() + "\r\n" + word + "\r\n"));
        }
        return text.toString();
    }

    private Path file(String name, String content) throws IOException {
        return Files.writeString(home.resolve(name), content);
    }

    @Test
    void aTransactionThatIsCutAnywhereIsIncomplete() throws IOException {
        String complete = resp("SET a 1") + "#TS:1700000000\r\n";
        String all = complete + resp("MULTI; INCR a") + "#TS:1700000001\r\n" + resp("INCR a; EXEC");
        for (int length = complete.length(); length <= all.length(); length++) {
            try (AofReader reader = new AofReader(file("cut.aof", all.substring(0, length)))) {
                assertThat(reader.completeBytes()).isEqualTo(length == all.length() ? length : complete.length());
            }
        }
    }

    @Test
    void aTruncatedTailIsSkippedButStaysInTheFile() throws IOException {
        String content = resp("SET a 1; MULTI; INCR a") + "*2\r\n$4\r\nINCR\r\n$500000000\r\na";
        Path aof = file("appendonly.aof", content);

        try (RedisServer loaded = RedisServer.start(convert(aof))) {
            assertThat(loaded.text("GET", "a")).isEqualTo("1");
        }
        assertThat(warnings).singleElement().asString().contains("at offset 27");
        assertThat(aof).content().isEqualTo(content);
        assertThatIOException()
                .isThrownBy(() -> convert(aof, "aof-load-truncated no"))
                .withMessageContaining("incomplete");
    }

    @Test
    void expiredKeysStayGoneAndRelativeTtlsOfOldVersionsSurvive() throws IOException {
        Path aof = file(
                "appendonly.aof",
                resp(
                        "SET gone 1; PEXPIREAT gone 1500000000000; INCR gone; SET a 1 EX 60; EVAL \"redis.call('SETEX',KEYS[1],60,2)\" 1 b"));

        try (RedisServer loaded = RedisServer.start(convert(aof))) {
            assertThat(loaded.list("KEYS", "*")).containsExactlyInAnyOrder("a", "b");
        }
    }

    @Test
    void aFailingCommandIsSkippedOnlyOnRequest() throws IOException {
        String skip = "snapshot-skip-unsupported yes";
        Path aof = file("appendonly.aof", resp("TS.ADD series 1 1; SET a 1"));
        assertThatIOException().isThrownBy(() -> convert(aof)).withMessageContainingAll("TS.ADD at offset 0", skip);

        try (RedisServer loaded = RedisServer.start(convert(aof, skip))) {
            assertThat(loaded.list("KEYS", "*")).containsExactly("a");
        }
        assertThat(warnings).singleElement().asString().startsWith("Skipped 1 command");
        assertThatIOException()
                .isThrownBy(() -> convert(file("high.aof", resp("SELECT 40")), skip))
                .withMessageContaining("databases");
        assertThatIOException()
                .isThrownBy(() -> convert(file("large.aof", resp("SETRANGE a 30000000 x")), skip, "maxmemory 10mb"))
                .withMessageContaining("--memory");
    }

    @Test
    void theManifestDecidesTheOrder() throws IOException {
        file(
                "a.manifest",
                "# comment\nfile old seq 1 type h\nfile 9 seq 9 type i startoffset 0\r\ntype i seq 10 file 10\nfile base seq 2 type b");
        file("temp-a.manifest", "file");
        List<Path> expected = List.of(file("base", ""), file("9", ""), file("10", ""));

        assertThat(AofManifest.parts(home)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "cut, not the last file",
        "damaged, damaged at offset 27",
        "preamble, preamble:",
        "absent, is missing",
        "last, twice",
        "../last, expected: file NAME"
    })
    void damageIsRefused(String first, String message) throws IOException {
        file("cut", "*2\r\n");
        file("damaged", resp("SET a 1") + "\0\0" + resp("SET a 2"));
        file("preamble", "REDIS0009");
        file("last", resp("SET a 3"));
        file("a.manifest", "file " + first + " seq 1 type b\nfile last seq 1 type i\n");

        assertThatIOException().isThrownBy(() -> convert(home)).withMessageContaining(message);
    }
}
