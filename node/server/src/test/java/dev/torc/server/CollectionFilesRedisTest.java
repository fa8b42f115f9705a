package dev.torc.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import dev.torc.peers.RedisServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Collections of all sizes survive restarts, and a way to Redis and back, by DEBUG DIGEST. */
class CollectionFilesRedisTest extends PersistenceFixture {
    private static final int[] SIZES = {1, 5, 130, 700, 6000};
    private static final int AT_ONCE = 50;

    private static String word(SplittableRandom random) {
        return switch (random.nextInt(8)) {
            case 0 -> Long.toString(random.nextLong());
            case 1, 2, 3 -> Integer.toString(random.nextInt(-50, 9000));
            case 4 -> "w".repeat(random.nextInt(1, 100)) + random.nextInt(1000);
            case 5 -> random.nextInt(60) == 0 ? "x".repeat(3_000) + random.nextInt() : "\"\"";
            default -> "word" + random.nextInt(9000);
        };
    }

    private static List<String> commands(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        List<String> commands = new ArrayList<>();
        for (int size : SIZES) {
            for (int i = 0; i < size; i += AT_ONCE) {
                StringBuilder words = new StringBuilder();
                StringBuilder pairs = new StringBuilder();
                StringBuilder scored = new StringBuilder();
                StringBuilder numbers = new StringBuilder();
                for (int n = 0; n < Math.min(AT_ONCE, size); n++) {
                    words.append(' ').append(word(random));
                    pairs.append(' ').append(word(random)).append(' ').append(word(random));
                    scored.append(' ').append(random.nextInt(-99, 99) / (size == 5 ? 1.0 : 8.0));
                    scored.append(' ').append(word(random));
                    numbers.append(' ').append(random.nextInt(-9000, 90_000));
                }
                commands.add("rpush list" + size + words);
                commands.add("sadd set" + size + words);
                commands.add("sadd ints" + size + numbers);
                commands.add("hset hash" + size + pairs);
                commands.add("zadd zset" + size + scored);
            }
        }
        commands.add("lrem list700 0 word1");
        commands.add("srem set5 1");
        commands.add("expire hash5 1000");
        return commands;
    }

    @Test
    void aJournalBringsThemBack() throws IOException {
        String digest;
        try (RunningServer server = start(JOURNAL);
                TestClient client = server.connect()) {
            for (String command : commands(1)) {
                assertThat(client.ask(command)).as(command).startsWith(":");
            }
            client.ask("bgrewriteaof");
            client.ask("lpush list6000 behind the cut");
            digest = client.ask("debug digest");
        }
        try (RunningServer server = start(JOURNAL);
                TestClient client = server.connect()) {
            assertThat(client.ask("debug digest")).isEqualTo(digest);
        }
    }

    @Large
    @Test
    void filesGoToRedisAndComeBack() throws Exception {
        String digest;
        try (RunningServer server = start("save 900 1", "dbfilename dump.rdb");
                TestClient client = server.connect()) {
            for (String command : commands(2)) {
                client.ask(command);
            }
            digest = client.ask("debug digest").substring(1);
            assertThat(client.ask("save")).isEqualTo("+OK");
        }
        Path file = directory.resolve("dump.rdb");
        try (RedisServer redis = RedisServer.startNewer(
                directory, "--save", "", "--enable-debug-command", "yes", "--hash-max-listpack-entries", "10000")) {
            assertThat(redis.text("DEBUG", "DIGEST")).isEqualTo(digest);
            Files.delete(file);
            redis.text("CONFIG", "SET", "rdbcompression", "no");
            assertThat(redis.text("SAVE")).isEqualTo("OK");
        }
        try (RunningServer server = start("save 900 1", "dbfilename dump.rdb");
                TestClient client = server.connect()) {
            assertThat(client.ask("debug digest")).isEqualTo("+" + digest);
        }
    }
}
