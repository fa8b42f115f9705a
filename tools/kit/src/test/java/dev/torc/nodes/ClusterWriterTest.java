package dev.torc.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.store.Slots;
import dev.torc.topology.Node;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Large collections reach a node in pieces: one RESTORE would hold it for a second. */
class ClusterWriterTest {
    private static final int ENTRIES = 30_000;
    private static final long EXPIRE_AT_MS = 4_000_000_000_000L;

    @TempDir
    private Path directory;

    private LocalServers servers;
    private Node source;
    private Node target;

    @BeforeEach
    void startServers() throws IOException {
        servers = new LocalServers(directory);
        source = servers.start();
        target = servers.start();
    }

    @ParameterizedTest
    @ValueSource(strings = {"RPUSH", "SADD", "HSET", "ZADD"})
    void aLargeCollectionGoesInPieces(String command) throws IOException {
        try (LocalServers _ = servers) {
            byte[] payload = fill(command);
            write(payload, EXPIRE_AT_MS, true);
            ask(source, "PEXPIREAT", "large", Long.toString(EXPIRE_AT_MS));
            assertThat(ask(target, "DEBUG", "DIGEST")).isEqualTo(ask(source, "DEBUG", "DIGEST"));
            assertThat(ask(target, "PEXPIRETIME", "large")).isEqualTo(Long.toString(EXPIRE_AT_MS));
            assertThat(ask(target, "DBSIZE")).isEqualTo("1");
            assertThat(ask(target, "INFO", "commandstats")).doesNotContain("cmdstat_restore:");
        }
    }

    @Test
    void aKeyThatIsThereStaysUnlessItIsToBeReplaced() throws IOException {
        try (LocalServers _ = servers) {
            byte[] payload = fill("HSET");
            ask(target, "SET", "large", "mine");
            assertThat(write(payload, 0, false)).isEqualTo(1);
            assertThat(ask(target, "GET", "large")).isEqualTo("mine");
            assertThat(write(payload, 0, true)).isZero();
            assertThat(ask(target, "HLEN", "large")).isEqualTo(Integer.toString(ENTRIES));
            assertThat(ask(target, "TTL", "large")).isEqualTo("-1");
            assertThat(write(payload, 1, true)).isZero();
            assertThat(ask(target, "DBSIZE")).as("it has expired").isEqualTo("0");
        }
    }

    /** Returns how many keys were kept. */
    private long write(byte[] payload, long expireAtMs, boolean replaces) throws IOException {
        byte[] key = "large".getBytes(StandardCharsets.US_ASCII);
        try (ClusterWriter writer = new ClusterWriter(LocalServers.ACCESS, () -> _ -> target, _ -> target, replaces)) {
            writer.add(Slots.of(key), key, expireAtMs, payload);
            writer.finish();
            return writer.kept();
        }
    }

    /** Returns what DUMP says of a collection in the source. */
    private byte[] fill(String command) throws IOException {
        try (NodeClient client = LocalServers.ACCESS.connect(source)) {
            for (int i = 0; i < ENTRIES; i += 1000) {
                List<String> words = new ArrayList<>(List.of(command, "large"));
                for (int j = i; j < i + 1000; j++) {
                    if (command.equals("ZADD")) {
                        words.add(j == 0 ? "-inf" : Double.toString(j / 7.0));
                    }
                    words.add("entry-" + j);
                    if (command.equals("HSET")) {
                        words.add("value-" + j);
                    }
                }
                client.call(words.toArray(String[]::new));
            }
            client.send("DUMP".getBytes(StandardCharsets.US_ASCII), "large".getBytes(StandardCharsets.US_ASCII));
            return client.answer().bytes();
        }
    }

    private static String ask(Node node, String... words) throws IOException {
        return LocalServers.ask(node, words);
    }
}
