package dev.torc.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.peers.CachedRecords;
import dev.torc.peers.FreePort;
import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import dev.torc.settings.Settings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A full server with no memory setting, on a machine that has room for 2 MB of data. */
class DefaultEvictionTest {
    private static final int LIMIT = 2 << 20;
    private static final int KEPT = 100;
    private static final int BATCH = 100;

    // Runs of these letters stand for incompressible text, see withNoise.
    private static final String SMALL = "s".repeat(200);
    private static final String LARGE = "l".repeat(2_000);

    private final int memcachedPort = FreePort.find();
    private TorcServer server;
    private RespConnection client;

    private int values;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        Settings settings = new Settings(directory.toString());
        settings.load(
                "bind 127.0.0.1\nport %d\nmemcached-port %d\nevent-loops 1\nsave \"\""
                        .formatted(FreePort.find(), memcachedPort),
                _ -> "",
                RunningServer.COMMANDS.table()::hasSpec);
        settings.memory.limitByDefault(LIMIT);
        server = new TorcServer(settings, RunningServer.COMMANDS, TorcServer.Surroundings.none());
        server.start();
        client = new RespConnection("127.0.0.1", server.port());
    }

    @AfterEach
    void stop() {
        try {
            server.state().keyspace().check();
        } finally {
            client.close();
            server.close();
        }
    }

    /** Sends commands separated by semicolons, once for each number that replaces {@code #}. Returns the errors. */
    private List<String> attempt(int from, int to, String commands) {
        List<String> errors = new ArrayList<>();
        for (int first = from; first < to; first += BATCH) {
            List<List<String>> batch = new ArrayList<>();
            for (int i = first; i < Math.min(to, first + BATCH); i++) {
                for (String command : commands.replace("#", Integer.toString(i)).split("; ", -1)) {
                    batch.add(Stream.of(command.split(" ", -1))
                            .map(this::withNoise)
                            .toList());
                }
            }
            client.callAll(batch).stream().filter(RespReply::isError).forEach(error -> errors.add(error.text()));
        }
        return errors;
    }

    private String withNoise(String word) {
        return word.startsWith(SMALL) || word.startsWith(LARGE) ? CachedRecords.noise(word.length(), ++values) : word;
    }

    private void write(int count, String commands) {
        assertThat(attempt(0, count, commands)).as(commands).isEmpty();
    }

    private void floodWithCacheEntries() {
        write(10 * LIMIT / LARGE.length(), "SET page:# " + LARGE + "; GET page:#");
        assertThat(number("evicted_keys")).isGreaterThan(8L * LIMIT / LARGE.length());
    }

    private int count(String pattern) {
        return client.call("KEYS", pattern).items().size();
    }

    private String info(String field) {
        return client.call("INFO")
                .text()
                .lines()
                .filter(line -> line.startsWith(field + ":"))
                .map(line -> line.substring(field.length() + 1))
                .findAny()
                .orElse("");
    }

    private long number(String field) {
        return Long.parseLong(info(field));
    }

    @Test
    void queuesAndOtherCollectionsSurviveTenTimesTooMuchCacheTraffic() {
        write(
                KEPT,
                "LPUSH kept:list:# job; XADD kept:stream:# * job 1; HSET kept:hash:# f v; SADD kept:set:# m;"
                        + " ZADD kept:zset:# 1 m; BF.ADD kept:filter:# m; JSON.SET kept:json:# $ 1;"
                        + " ZADD kept:window:# 1 m; EXPIRE kept:window:# 600");

        floodWithCacheEntries();

        assertThat(count("kept:*")).isEqualTo(8 * KEPT);
        assertThat(number("state_keys")).isEqualTo(7 * KEPT);
        assertThat(number("short_lived_keys")).isEqualTo(KEPT);
        assertThat(info("eviction_status")).isEqualTo("ok");
    }

    @Test
    void locksAndCountersSurviveTenTimesTooMuchCacheTraffic() {
        write(
                KEPT,
                "SET kept:lock:# owner NX PX 600000; SETNX kept:flag:# 1; INCR kept:counter:#;"
                        + " INCR kept:rate:#; EXPIRE kept:rate:# 600; SETBIT kept:bits:# 7 1; PFADD kept:visitors:# ann;"
                        + " EVAL redis.call('hincrby',KEYS[1],'owner',1)redis.call('pexpire',KEYS[1],600000) 1 kept:redisson:#");

        floodWithCacheEntries();

        assertThat(count("kept:*")).isEqualTo(7 * KEPT);
        assertThat(number("short_lived_evicted_keys")).isZero();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SET entry:# VALUE",
                "SET entry:# VALUE EX 600",
                "SET entry:# VALUE NX",
                "SET entry:# VALUE NX EX 30",
                "EVAL redis.call('set',KEYS[1],ARGV[1]) 1 entry:# VALUE",
                "HSET entry:# data VALUE; EXPIRE entry:# 600",
                "RPUSH entry:# VALUE; EXPIRE entry:# 600"
            })
    void aCacheOfStringsOrWithTtlsGetsNoOomEvenBesideMuchState(String fill) {
        write(LIMIT * 8 / 10 / LARGE.length(), "LPUSH backlog " + LARGE);

        write(2 * LIMIT / SMALL.length(), fill.replace("VALUE", SMALL));

        assertThat(number("evicted_keys")).isGreaterThan(LIMIT / SMALL.length());
        assertThat(client.call("LLEN", "backlog").text()).isEqualTo("" + LIMIT * 8 / 10 / LARGE.length());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "set k# 0 0 1|1",
                "add k# 0 0 1|1",
                "set k# 0 0 1|1|incr k# 1",
                "set k# 0 0 1|1|append k# 0 0 1|2"
            })
    void memcachedClientsGetNoOom(String requests) throws IOException {
        IntFunction<String> lines = i -> requests.replace("#", SMALL + i).replace("|", "\r\n") + "\r\n";
        int replies = requests.split("#", -1).length - 1;
        try (TestClient memcached = new TestClient(memcachedPort)) {
            for (int first = 0; first < 2 * LIMIT / SMALL.length(); first += BATCH) {
                StringBuilder batch = new StringBuilder();
                for (int i = first; i < first + BATCH; i++) {
                    batch.append(lines.apply(i));
                }
                memcached.send(batch.toString());
                for (int i = 0; i < BATCH * replies; i++) {
                    assertThat(memcached.reply()).doesNotContain("ERROR");
                }
            }
        }
        assertThat(number("evicted_keys")).isGreaterThan(LIMIT / SMALL.length() / 2);
    }

    @Test
    void aBacklogIsReportedByNameAndGetsOomOnlyWhenNoCacheEntryIsLeft() {
        write(KEPT, "SET lock:# owner NX PX 600000; ZADD window:# 1 m; EXPIRE window:# 600");
        write(LIMIT / LARGE.length(), "SET page:# " + LARGE);
        write(LIMIT * 4 / 10 / LARGE.length(), "LPUSH queue:mail " + LARGE);
        assertThat(info("eviction_status")).isEqualTo("ok");

        write(LIMIT * 2 / 10 / SMALL.length(), "HSET job:mail:# data " + SMALL);
        assertThat(info("eviction_status")).isEqualTo("state_high");
        await().untilAsserted(() -> assertThat(info("eviction_largest_keys"))
                .matches("queue:mail \\(0.8 MB\\); job:mail:\\* \\(0.5 MB\\)"));

        assertThat(attempt(0, LIMIT / LARGE.length(), "LPUSH queue:mail " + LARGE))
                .isNotEmpty()
                .allMatch(error -> error.startsWith("OOM "));
        assertThat(info("eviction_status")).isEqualTo("out_of_memory");
        assertThat(count("page:*")).isZero();
        assertThat(count("lock:*") + count("window:*")).isEqualTo(2 * KEPT);

        client.expect("DEL", "queue:mail");
        assertThat(info("eviction_status")).isEqualTo("ok");
        floodWithCacheEntries();
    }

    @ParameterizedTest
    @CsvSource({"user:NAME:cart, user:*", "cart:NAME@example.com, cart:*", "v2:cart:NAME, v2:cart:*"})
    void aWarningNamesThePrefixWhateverTheIdentifiersLookLike(String pattern, String prefix) {
        for (int i = 0; i < LIMIT * 6 / 10 / LARGE.length(); i++) {
            String name = Integer.toString(i)
                    .chars()
                    .mapToObj(digit -> Character.toString(digit - '0' + 'a'))
                    .collect(Collectors.joining());
            client.expect("RPUSH", pattern.replace("NAME", name), LARGE);
        }

        await().untilAsserted(() -> assertThat(info("eviction_largest_keys")).startsWith(prefix + " ("));
    }

    @Test
    void aboveItsShareShortLivedStateIsReportedAndLosesLocksAndIndexesLast() {
        write(KEPT, "SET lock:# owner NX PX 50000; SADD index:# m; EXPIRE index:# 600");

        write(4 * LIMIT / SMALL.length(), "SET wp:options:# " + SMALL + " NX");

        assertThat(count("lock:*") + count("index:*")).isEqualTo(2 * KEPT);
        assertThat(info("eviction_status")).isEqualTo("short_lived_high");
        await("the end of background eviction")
                .untilAsserted(
                        () -> assertThat(number("short_lived_evicted_keys")).isEqualTo(number("evicted_keys")));
        await().untilAsserted(() -> assertThat(info("eviction_largest_keys")).startsWith("wp:options:* ("));

        floodWithCacheEntries();
        assertThat(number("short_lived_bytes")).isGreaterThan(LIMIT / 4 * 95L / 100);
    }

    @ParameterizedTest
    @ValueSource(ints = {50, 3600})
    void aFloodOfCollectionsEvictsItselfRatherThanLocksAndHotStrings(int ttlSeconds) {
        write(KEPT, "SET lock:# owner NX EX 600");
        write(5 * KEPT, "SET hot:# " + SMALL + " NX EX 3600");
        write(10 * LIMIT / LARGE.length(), "RPUSH cold:# " + LARGE + "; EXPIRE cold:# " + ttlSeconds);

        assertThat(count("lock:*") + count("hot:*")).isGreaterThan(6 * KEPT * 9 / 10);
    }

    @Test
    void writesWaitForTheMemoryOfKeysThatWereFlushedDuringASnapshot() {
        floodWithCacheEntries();
        client.expect("CONFIG", "SET", "rdb-key-save-delay", "1000");
        client.expect("BGSAVE");
        client.expect("FLUSHDB");

        write(10, "SET huge:# " + LARGE.repeat(100));
    }

    @Test
    void sparedKeysCountAsStateAndOnlyUsersOfAllKeysSeeTheirNames() {
        write(LIMIT * 6 / 10 / LARGE.length(), "SET session:# " + LARGE + " EX 600");
        client.expect("CONFIG", "SET", "maxmemory-spared-keys", "session:*");

        floodWithCacheEntries();

        assertThat(count("session:*")).isEqualTo(LIMIT * 6 / 10 / LARGE.length());
        await().untilAsserted(() -> assertThat(info("eviction_largest_keys")).startsWith("session:* ("));
        client.expect("ACL", "SETUSER", "pages", "on", "nopass", "~page:*", "+@all");
        client.expect("AUTH", "pages", "any");
        assertThat(client.call("INFO").text())
                .contains("eviction_status:state_high")
                .doesNotContain("session:");
    }

    @Test
    void aNamedPolicyKeepsItsMeaningAndReportsOomToo() {
        write(KEPT, "LPUSH list:# job");
        client.expect("CONFIG", "SET", "maxmemory-policy", "allkeys-tinylfu");
        write(LIMIT / SMALL.length() * 2, "LPUSH more:# " + SMALL);
        assertThat(count("list:*") + count("more:*")).isLessThan(LIMIT / SMALL.length());
        assertThat(info("eviction_status")).isEmpty();

        client.expect("CONFIG", "SET", "maxmemory-policy", "volatile-lru");
        assertThat(attempt(0, KEPT, "SET page:# " + LARGE)).isNotEmpty();
        assertThat(info("eviction_status")).isEqualTo("out_of_memory");
    }
}
