package dev.torc.acceptance.crash;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.peers.Effort;
import dev.torc.peers.Large;
import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import dev.torc.peers.TestProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * {@code ./torc server} that evicts while it keeps a journal, killed by SIGKILL. A key that is there after the start
 * has no older value than the last acknowledged; and what had been evicted before the load ended stays away.
 */
@Large
@Timeout(value = 1, unit = TimeUnit.HOURS)
class EvictionKillTest {
    private static final int KILLS = Integer.getInteger("torc.kills", Effort.of(10, 20)) / 5;
    private static final long SEED = Long.getLong("torc.seed", 1);
    private static final int KEYS = 5_000;
    private static final int PIPELINE = 50;
    private static final String PADDING = "x".repeat(100);

    @TempDir
    private Path directory = Path.of("");

    /** The last value that was sent for each key. */
    private final int[] sent = new int[KEYS];

    private final int[] acknowledged = new int[KEYS];
    private int value;
    private volatile boolean stopped;

    static List<Arguments> settings() {
        Arguments compressed = Arguments.of("volatile-cache", "forced");
        return Effort.of(
                List.of(compressed),
                List.of(compressed, Arguments.of("allkeys-lru", "no"), Arguments.of("allkeys-tinylfu", "no")));
    }

    @ParameterizedTest
    @MethodSource("settings")
    void whatIsThereIsNewAndWhatWasEvictedStaysAway(String policy, String compression) throws Exception {
        System.out.printf("%s: seed %d%n", policy, SEED);
        Random random = new Random(SEED);
        List<String> settings =
                new ArrayList<>(List.of("--save", "", "--appendonly", "yes", "--appendfsync", "always"));
        settings.addAll(
                List.of("--maxmemory", "500kb", "--compression", compression, "--auto-aof-rewrite-min-size", "1mb"));
        Path log = directory.resolve("server.log");
        String digest = "";
        for (int kill = 0; kill < KILLS; kill++) {
            try (TestProcess server = CrashServers.start(directory, log, settings);
                    RespConnection connection = server.connect()) {
                if (!digest.isEmpty()) {
                    assertThat(connection.expect("DEBUG", "DIGEST").text()).isEqualTo(digest);
                }
                compare(connection);
                connection.expect("CONFIG", "SET", "maxmemory-policy", policy);
                boolean quiet = kill % 2 == 1;
                Thread load = Thread.ofPlatform().start(() -> write(server.port(), new Random(SEED)));
                await().atMost(Duration.ofSeconds(60))
                        .untilAsserted(() -> assertThat(
                                        connection.expect("INFO", "stats").text())
                                .doesNotContain("evicted_keys:0\r\n"));
                if (!compression.equals("no")) {
                    await().atMost(Duration.ofSeconds(60))
                            .untilAsserted(() -> assertThat(connection
                                            .expect("INFO", "everything")
                                            .text())
                                    .containsPattern("\ncompressed_keys:[1-9]"));
                }
                Thread.sleep(300 + random.nextInt(700));
                if (random.nextBoolean()) {
                    connection.call("BGREWRITEAOF");
                }
                if (quiet) {
                    stopped = true;
                    load.join();
                    connection.expect("CONFIG", "SET", "maxmemory", "0");
                    connection.expect("SET", "fence", "1"); // answered when all before it is on the disk
                }
                digest = quiet ? connection.expect("DEBUG", "DIGEST").text() : "";
                server.kill();
                load.join();
                stopped = false;
            } catch (AssertionError e) {
                throw new AssertionError(e.getMessage() + "\nkill " + kill + ", seed " + SEED, e);
            }
        }
    }

    private void write(int port, Random random) {
        try (RespConnection connection = new RespConnection("127.0.0.1", port)) {
            while (!stopped) {
                List<List<String>> requests = new ArrayList<>();
                int[] keys = new int[PIPELINE];
                for (int i = 0; i < PIPELINE; i++) {
                    keys[i] = random.nextInt(KEYS);
                    sent[keys[i]] = ++value;
                    requests.add(List.of("SET", "key:" + keys[i], textOf(value)));
                }
                int first = value - PIPELINE + 1;
                List<RespReply> replies = connection.callAll(requests);
                for (int i = 0; i < PIPELINE; i++) {
                    if (replies.get(i).kind() == RespReply.CLOSED
                            || replies.get(i).kind() == RespReply.BROKEN) {
                        return;
                    }
                    acknowledged[keys[i]] = replies.get(i).isError() ? acknowledged[keys[i]] : first + i;
                }
            }
        } catch (IOException e) {
            // It was killed before this could connect.
        }
    }

    /** The text is compressible, but not so much that all keys would fit. */
    private static String textOf(int value) {
        byte[] noise = new byte[75];
        new Random(value).nextBytes(noise);
        return value + "-" + Base64.getEncoder().encodeToString(noise) + PADDING;
    }

    private void compare(RespConnection connection) {
        int found = 0;
        for (int key = 0; key < KEYS; key++) {
            RespReply reply = connection.call("GET", "key:" + key);
            if (reply.kind() != RespReply.NULL_BULK) {
                found++;
                int there =
                        Integer.parseInt(reply.text().substring(0, reply.text().indexOf('-')));
                assertThat(reply.text()).isEqualTo(textOf(there));
                assertThat(there).as("key:%d", key).isBetween(acknowledged[key], sent[key]);
                acknowledged[key] = there;
            }
        }
        assertThat(found).isLessThan(KEYS);
        assertThat(value == 0 || found > 0).as("some are there").isTrue();
    }
}
