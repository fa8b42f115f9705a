package dev.torc.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import dev.torc.peers.RedisServer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Streams with their groups come from redis-server's files, and go back into them, as they are. */
@Large
class StreamsRedisTest {
    private static final int STREAMS = 12;

    @TempDir
    Path directory;

    private final SplittableRandom random = new SplittableRandom(Long.getLong("torc.seed", 5));

    @Test
    void filesGoBothWays() throws Exception {
        TreeMap<String, Object> expected;
        try (RedisServer redis = RedisServer.start(directory, "--save", "", "--stream-node-max-entries", "7")) {
            for (int i = 0; i < STREAMS; i++) {
                fill(redis, "s" + i, i == 0 ? 20_000 : random.nextInt(300));
            }
            expected = contents(redis);
            assertThat(redis.text("SAVE")).isEqualTo("OK");
        }
        assertThat(expected).hasSize(STREAMS);
        try (Data data = new Data(1)) {
            data.load(Files.readAllBytes(directory.resolve("dump.rdb")));
            data.keyspace.check();
            Files.write(directory.resolve("dump.rdb"), data.save(Data.PLAIN));
        }
        try (RedisServer redis = RedisServer.start(directory, "--save", "", "--sanitize-dump-payload", "yes")) {
            assertThat(contents(redis)).isEqualTo(expected);
        }
    }

    @Test
    void filesWithProducersAndReleasedEntriesGoBothWays() throws Exception {
        TreeMap<String, Object> expected;
        String[] again = {"XADD", "s0", "IDMP", "p", "m29", "*", "f", "v"};
        String[] claim = {"XREADGROUP", "GROUP", "g", "c", "CLAIM", "0", "COUNT", "1", "STREAMS", "s0", ">"};
        try (RedisServer redis = RedisServer.startNewer(directory, "--save", "")) {
            for (int i = 0; i < 4; i++) {
                String key = "s" + i;
                fill(redis, key, i < 2 ? 3_000 : 10);
                redis.text("XADD", key, "9000000000000-0", "f", "v");
                redis.text("XCFGSET", key, "IDMP-MAXSIZE", "20");
                for (int n = 0; n < 30; n++) {
                    redis.text("XADD", key, "IDMP", "p", "m" + n, "*", "f", "v");
                    redis.text("XADD", key, "IDMPAUTO", "q" + n, "*", "f", "v");
                }
                if (i % 2 == 0) {
                    redis.text("XNACK", key, "g", "FAIL", "FORCE", "IDS", "2", "9000000000000-7", "9000000000000-3");
                }
            }
            expected = contents(redis);
            assertThat(redis.text("SAVE")).isEqualTo("OK");
        }
        try (Data data = new Data(1)) {
            data.load(Files.readAllBytes(directory.resolve("dump.rdb")));
            Files.write(directory.resolve("dump.rdb"), data.save(Data.PLAIN));
        }
        try (RedisServer redis = RedisServer.startNewer(directory, "--save", "", "--sanitize-dump-payload", "yes")) {
            assertThat(contents(redis)).isEqualTo(expected);
            assertThat(redis.text(again)).isEqualTo("9000000000000-59");
            assertThat(redis.text(claim)).startsWith("[[s0, [[9000000000000-7,");
        }
    }

    /** Redis 7.0 has no active times. A file of Torc has them in a field that it skips. */
    @Test
    void anOlderRedisLoadsStreamsWithActiveTimes() throws Exception {
        try (RedisServer redis = RedisServer.startNewer(directory, "--save", "")) {
            fill(redis, "large", 3_000);
            fill(redis, "small", 5);
            redis.text("SAVE");
        }
        try (Data data = new Data(1)) {
            data.load(Files.readAllBytes(directory.resolve("dump.rdb")));
            Files.write(directory.resolve("dump.rdb"), data.save(Data.PLAIN));
        }
        assertThat(Files.readString(directory.resolve("dump.rdb"), StandardCharsets.ISO_8859_1))
                .contains("torc-active");
        try (RedisServer redis = RedisServer.start(directory, "--save", "")) {
            assertThat(contents(redis)).containsOnlyKeys("large", "small");
        }
    }

    private void fill(RedisServer redis, String key, int steps) {
        redis.text("XGROUP", "CREATE", key, "g", "0", "MKSTREAM");
        redis.text("XGROUP", "CREATE", key, "other", "$", "ENTRIESREAD", "3");
        redis.text("XGROUP", "CREATECONSUMER", key, "other", "idle");
        long ms = 1;
        for (int i = 0; i < steps; i++) {
            ms += random.nextInt(3) * random.nextInt(3_000);
            String id = ms + "-" + i;
            switch (random.nextInt(20)) {
                case 0 -> redis.text("XDEL", key, ms / 2 + "-" + i / 2, id, ms + "-" + (i - 1));
                case 1, 2, 3 ->
                    redis.command(
                            "XREADGROUP", "GROUP", "g", "c" + random.nextInt(3), "COUNT", "2", "STREAMS", key, ">");
                case 4 -> redis.text("XADD", key, id, "time", "now");
                case 5 -> redis.text("XTRIM", key, "MAXLEN", "" + random.nextInt(i + 1, 2 * i + 2));
                case 6 -> redis.text("XADD", key, id, "7", "-1", "name", "x".repeat(random.nextInt(200)));
                default -> redis.text("XADD", key, id, "a", "" + random.nextInt(), "b", "text" + i);
            }
        }
    }

    /** What redis-server tells of all streams, but how its trees look. */
    private static TreeMap<String, Object> contents(RedisServer redis) {
        TreeMap<String, Object> contents = new TreeMap<>();
        for (Object key : (List<?>) Objects.requireNonNull(redis.command("KEYS", "*"))) {
            List<Object> info = new ArrayList<>((List<?>)
                    Objects.requireNonNull(redis.command("XINFO", "STREAM", (String) key, "FULL", "COUNT", "0")));
            int tree = info.indexOf("radix-tree-keys");
            info.subList(tree, tree + 4).clear();
            contents.put((String) key, info);
        }
        return contents;
    }
}
