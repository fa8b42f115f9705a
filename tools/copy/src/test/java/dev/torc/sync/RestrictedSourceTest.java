package dev.torc.sync;

import static dev.torc.sync.SyncLab.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.peers.RedisServer;
import dev.torc.transport.TestCertificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Sources that forbid commands, demand TLS and users, or must be read slowly. */
@Large
@Timeout(180)
class RestrictedSourceTest {
    private final SyncLab lab;

    RestrictedSourceTest(@TempDir Path directory) {
        lab = new SyncLab(directory);
    }

    @AfterEach
    void stop() {
        lab.close();
    }

    @ParameterizedTest
    @CsvSource({"redis7, torc", "redis8, valkey9", "valkey9, redis8"})
    void withoutDumpValuesAreReadByTheirTypes(String from, String to) throws IOException {
        RedisServer source = lab.start(from, "--notify-keyspace-events", "E$");
        source.command("ACL", "SETUSER", "default", "-dump", "-psync", "-role", "-config");
        int target = lab.port(to);
        RandomWriter writer = new RandomWriter(source, 12).withFieldTimes();
        writer.write(1_500);
        lab.follow(source.port(), target);
        writer.write(1_500);
        source.command("ZADD", "edges", "-inf", "", "inf", "\0\377", "1e-300", "x".repeat(70_000));
        lab.awaitEqual(source.port(), target);
        assertThat(lab.messages).isEmpty();
    }

    @Test
    void withoutDumpAStreamKeepsItsGroupsAndPendingEntries() throws IOException {
        RedisServer source = lab.start("redis7", "--rename-command", "DUMP", "", "--rename-command", "PSYNC", "");
        RedisServer target = lab.start("redis7");
        for (int i = 1; i <= 5; i++) {
            source.command("XADD", "s", i + "-1", "field" + i % 2, "value");
        }
        source.command("XGROUP", "CREATE", "s", "g", "0");
        source.command("XREADGROUP", "GROUP", "g", "bob", "COUNT", "2", "STREAMS", "s", ">");
        source.command("XREADGROUP", "GROUP", "g", "ann", "COUNT", "1", "STREAMS", "s", ">");
        source.command("XDEL", "s", "2-1", "5-1");
        lab.follow(source.port(), target.port());
        assertThat(target.text("XINFO", "STREAM", "s", "FULL"))
                .contains("bob")
                .isEqualTo(source.text("XINFO", "STREAM", "s", "FULL"));
    }

    @Test
    void withoutDumpTheIdempotentIdsOfAStreamCountAsLost() throws IOException {
        RedisServer source = lab.start("redis8", "--rename-command", "DUMP", "", "--rename-command", "PSYNC", "");
        RedisServer target = lab.start("redis8");
        source.command("XADD", "plain", "*", "f", "v");
        source.command("XADD", "s", "IDMP", "producer", "first", "*", "f", "v");
        lab.follow(source.port(), target.port());
        SyncLab.soon().until(() -> lab.json().contains("\"idempotent-ids\":1"));
        assertThat(target.text("XLEN", "s")).isEqualTo("1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"+psync", "-psync"})
    void theRateIsLimited(String right) throws IOException {
        RedisServer source = lab.start("redis7", "--rdbcompression", "no");
        source.command("ACL", "SETUSER", "default", right);
        for (int i = 0; i < 16; i++) {
            source.command("SET", "key" + i, "x".repeat(10_000));
        }
        int target = lab.port("redis7");
        long startNanos = System.nanoTime();
        assertThat(run(source.port(), target, "--max-rate=100000", "--switch=60"))
                .startsWith("0 ");
        assertThat(Duration.ofNanos(System.nanoTime() - startNanos)).isGreaterThan(Duration.ofMillis(1_400));
    }

    @Test
    void aSourceWhoseSnapshotsFailIsNotAskedForEver() throws IOException {
        RedisServer source = lab.start("redis7", "--repl-diskless-sync", "no");
        Files.createDirectory(Path.of(source.list("CONFIG", "GET", "dir").getLast(), "dump.rdb"));
        assertThat(run(source.port(), lab.port("redis7")))
                .startsWith("1 ")
                .contains("5 snapshots in a row have failed");
    }

    @Test
    void bothSidesHaveTlsAndUsers(@TempDir Path files) throws IOException {
        TestCertificates certificates = TestCertificates.shared();
        List<String> options = new ArrayList<>(List.of("--switch=60"));
        List<RedisServer> sides = new ArrayList<>();
        for (String side : List.of("from", "to")) {
            String port = Integer.toString(FreePort.find());
            RedisServer server = lab.start(
                    "redis7",
                    "--tls-port",
                    port,
                    "--tls-auth-clients",
                    "no",
                    "--tls-cert-file",
                    certificates.get("server").certificateFile().toString(),
                    "--tls-key-file",
                    certificates.get("server").keyFile().toString());
            server.command("ACL", "SETUSER", side, "on", ">secret-" + side, "~*", "&*", "+@all");
            server.command("ACL", "SETUSER", "default", "off");
            sides.add(server);
            options.add("--" + side + "=rediss://" + side + "@localhost:" + port);
            options.add("--" + side + "-password-file=" + Files.writeString(files.resolve(side), "secret-" + side));
            options.add("--" + side + "-tls-trusted=" + certificates.get("ca").certificateFile());
        }
        sides.getFirst().command("SET", "a", "1");
        assertThat(run(options.toArray(String[]::new))).startsWith("0 ").doesNotContain("secret");
        assertThat(sides.getLast().text("GET", "a")).isEqualTo("1");

        Files.writeString(files.resolve("to"), "secret-old");
        assertThat(run(options.toArray(String[]::new)))
                .startsWith("1 ")
                .contains("WRONGPASS")
                .doesNotContain("secret");
    }
}
