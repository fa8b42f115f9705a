package dev.torc.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.torc.peers.Large;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a server loads at its start, by the files that are there. */
class RestartTest extends PersistenceFixture {
    @Large
    @ParameterizedTest
    @ValueSource(strings = {"always", "everysec", "no"})
    void aRestartBringsBackWhatTheJournalHas(String policy) throws IOException {
        String digest;
        String fsync = "appendfsync " + policy;
        try (RunningServer server = start(JOURNAL, fsync);
                TestClient client = server.connect()) {
            for (int i = 0; i < 1000; i++) {
                client.ask("set key:" + i + " value:" + i);
            }
            client.ask("mset a 1 b 2 c 3");
            client.ask("incrbyfloat a 0.5");
            client.ask("append key:1 tail");
            client.ask("setrange key:2 30 far");
            client.ask("expire key:3 1000");
            client.ask("persist key:3");
            client.ask("pexpireat key:4 99999999999999");
            client.ask("del key:5 key:6");
            client.ask("rename key:7 seven");
            client.ask("select 3");
            client.ask("set other 1");
            client.ask("swapdb 3 4");
            client.ask("select 5");
            client.ask("set gone 1");
            client.ask("flushdb");
            client.ask("setex soon 100 x");
            digest = client.ask("debug digest");
        }
        try (RunningServer server = start(JOURNAL, fsync);
                TestClient client = server.connect()) {
            assertThat(client.ask("debug digest")).isEqualTo(digest);
            assertThat(client.ask("get key:1")).isEqualTo("value:1tail");
            client.ask("set after 1");
        }
        try (RunningServer server = start(JOURNAL, fsync);
                TestClient client = server.connect()) {
            assertThat(client.ask("get after")).isEqualTo("1");
        }
    }

    @Test
    void aSnapshotIsLoadedWithoutAJournal() throws IOException {
        StandingClock clock = new StandingClock();
        String digest;
        try (RunningServer server = new RunningServer(directory, clock, SNAPSHOT);
                TestClient client = server.connect()) {
            client.ask("debug populate 5000 key 40");
            client.ask("setex volatile 1000 1");
            client.ask("set past 1 px 3000");
            assertThat(client.ask("save")).isEqualTo("+OK");
            assertThat(client.info("rdb_changes_since_last_save")).isEqualTo("0");
            digest = client.ask("debug digest");
            client.ask("set unsaved 1");
            assertThat(client.info("rdb_changes_since_last_save")).isEqualTo("1");
            clock.advance(4_000);
            await().untilAsserted(() -> assertThat(client.ask("exists past")).isEqualTo(":0"));
        }
        try (RunningServer server = new RunningServer(directory, clock, SNAPSHOT);
                TestClient client = server.connect()) {
            assertThat(client.ask("exists unsaved past")).isEqualTo(":0");
            assertThat(client.ask("dbsize")).isEqualTo(":5001");
            assertThat(client.ask("ttl volatile")).isNotEqualTo(":-1");
            assertThat(client.info("rdb_last_load_keys_expired")).isEqualTo("1");
            client.ask("set past 1 px 99999999");
            assertThat(client.ask("debug digest")).isEqualTo(digest);
        }
    }

    @Test
    void aDumpThatIsLoadedInPartStaysBesideTheNextOne() throws IOException {
        byte[] dump = HexFormat.of()
                .parseHex(
                        "524544495330303131" // REDIS0011
                                + "fa056374696d65c2" + "40e20100" // ctime 123456
                                + "fe00" + "00016b0176" // k = v
                                + "07036d6f64" + "810000000000000001" + "00" // mod = an empty value of a module
                                + "ff" + "0000000000000000");
        Files.write(directory.resolve("dump.rdb"), dump);
        assertThatThrownBy(() -> start(SNAPSHOT)).hasMessageContaining("mod").hasMessageContaining("starts without");
        for (int i = 0; i < 2; i++) {
            try (RunningServer server = start(SNAPSHOT, "snapshot-skip-unsupported yes");
                    TestClient client = server.connect()) {
                assertThat(client.ask("get k")).isEqualTo("v");
                if (i == 1) {
                    assertThat(client.ask("save")).isEqualTo("+OK");
                }
            }
        }
        assertThat(directory.resolve("dump.rdb.kept-123456")).hasBinaryContent(dump);
        start(SNAPSHOT).close();
    }

    @Test
    void aFlippedBitInADumpIsReportedAsDamage() throws IOException {
        try (RunningServer server = start(SNAPSHOT);
                TestClient client = server.connect()) {
            client.ask("set the-key v");
            client.ask("save");
        }
        Path file = directory.resolve("dump.rdb");
        byte[] intact = Files.readAllBytes(file);
        int version = "REDIS00".length();
        int valueType = new String(intact, StandardCharsets.ISO_8859_1).indexOf("the-key") - 2;
        for (int offset : List.of(version, valueType)) {
            byte[] damaged = intact.clone();
            damaged[offset] ^= (byte) (offset == version ? 0x04 : 0x40);
            Files.write(file, damaged);

            assertThatThrownBy(() -> start(SNAPSHOT)).hasMessageContainingAll("dump.rdb", "is damaged", "backup");
        }
    }

    @Test
    void aJournalBeginsWithTheSnapshotThatIsThere() throws IOException {
        try (RunningServer server = start(SNAPSHOT);
                TestClient client = server.connect()) {
            client.ask("set from snapshot");
            client.ask("save");
        }
        try (RunningServer server = start(SNAPSHOT, JOURNAL);
                TestClient client = server.connect()) {
            assertThat(client.ask("get from")).isEqualTo("snapshot");
            client.ask("set from journal");
        }
        try (RunningServer server = start(SNAPSHOT, JOURNAL);
                TestClient client = server.connect()) {
            assertThat(client.ask("get from")).isEqualTo("journal");
        }
    }

    /** The append-only file is newer than the dump. Without it the server would start with less data than Redis had. */
    @Test
    void anAppendOnlyFileOfRedisIsRefusedUntilThereIsABase() throws IOException {
        Files.createDirectories(journal);
        Path manifest = Files.writeString(
                journal.resolve("appendonly.aof.manifest"), "file appendonly.aof.1.incr.aof seq 1 type i\n");
        assertThatThrownBy(() -> start(SNAPSHOT, JOURNAL).close())
                .isInstanceOf(IOException.class)
                .hasMessageContaining("append-only file '" + manifest + "' is Redis's");
        Files.delete(manifest);
        Path single = Files.createFile(directory.resolve("appendonly.aof"));
        assertThatThrownBy(() -> start(SNAPSHOT, JOURNAL).close()).hasMessageContaining("'" + single + "' is Redis's");
        Files.delete(single);
        start(SNAPSHOT, JOURNAL).close();
        Files.createFile(manifest);
        Files.createFile(single);
        start(SNAPSHOT, JOURNAL).close();
    }

    @Test
    void aPersistedKeyOutlivesTheExpiryThatTheBaseHas() throws IOException {
        StandingClock clock = new StandingClock();
        try (RunningServer server = new RunningServer(directory, clock, JOURNAL);
                TestClient client = server.connect()) {
            client.ask("set key value px 1500");
            client.ask("bgrewriteaof");
            awaitInfo(client, "aof_rewrite_in_progress", "0");
            client.ask("persist key");
        }
        clock.advance(3_000);
        try (RunningServer server = new RunningServer(directory, clock, JOURNAL);
                TestClient client = server.connect()) {
            assertThat(client.ask("get key")).isEqualTo("value");
        }
    }

    @Test
    void keysAreAsOldAsTheBaseSays() throws Exception {
        String policy = "maxmemory-policy allkeys-lru";
        try (RunningServer server = start(JOURNAL, policy);
                TestClient client = server.connect()) {
            client.ask("set key value");
            client.ask("restore old 0 " + quoted(client.ask("dump key")) + " idletime 5000");
            assertThat(seconds(client.ask("object idletime old"))).isBetween(5000, 7000);
            client.ask("bgrewriteaof");
            awaitInfo(client, "aof_rewrite_in_progress", "0");
        }
        try (RunningServer server = start(JOURNAL, policy);
                TestClient client = server.connect()) {
            assertThat(seconds(client.ask("object idletime old"))).isBetween(5000, 9000);
            assertThat(seconds(client.ask("object idletime key"))).isBetween(0, 1000);
        }
    }

    /** Quotes a text for an inline request. */
    private static String quoted(String bytes) {
        StringBuilder text = new StringBuilder("\"");
        bytes.chars().forEach(c -> text.append("\\x%02x".formatted(c)));
        return text.append('"').toString();
    }

    private static int seconds(String reply) {
        return Integer.parseInt(reply.substring(1));
    }

    @Test
    void aDirectoryIsUsedByOneServer() throws IOException {
        try (RunningServer server = start(JOURNAL)) {
            assertThat(server.server().isOpen()).isTrue();
            assertThatThrownBy(() -> start(JOURNAL)).hasMessageContaining("appendonlydir");
        }
    }

    @Test
    void damageIsRefusedOrSetAside() throws IOException {
        try (RunningServer server = start(JOURNAL);
                TestClient client = server.connect()) {
            for (int i = 0; i < 100; i++) {
                client.ask("set key:" + i + " value");
            }
            awaitInfo(client, "aof_pending_bio_fsync", "0");
            client.ask("set last value");
        }
        Path file = onlyLog();
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length / 2] ^= 1;
        Files.write(file, bytes);

        assertThatThrownBy(() -> start(JOURNAL))
                .hasMessageContaining(file.getFileName().toString())
                .hasMessageContaining("offset");
        try (RunningServer server = start(JOURNAL, "journal-load-damaged yes");
                TestClient client = server.connect()) {
            assertThat(client.ask("exists key:0")).isEqualTo(":1");
            assertThat(client.ask("exists last")).isEqualTo(":0");
            client.ask("set new 1");
        }
        assertThat(journalFiles()).anyMatch(name -> name.endsWith(".damaged"));
        try (RunningServer server = start(JOURNAL);
                TestClient client = server.connect()) {
            assertThat(client.ask("exists key:0 new")).isEqualTo(":2");
        }
    }

    @Test
    void aTornTailIsCutUnlessThatIsForbidden() throws IOException {
        try (RunningServer server = start(JOURNAL);
                TestClient client = server.connect()) {
            client.ask("set whole 1");
            client.ask("set torn 1");
        }
        Path file = onlyLog();
        byte[] bytes = Files.readAllBytes(file);
        Files.write(file, Arrays.copyOf(bytes, bytes.length - 3));

        assertThatThrownBy(() -> start(JOURNAL, "aof-load-truncated no"))
                .hasMessageContaining("53 bytes from offset ")
                .hasMessageContaining("frame of 56 bytes, padding included (expected: at most the 53 that follow)");
        try (RunningServer server = start(JOURNAL);
                TestClient client = server.connect()) {
            assertThat(client.ask("exists whole")).isEqualTo(":1");
            assertThat(client.ask("exists torn")).isEqualTo(":0");
        }
    }

    private Path onlyLog() throws IOException {
        List<String> logs = journalFiles().stream()
                .filter(name -> name.startsWith("journal-"))
                .toList();
        assertThat(logs).hasSize(1);
        return journal.resolve(logs.getFirst());
    }
}
