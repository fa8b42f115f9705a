package dev.torc.acceptance.ssd;

import static dev.torc.acceptance.ssd.SsdValues.KEYS;
import static dev.torc.acceptance.ssd.SsdValues.MEMORY_BYTES;
import static dev.torc.acceptance.ssd.SsdValues.await;
import static dev.torc.acceptance.ssd.SsdValues.figure;
import static dev.torc.acceptance.ssd.SsdValues.fill;
import static dev.torc.acceptance.ssd.SsdValues.key;
import static dev.torc.acceptance.ssd.SsdValues.present;
import static dev.torc.acceptance.ssd.SsdValues.send;
import static dev.torc.acceptance.ssd.SsdValues.value;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.torc.acceptance.TestedTorc;
import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.peers.Nightly;
import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import dev.torc.server.RunningServer;
import dev.torc.tier.FileDrive;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Large
@Timeout(300)
class SsdServerTest {
    private static final String HOST = "127.0.0.1";

    @TempDir
    private Path home = Path.of("");

    private final List<AutoCloseable> open = new ArrayList<>();

    @AfterEach
    void stopAll() throws Exception {
        while (!open.isEmpty()) {
            open.removeLast().close();
        }
    }

    private RespConnection withSsd(String name, String... more) throws IOException {
        List<String> options = SsdValues.options(home.resolve(name));
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < options.size(); i += 2) {
            lines.add(options.get(i).substring(2) + " " + options.get(i + 1));
        }
        lines.addAll(List.of(more));
        return start(name, lines.toArray(String[]::new));
    }

    private RespConnection start(String name, String... lines) throws IOException {
        RunningServer server = TestedTorc.inThisJvm(Files.createDirectories(home.resolve(name)), lines);
        open.add(server);
        RespConnection connection = new RespConnection(HOST, server.port(), 120_000);
        open.add(connection);
        await("the load", () -> !connection.call("PING").isError());
        return connection;
    }

    private static void follow(RespConnection replica, RespConnection primary) {
        replica.expect("REPLICAOF", HOST, Integer.toString(primary.port()));
        awaitReplica(replica, primary);
    }

    private static void awaitReplica(RespConnection replica, RespConnection primary) {
        String fence = primary.expect("INCR", "fence").text();
        await("the replica", () -> replica.call("GET", "fence").text().equals(fence));
    }

    private RandomAccessFile drive(String name) throws IOException {
        return new RandomAccessFile(home.resolve(name).resolve(FileDrive.NAME).toFile(), "rw");
    }

    @Test
    void servesSixTimesItsMemoryAndSaysSo() throws IOException {
        int adminPort = FreePort.find();
        RespConnection server = withSsd("one", "admin-port " + adminPort);
        fill(server);
        assertThat(present(server, SsdValues::value)).hasSize(KEYS);
        assertThat(figure(server, "keyspace_hits")).isEqualTo(KEYS);
        assertThat(figure(server, "used_memory")).isLessThan(MEMORY_BYTES * 11 / 10);
        assertThat(figure(server, "ssd_reads")).isBetween(KEYS * 3L / 4, 2L * KEYS);
        assertThat(figure(server, "ssd_blocking_reads")).isLessThan(KEYS / 100);
        try (InputStream metrics = URI.create("http://" + HOST + ":" + adminPort + "/metrics")
                .toURL()
                .openStream()) {
            assertThat(new String(metrics.readAllBytes(), ISO_8859_1))
                    .contains("\ntorc_ssd_errors_total 0", "\ntorc_ssd_size_bytes 67108864");
        }
    }

    @Test
    void aFilterOnTheSsdGetsRoomBeforeItGrows() throws IOException {
        RespConnection server = withSsd("one", "maxmemory-policy allkeys-lru");
        server.expect("BF.RESERVE", "filter", "0.0001", "2000", "EXPANSION", "150");
        send(server, 0, 2_000, i -> List.of("BF.ADD", "filter", key(i)));
        send(server, 0, 4 * KEYS, i -> List.of("SET", key(i % KEYS), value(i)));
        long readsBefore = figure(server, "ssd_reads");

        List<RespReply> replies = server.callAll(
                List.of(List.of("BF.MADD", "filter", "a", "b", "c", "d", "e"), List.of("INFO", "memory")));

        assertThat(figure(server, "ssd_reads")).isGreaterThan(readsBefore);
        assertThat(server.expect("MEMORY", "USAGE", "filter").text()).hasSizeGreaterThanOrEqualTo(6);
        assertThat(replies.getLast().text().lines().filter(line -> line.startsWith("used_memory:")))
                .singleElement()
                .satisfies(
                        line -> assertThat(Long.parseLong(line.split(":")[1])).isLessThan(MEMORY_BYTES * 11 / 10));
    }

    /** One at a time, so that the drive's queue has room for each read. */
    @Test
    void eventLoopReadsWithoutOtherThreads() throws IOException {
        RespConnection server = withSsd("one");
        assumeTrue(Set.of("ext4", "xfs").contains(Files.getFileStore(home).type()), "reads that never wait");
        fill(server);
        for (int i = 0; i < 500; i++) {
            assertThat(server.expect("GET", key(i)).text()).isEqualTo(value(i));
        }
        assertThat(figure(server, "ssd_reads")).isGreaterThan(400);
        assertThat(figure(server, "ssd_thread_reads")).isLessThan(100);
        assertThat(figure(server, "ssd_blocking_reads")).isZero();
    }

    @Nightly
    @Test
    void threadsReadWhereTheTransportCannot() throws IOException {
        RespConnection server = withSsd("one", "transport netty");
        fill(server);
        assertThat(present(server, SsdValues::value)).hasSize(KEYS);
        assertThat(figure(server, "ssd_thread_reads")).isGreaterThan(KEYS / 2);
    }

    @Test
    void tagsReachValuesWithoutReadingThem() throws IOException {
        RespConnection server = withSsd("one");
        fill(server);
        send(server, 0, 100, i -> List.of("TAG", key(i), "first"));
        server.expect("INVALIDATE", "TAG", "odd");
        server.expect("INVALIDATE", "TAG", "first");
        assertThat(figure(server, "ssd_reads")).isZero();
        assertThat(present(server, SsdValues::value)).hasSize((KEYS - 100) / 2).allMatch(i -> i >= 100 && i % 2 == 0);
    }

    @Test
    void mfetchLeavesValuesOnTheSsdToFetch() throws IOException {
        RespConnection server = withSsd("one");
        fill(server);
        List<String> words = new ArrayList<>(List.of("MFETCH", "FRESH"));
        for (int i = 0; i < KEYS; i += 15) {
            words.add(key(i));
        }
        List<RespReply> answers = server.expect(words.toArray(String[]::new)).items();
        assertThat(figure(server, "ssd_reads")).isZero();
        assertThat(answers).anyMatch(answer -> answer.kind() == RespReply.NULL_BULK);
        for (int i = 0; i < KEYS / 15; i++) {
            RespReply answer = answers.get(2 * i);
            if (answer.kind() == RespReply.NULL_BULK) {
                answer = server.expect("FETCH", key(15 * i)).items().getFirst();
            }
            assertThat(answer.text()).isEqualTo(value(15 * i));
        }
        assertThat(figure(server, "keyspace_hits")).isEqualTo(KEYS / 15);
    }

    @Test
    void scriptsRunOnceAndFindDeclaredAndUndeclaredKeys() throws IOException {
        RespConnection server = withSsd("one");
        fill(server);
        String script = "redis.call('APPEND', KEYS[1], '+'); return redis.call('GET', ARGV[1])";
        List<RespReply> replies = send(server, 0, 100, i -> List.of("EVAL", script, "1", key(i), key(1_000 + i)));
        for (int i = 0; i < 100; i++) {
            assertThat(replies.get(i).text()).isEqualTo(value(1_000 + i));
        }
        assertThat(figure(server, "ssd_blocking_reads"))
                .as("the undeclared keys")
                .isBetween(50L, 120L);
        assertThat(present(server, i -> value(i) + (i < 100 ? "+" : ""))).hasSize(KEYS);
    }

    @Test
    void memcachedsClientsFindValuesAndFlags() throws IOException {
        int port = FreePort.find();
        RespConnection server = withSsd("one", "memcached-port " + port);
        try (RespConnection client = new RespConnection(HOST, port, 120_000)) {
            for (int i = 0; i < 40; i++) {
                converse(client, "set m" + i + " " + i + " 0 4000\r\n" + value(i) + "\r\n", "STORED\r\n");
            }
            fill(server);
            for (int i = 0; i < 40; i += 4) {
                converse(
                        client,
                        "get m" + i + " none m" + (i + 1) + "\r\n",
                        item(i, value(i)) + item(i + 1, value(i + 1)) + "END\r\n");
                converse(
                        client,
                        "append m" + (i + 2) + " 0 0 1\r\n+\r\nget m" + (i + 2) + "\r\n",
                        "STORED\r\n" + item(i + 2, value(i + 2) + "+") + "END\r\n");
                converse(client, "mg m" + (i + 3) + " s f\r\n", "HD s4000 f" + (i + 3) + "\r\n");
            }
        }
        assertThat(figure(server, "ssd_reads")).isGreaterThan(20);
        assertThat(figure(server, "ssd_blocking_reads")).isZero();
    }

    private static String item(int i, String value) {
        return "VALUE m" + i + " " + i + " " + value.length() + "\r\n" + value + "\r\n";
    }

    private static void converse(RespConnection client, String request, String reply) throws IOException {
        client.send(request);
        assertThat(new String(client.input().readNBytes(reply.length()), ISO_8859_1))
                .isEqualTo(reply);
    }

    @Test
    void snapshotHasAllValuesAndLoadsWithAndWithoutAnSsd() throws Exception {
        RespConnection server = withSsd("one");
        fill(server);
        server.expect("BGSAVE");
        send(server, 0, 300, i -> i % 2 == 0 ? List.of("APPEND", key(i), "later") : List.of("DEL", key(i)));
        await("the snapshot", () -> figure(server, "rdb_bgsave_in_progress") == 0);
        stopAll();
        RespConnection again = withSsd("one", "ssd-daily-writes 1mb");
        assertThat(figure(again, "ssd_keys")).isGreaterThan(KEYS * 3 / 4);
        again.expect("CONFIG", "SET", "maxmemory", "0");
        assertThat(present(again, SsdValues::value).size() + figure(again, "evicted_keys"))
                .isEqualTo(KEYS);
        stopAll();
        assertThat(present(start("one"), SsdValues::value)).hasSize(KEYS);
    }

    @Nightly
    @Test
    void replicasDecideForThemselvesWhereValuesLie() throws IOException {
        RespConnection primary = withSsd("primary");
        RespConnection tiered = withSsd("tiered");
        RespConnection plain = start("plain");
        fill(primary);
        follow(tiered, primary);
        follow(plain, primary);
        send(primary, 0, 300, i -> List.of("APPEND", key(i), "+"));
        for (RespConnection replica : List.of(tiered, plain)) {
            awaitReplica(replica, primary);
            assertThat(present(replica, i -> value(i) + (i < 300 ? "+" : ""))).hasSize(KEYS);
        }
        await("the replica's memory", () -> figure(tiered, "used_memory") < MEMORY_BYTES * 11 / 10);
    }

    @Test
    void replicaOfAFullPrimaryStaysWithinItsMemory() throws IOException {
        RespConnection primary = withSsd("primary", "ssd-size 16mb", "maxmemory-policy allkeys-lru");
        RespConnection replica = withSsd("replica", "ssd-size 16mb", "maxmemory-policy allkeys-lru");
        follow(replica, primary);
        send(primary, 0, 4 * KEYS, i -> List.of("SET", key(i), value(i)));
        awaitReplica(replica, primary);
        assertThat(figure(primary, "evicted_keys")).isGreaterThan(KEYS);
        await("the replica's memory", () -> figure(replica, "used_memory") < MEMORY_BYTES * 11 / 10);
        await("the same keys", () -> replica.expect("DBSIZE").equals(primary.expect("DBSIZE")));
    }

    @Test
    void damagedValuesAreEvictedOnPrimaryAndReplica() throws IOException {
        RespConnection primary = withSsd("primary");
        fill(primary);
        try (RandomAccessFile file = drive("primary")) {
            for (int at = 1_000; at < 8_000_000; at += 100_000) {
                file.seek(at);
                file.writeLong(-1);
            }
        }
        RespConnection replica = start("replica");
        follow(replica, primary);
        List<Integer> left = present(primary, SsdValues::value);
        assertThat(left).hasSizeBetween(KEYS - 100, KEYS - 50);
        assertThat(figure(primary, "ssd_damaged_values")).isGreaterThanOrEqualTo(KEYS - left.size());
        assertThat(figure(primary, "evicted_keys")).isEqualTo(KEYS - left.size());
        assertThat(present(replica, SsdValues::value)).isEqualTo(left);
    }

    @Test
    void savesAndServesAfterTheDriveHasLostEverything() throws Exception {
        RespConnection server = withSsd("one");
        fill(server);
        try (RandomAccessFile file = drive("one")) {
            file.setLength(0);
        }
        server.expect("BGSAVE");
        assertThat(present(server, SsdValues::value)).hasSizeBetween(1, KEYS / 2);
        await("the snapshot", () -> figure(server, "rdb_bgsave_in_progress") == 0);
        assertThat(server.expect("INFO", "persistence").text()).contains("rdb_last_bgsave_status:ok");
        assertThat(figure(server, "ssd_errors") + figure(server, "ssd_damaged_values"))
                .isPositive();
        fill(server);
        assertThat(present(server, SsdValues::value)).hasSize(KEYS);
        stopAll();
        assertThat(present(start("one"), SsdValues::value)).hasSizeBetween(1, KEYS / 2);
    }
}
