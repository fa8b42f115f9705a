package dev.torc.acceptance.compression;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.TestedTorc;
import dev.torc.acceptance.ssd.SsdValues;
import dev.torc.backup.BackupCommand;
import dev.torc.backup.RestoreCommand;
import dev.torc.peers.Large;
import dev.torc.peers.RedisServer;
import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import dev.torc.savings.CompressionCommand;
import dev.torc.server.RunningServer;
import dev.torc.store.compression.Dictionaries;
import dev.torc.store.compression.Dictionary;
import dev.torc.sync.SyncCommand;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.zip.DeflaterInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

@Large
@Timeout(300)
class CompressedServerTest {
    @TempDir
    private Path home;

    private RunningServer start(String name, String... lines) throws IOException {
        return TestedTorc.inThisJvm(
                Files.createDirectories(home.resolve(name)),
                "maxmemory " + TripleData.MEMORY_BYTES,
                "maxmemory-policy allkeys-lru",
                "save \"\"",
                String.join("\n", lines));
    }

    private RunningServer filled(String... lines) throws IOException {
        RunningServer server = start("source", lines);
        TripleData.fill(server.client());
        return server;
    }

    private RunningServer filledWithoutCompression() throws IOException {
        RunningServer server = start("source", "compression no", "maxmemory 0");
        TripleData.send(server.client(), i -> List.of("SET", "record:" + i, TripleData.value(i)));
        return server;
    }

    private static void awaitFullSync(RunningServer replica) {
        SsdValues.await(
                "the full sync",
                () -> replica.client().expect("INFO", "replication").text().contains("master_link_status:up"));
    }

    private static void assertIntact(RunningServer server) {
        assertThat(TripleData.intactKeys(server.client())).isEqualTo(TripleData.KEYS);
    }

    private static String torc(int exitCode, Object command, String... arguments) {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text);
        assertThat(new CommandLine(command).setOut(out).setErr(out).execute(arguments))
                .as(text::toString)
                .isEqualTo(exitCode);
        return text.toString();
    }

    @ParameterizedTest
    @CsvSource({
        "yes, PING, auto",
        "yes, BGREWRITEAOF, auto",
        "no, SAVE, auto",
        "yes, BGREWRITEAOF, yes",
        "yes, BGREWRITEAOF, no",
        "no, SAVE, no"
    })
    void aRestartLosesNothing(String appendOnly, String lastCommand, String compressionAfterwards) throws IOException {
        try (RunningServer server = filled("appendonly " + appendOnly)) {
            server.client().expect("CONFIG", "SET", "compression", compressionAfterwards);
            assertIntact(server);
            server.client().expect(lastCommand);
            SsdValues.await("the rewrite", () -> SsdValues.figure(server.client(), "aof_rewrite_in_progress") == 0);
        }
        try (RunningServer server =
                start("source", "appendonly " + appendOnly, "compression " + compressionAfterwards)) {
            assertIntact(server);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"auto", "yes", "no"})
    void aFullSyncAndAFailoverLoseNothing(String compression) throws IOException {
        try (RunningServer primary = filled();
                RunningServer replica =
                        start("replica", "compression " + compression, "replicaof 127.0.0.1 " + primary.port())) {
            awaitFullSync(replica);
            replica.client().expect("REPLICAOF", "NO", "ONE");
            assertIntact(replica);
        }
    }

    @Test
    void compressionThatWasTurnedOnAtRunTimeReachesAReplicaAndARestart() throws IOException {
        try (RunningServer primary = start("source", "compression no", "appendonly yes");
                RunningServer replica = start("replica", "compression no", "replicaof 127.0.0.1 " + primary.port())) {
            awaitFullSync(replica);
            primary.client().expect("CONFIG", "SET", "compression", "yes");
            TripleData.fill(primary.client());
            SsdValues.await(
                    "replication", () -> replica.server().state().keyspace().size() == TripleData.KEYS);
            replica.client().expect("REPLICAOF", "NO", "ONE");
            assertIntact(replica);
            assertThat(SsdValues.figure(replica.client(), "compression_enabled"))
                    .isOne();
        }
        try (RunningServer restarted = start("source", "compression no", "appendonly yes")) {
            assertIntact(restarted);
            assertThat(SsdValues.figure(restarted.client(), "compression_enabled"))
                    .isZero();
        }
    }

    @Test
    void dataThatWasNeverCompressedReachesSmallerServersWhole() throws IOException {
        String backups = home.resolve("backups").toString();
        try (RunningServer source = filledWithoutCompression();
                RunningServer replica = start("replica", "replicaof 127.0.0.1 " + source.port());
                RunningServer restored = start("restored");
                RunningServer synced = start("synced")) {
            awaitFullSync(replica);
            replica.client().expect("REPLICAOF", "NO", "ONE");
            assertIntact(replica);
            torc(0, new BackupCommand(), "--server", source.address(), "--to", backups);
            torc(0, new RestoreCommand(), "--from", backups, "--server", restored.address());
            assertIntact(restored);
            torc(0, new SyncCommand(), "--from", source.address(), "--to", synced.address(), "--once");
            assertIntact(synced);
        }
    }

    @Test
    void aDictionaryWithoutAnAgeLeavesMemoryAndDisk() throws IOException {
        byte[] old;
        try (RunningServer server = filled("appendonly yes", "auto-aof-rewrite-percentage 0")) {
            old = dictionaries(server).current().bytes();
            Dictionary.stamp(old, 0);
            server.client().expect("BGREWRITEAOF");
            SsdValues.await("the rewrite", () -> isOnDisk(old));
        }
        try (RunningServer server = start("source", "appendonly yes", "auto-aof-rewrite-percentage 0")) {
            SsdValues.await("another rewrite", () -> !isOnDisk(old));
            assertThat(dictionaries(server).trainingTimes()).isNotEmpty().doesNotContain(0L);
            assertIntact(server);
        }
    }

    private static Dictionaries dictionaries(RunningServer server) {
        return Objects.requireNonNull(server.server().state().keyspace().compression())
                .dictionaries();
    }

    /** Looks for a dictionary's header, which a block's compression leaves as it is. */
    private boolean isOnDisk(byte[] dictionary) {
        String header = new String(dictionary, 0, 8, StandardCharsets.ISO_8859_1);
        try (Stream<Path> files = Files.list(home.resolve("source/appendonlydir"))) {
            for (Path file : files.toList()) {
                if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(header)) {
                    return true;
                }
            }
            return false;
        } catch (NoSuchFileException _) {
            return isOnDisk(dictionary); // a rewrite has just ended
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void aReplicaThatLacksRoomForPlainDataKeepsEverythingAndWarns() throws IOException {
        try (RunningServer primary = filledWithoutCompression();
                RunningServer replica = start("replica", "compression no", "replicaof 127.0.0.1 " + primary.port())) {
            awaitFullSync(replica);
            assertThat(replica.server()
                            .state()
                            .keyspace()
                            .memory()
                            .excessWarning()
                            .orElseThrow())
                    .contains("evict keys", "compression auto");
            replica.client().expect("CONFIG", "SET", "compression", "auto");
            replica.client().expect("REPLICAOF", "NO", "ONE");
            assertIntact(replica);
        }
    }

    @Test
    void aRestoreLosesNothingOrFails() throws IOException {
        String backups = home.resolve("backups").toString();
        try (RunningServer source = filled();
                RunningServer target = start("target", "compression no", "user default on nopass ~* &* +@all -config");
                RunningServer small =
                        start("small", "compression no", "user default on nopass ~* &* +@all -entry|compressed")) {
            torc(0, new BackupCommand(), "--server", source.address(), "--to", backups);
            torc(0, new RestoreCommand(), "--from", backups, "--server", target.address());
            assertIntact(target);
            assertThat(torc(1, new RestoreCommand(), "--from", backups, "--server", small.address()))
                    .contains("evicted", "compression auto");
        }
    }

    @Test
    void aSyncTurnsCompressionOnAtATargetThatNeedsIt() throws IOException {
        try (RunningServer source = filled();
                RunningServer target = start("target", "compression no");
                RunningServer replica = start("replica", "compression no", "replicaof 127.0.0.1 " + target.port())) {
            awaitFullSync(replica);
            assertThat(torc(0, new SyncCommand(), "--from", source.address(), "--to", target.address(), "--once"))
                    .contains("will compress");
            assertIntact(target);

            SsdValues.await(
                    "replication", () -> replica.server().state().keyspace().size() == TripleData.KEYS);
            replica.client().expect("REPLICAOF", "NO", "ONE");
            assertIntact(replica);
        }
    }

    @Test
    void readingExpiringAndRenamingAllKeysDoesNotInflateThem() throws IOException {
        try (RunningServer server = filled()) {
            server.client()
                    .expect(
                            "CONFIG",
                            "SET",
                            "compression",
                            "no",
                            "maxmemory",
                            Long.toString(SsdValues.figure(server.client(), "used_memory") * 27 / 25));
            for (String command : List.of(
                    "GETRANGE $ 0 9",
                    "BITCOUNT $",
                    "DUMP $",
                    "OBJECT ENCODING $",
                    "GETEX $ EX 900",
                    "RENAME $ new$",
                    "RENAME new$ $")) {
                assertThat(TripleData.send(
                                server.client(),
                                i -> List.of(command.replace("$", "record:" + i).split(" "))))
                        .noneMatch(RespReply::isError);
            }
            assertIntact(server);
        }
    }

    @Test
    void writesAreRefusedOnlyWhenEverythingIsCompressed() throws IOException {
        try (RunningServer server =
                start("source", "maxmemory " + TripleData.MEMORY_BYTES / 3, "maxmemory-policy noeviction")) {
            List<RespReply> replies = TripleData.send(
                    server.client(),
                    i -> List.of(
                            "EVAL",
                            "return redis.call('SET', KEYS[1], ARGV[1])",
                            "1",
                            "record:" + i,
                            TripleData.value(i)));
            assertThat(replies.subList(0, TripleData.KEYS / 3)).noneMatch(RespReply::isError);
            assertThat(replies.getLast().text()).contains("OOM");
        }
    }

    @Test
    void theEstimateAgainstRedisPredictsWhatTorcSaves() throws IOException {
        try (RunningServer server = filled();
                RedisServer redis = RedisServer.start(home);
                RespConnection client = new RespConnection("127.0.0.1", redis.port())) {
            String address = "127.0.0.1:" + redis.port();
            assertThat(torc(0, new CompressionCommand(), "--server", address)).contains("no keys");
            client.expect("HSET", "hash", "field", "value");
            client.expect("SELECT", "3");
            TripleData.send(client, i -> List.of("SET", "record:" + i, TripleData.value(i)));
            String json = torc(0, new CompressionCommand(), "--server", address, "--samples", "1000", "--json");
            long saved = SsdValues.figure(server.client(), "compression_plain_bytes")
                    - SsdValues.figure(server.client(), "compression_stored_bytes");
            assertThat(json).contains("record:*");
            assertThat(Long.parseLong(json.replaceFirst("(?s).*\"saved_bytes\": *(\\d+).*", "$1")))
                    .isBetween(saved * 19 / 20, saved * 21 / 20);
        }
    }

    @Test
    void theEstimateCoversHashesAndDocumentsAndNoticesClientsThatCompress() throws IOException {
        try (RunningServer server = start("source", "compression no", "maxmemory 0")) {
            for (int i = 0; i < 200; i++) {
                server.client().expect("HSET", "session:" + i, "data", TripleData.value(i));
                server.client().expect("JSON.SET", "product:" + i, "$", TripleData.value(200 + i));
            }
            assertThat(torc(0, new CompressionCommand(), "--server", server.address()))
                    .containsPattern("(?m)^session:.* [3-9]\\.\\d$")
                    .containsPattern("(?m)^product:.* [3-9]\\.\\d$")
                    .doesNotContain("already");

            for (int i = 0; i < 200; i++) {
                try (InputStream zlib = new DeflaterInputStream(
                        new ByteArrayInputStream(TripleData.value(i).getBytes(StandardCharsets.ISO_8859_1)))) {
                    server.client()
                            .expect(
                                    "SET",
                                    "view:" + i,
                                    "header" + new String(zlib.readAllBytes(), StandardCharsets.ISO_8859_1));
                }
            }
            assertThat(torc(0, new CompressionCommand(), "--server", server.address()))
                    .contains("Clients already compress");

            for (int i = 0; i < 200; i++) {
                server.client()
                        .expect(
                                "EVAL",
                                "redis.call('HSET', KEYS[1], 'tags', ARGV[1], 'data', redis.call('GETDEL', KEYS[1]))",
                                "1",
                                "view:" + i,
                                "node:7 ".repeat(50));
            }
            assertThat(torc(0, new CompressionCommand(), "--server", server.address()))
                    .contains("Clients already compress");
        }
    }

    @Test
    void restrictedUsersSeeThePlainSizeAndWatchersSeeNoChange() throws IOException {
        try (RunningServer server = start("source", "compression no", "user shop on nopass ~page +@all");
                RespConnection shop = server.newConnection()) {
            shop.expect("AUTH", "shop", "any");
            shop.expect("SET", "page", "x".repeat(1_000));
            RespReply plain = shop.expect("MEMORY", "USAGE", "page");
            shop.expect("WATCH", "page");
            server.client().expect("CONFIG", "SET", "compression", "yes");
            TripleData.settle(server.client());
            assertThat(Long.parseLong(
                            server.client().expect("MEMORY", "USAGE", "page").text()))
                    .isLessThan(Long.parseLong(plain.text()) - 900);
            shop.expect("MULTI");
            shop.expect("MEMORY", "USAGE", "page");
            long seen = Long.parseLong(shop.expect("EXEC").items().getFirst().text());
            assertThat(seen - Long.parseLong(plain.text()))
                    .as("the allocator's rounding")
                    .isBetween(-16L, 0L);
        }
    }
}
