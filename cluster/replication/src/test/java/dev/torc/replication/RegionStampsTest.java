package dev.torc.replication;

import static dev.torc.replication.FollowTest.awaitTrue;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.server.TestClient;
import dev.torc.store.hashing.Slots;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The stamps of replicated keys survive restarts and failovers. */
@Timeout(120)
class RegionStampsTest {
    private static final String[] REGION = {"regions eu=1 us=2", "region eu", "region-replicate *"};

    @TempDir
    Path directory;

    private Node node(String name, String... more) throws IOException {
        String[] lines = new String[REGION.length + more.length];
        System.arraycopy(REGION, 0, lines, 0, REGION.length);
        System.arraycopy(more, 0, lines, REGION.length, more.length);
        return new Node(directory, name, lines);
    }

    private static void write(Node node) throws IOException {
        node.ask("set {r}text v");
        node.ask("set {r}deleted v");
        node.ask("del {r}deleted");
        node.ask("incrby {r}counter 5");
        node.ask("sadd {r}set a b c");
        node.ask("srem {r}set b");
        for (int i = 0; i < 300; i++) {
            node.ask("hset {r}hash field:" + i + " " + i);
        }
        node.ask("pexpire {r}set 1000000");
    }

    /** Returns all events of the keys that {@link #write} has written. */
    private static Map<String, String> events(Node node) throws IOException {
        Map<String, String> events = new TreeMap<>();
        try (TestClient client = node.connect()) {
            String cursor = "0";
            do {
                client.ask("region events " + Slots.of("r".getBytes(StandardCharsets.US_ASCII)) + " " + cursor);
                cursor = client.reply();
                int words = Integer.parseInt(client.reply().substring(1));
                for (int i = 0; i < words; i += 2) {
                    String key = client.reply();
                    // The order of elements in an event does not matter.
                    events.put(
                            key,
                            client.reply()
                                    .chars()
                                    .sorted()
                                    .mapToObj(c -> c + " ")
                                    .reduce("", String::concat));
                }
            } while (!cursor.equals("0"));
        }
        return events;
    }

    @ParameterizedTest
    @ValueSource(strings = {"appendonly yes", "appendonly no"})
    void stampsSurviveARestart(String journal) throws IOException {
        try (Node node = node("node", journal, "save 3600 1")) {
            write(node);
            Map<String, String> before = events(node);
            assertThat(before).hasSize(5);
            node.ask("save");
            node.stop();
            node.start();
            assertThat(events(node)).isEqualTo(before);
            assertThat(node.ask("dbsize")).isEqualTo(":4");
        }
    }

    @Test
    void aReplicaHasTheStampsAndKeepsDeletedKeysDeleted() throws IOException {
        try (Node primary = node("primary");
                Node early = node("early", "replicaof 127.0.0.1 " + primary.port)) {
            awaitTrue(() -> early.info("master_link_status").equals("up"));
            primary.ask("set {r}deleted old");
            String late;
            try (TestClient client = primary.connect()) {
                client.ask("region changed {r}deleted");
                late = client.reply();
            }
            write(primary);
            try (Node copy = node("copy", "replicaof 127.0.0.1 " + primary.port)) {
                for (Node replica : new Node[] {early, copy}) {
                    awaitTrue(() -> replica.ask("dbsize").equals(":4")
                            && events(replica).equals(events(primary)));
                }
            }
            early.ask("replicaof no one");
            try (TestClient client = early.connect()) {
                client.send("*4\r\n$6\r\nregion\r\n$5\r\nmerge\r\n$10\r\n{r}deleted\r\n$" + late.length() + "\r\n"
                        + late + "\r\n");
                assertThat(client.reply()).isEqualTo("*1");
                assertThat(client.reply())
                        .as("a late event is older than the deletion")
                        .isEqualTo(":0");
            }
            assertThat(early.ask("exists {r}deleted")).isEqualTo(":0");
        }
    }
}
