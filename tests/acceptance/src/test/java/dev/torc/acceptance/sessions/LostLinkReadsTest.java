package dev.torc.acceptance.sessions;

import static dev.torc.acceptance.sessions.SessionCluster.await;
import static dev.torc.acceptance.sessions.SessionsTest.post;
import static dev.torc.acceptance.sessions.SessionsTest.read;
import static dev.torc.acceptance.sessions.SessionsTest.say;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.sessions.SessionCluster.Machine;
import dev.torc.peers.Large;
import dev.torc.peers.Nightly;
import dev.torc.peers.RespConnection;
import dev.torc.server.session.HeldReplies;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A read changes nothing, so it never gets UNCERTAIN when its primary's link is lost. A write does. */
@Large
@Timeout(300)
class LostLinkReadsTest {
    private static final List<String> READS =
            List.of("GET k", "MGET k k2", "OBJECT ENCODING k", "EVAL_RO return 1 k", "DBSIZE", "PING");

    private final List<RespConnection> connections = new ArrayList<>();

    @AfterEach
    void disconnect() {
        connections.forEach(RespConnection::close);
    }

    private RespConnection connect(int port) throws IOException {
        RespConnection connection = new RespConnection(SessionCluster.HOST, port, 120_000);
        connections.add(connection);
        connection.expect("AUTH", SessionCluster.ADMIN_PASSWORD);
        return connection;
    }

    /** Pipelines the reads and then a write, and discards the replies of the primary. */
    private static void loseReplies(RespConnection client, Machine primary) {
        AtomicBoolean hasRun = new AtomicBoolean();
        primary.network().filter(bytes -> bytes, bytes -> {
            String text = new String(bytes, StandardCharsets.ISO_8859_1);
            if (text.contains("the-value") && !hasRun.getAndSet(true)) {
                primary.network().drop();
                return new byte[0];
            }
            return bytes;
        });
        post(client, String.join(";", READS) + "; INCR n");
        await().untilTrue(hasRun);
    }

    @Test
    void readsWhoseRepliesAreLostAreRepeated(@TempDir Path home) throws IOException {
        try (SessionCluster cluster = new SessionCluster(home)) {
            RespConnection client = connect(cluster.replica().port());
            say(client, "SET k the-value; SET n 0");
            String replies = say(client, String.join(";", READS));

            loseReplies(client, cluster.primary());
            cluster.primary().network().cut();

            assertThat(read(client, READS.size())).isEqualTo(replies);
            assertThat(read(client, 1)).startsWith("-UNCERTAIN");
        }
    }

    /** With these settings, a read waits until a replica has the write that it would show. */
    @Test
    void aReadOfAWriteThatIsNeverConfirmedMovesToTheNextPrimary(@TempDir Path home) throws IOException {
        try (SessionCluster cluster =
                new SessionCluster(home, 3_000, 5_000, "local-reads yes", "min-replicas-to-ack 1")) {
            Machine primary = cluster.primary();
            RespConnection writer = connect(primary.port());
            RespConnection reader = connect(primary.port());
            assertThat(say(writer, "SET k old")).isEqualTo("+OK");
            assertThat(say(reader, "GET k")).isEqualTo("$3 old");

            primary.network().pause();
            post(writer, "SET k new");
            await().until(() -> HeldReplies.areAny(primary.node().server().state()));

            assertThat(say(reader, "GET k")).isEqualTo("$3 old");
            assertThat(read(writer, 1)).startsWith("-UNCERTAIN");
        }
    }

    /** Takes the proxy's patience of 30 seconds. */
    @Nightly
    @Test
    void readsAreNotExecutedIfNoPrimaryTakesOver(@TempDir Path home) throws IOException {
        try (SessionCluster cluster = new SessionCluster(home)) {
            Machine primary = cluster.primary();
            RespConnection client = connect(cluster.replica().port());
            client.expect("SET", "k", "the-value");
            cluster.stopManager();

            loseReplies(client, primary);
            cluster.kill(primary);

            READS.forEach(command -> assertThat(read(client, 1)).as(command).startsWith("-ERR not executed"));
            assertThat(read(client, 1)).startsWith("-UNCERTAIN");
        }
    }
}
