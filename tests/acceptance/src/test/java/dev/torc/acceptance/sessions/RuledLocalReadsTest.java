package dev.torc.acceptance.sessions;

import static dev.torc.acceptance.sessions.SessionCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import dev.torc.peers.Nightly;
import dev.torc.peers.RespConnection;
import dev.torc.protocol.client.InfoReply;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Local reads stay fresh while placement rules take keys to and from the replica's shard. */
@Large
class RuledLocalReadsTest {
    private static final List<String> KEYS =
            IntStream.range(0, 40).mapToObj(i -> i % 4 + ":" + i).toList();

    private int round;

    private static RespConnection connect(int port) throws IOException {
        RespConnection connection = new RespConnection(SessionCluster.HOST, port, 120_000);
        connection.expect("AUTH", SessionCluster.ADMIN_PASSWORD);
        return connection;
    }

    private static long served(RespConnection replica) {
        return InfoReply.parse(replica.expect("INFO", "replication").text()).number("local_reads_served");
    }

    private String assertFresh(RespConnection writer, RespConnection reader) {
        String value = "v" + round++;
        for (String key : KEYS) {
            writer.expect("SET", key, value);
            assertThat(reader.expect("GET", key).text()).as(key).isEqualTo(value);
        }
        return value;
    }

    @Nightly
    @Test
    void readsReflectEachWriteWhileRulesChange(@TempDir Path home) throws IOException {
        try (SessionCluster cluster = new SessionCluster(home, "local-reads yes")) {
            SessionCluster.Machine primary = cluster.primary();
            SessionCluster.Machine replica = cluster.replica();
            cluster.addShard(1);
            try (RespConnection admin = connect(primary.node().port());
                    RespConnection writer = connect(primary.port());
                    RespConnection reader = connect(replica.port());
                    RespConnection counters = connect(replica.node().port())) {
                for (String change : List.of("ADD", "REMOVE")) {
                    CompletableFuture<Void> rules = CompletableFuture.runAsync(
                            () -> IntStream.range(0, 4)
                                    .forEach(i -> admin.expect("TORC", "PLACEMENT", change, "0", "PREFIX", i + ":")),
                            Thread::startVirtualThread);
                    await().pollInSameThread().until(() -> {
                        assertFresh(writer, reader);
                        return rules.isDone();
                    });
                    rules.join();
                    long before = served(counters);
                    String value = assertFresh(writer, reader);
                    await().pollInSameThread().until(() -> {
                        assertThat(KEYS)
                                .allMatch(
                                        key -> reader.expect("GET", key).text().equals(value));
                        return served(counters) > before;
                    });
                }
            }
        }
    }
}
