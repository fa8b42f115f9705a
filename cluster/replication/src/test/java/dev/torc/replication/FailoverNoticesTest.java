package dev.torc.replication;

import static dev.torc.server.Notices.listening;
import static dev.torc.server.Notices.notice;
import static dev.torc.server.Notices.overTls;
import static dev.torc.server.Notices.tlsLines;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.server.TestClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A server outside a cluster tells its clients of a FAILOVER. */
@Large
class FailoverNoticesTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    Path directory;

    /** A window ends by itself too. Only the second failover shows that the first one has ended its cause. */
    @Test
    void eachFailoverHasABeginningAndAnEnd() throws IOException {
        try (Node first = new Node(directory, "first");
                Node second = new Node(directory, "second");
                TestClient client = listening(first.connect())) {
            client.ask("client maint_notifications on moving-endpoint-type none"); // so it stays here
            second.follow(first);
            failOver(first, second);
            assertThat(notice(client)).startsWith("FAILING_OVER :1 ");
            assertThat(notice(client)).startsWith("FAILED_OVER :2 ");
            assertThat(client.ask("set a 1")).startsWith("-READONLY");

            failOver(second, first);
            failOver(first, second);
            assertThat(notice(client)).startsWith("FAILING_OVER :3 ");
            assertThat(notice(client)).startsWith("FAILED_OVER :4 ");
        }
    }

    @Test
    void aWriteOfAClientThatHasMovedWaitsUntilTheReplicaLeads() throws IOException {
        try (Node primary = new Node(directory, "primary");
                Node replica = new Node(directory, "replica");
                TestClient operator = listening(primary.connect());
                TestClient arrived = replica.connect()) {
            link(replica, primary, primary.port);
            try (TestClient leaving = listening(primary.connect())) {
                assertThat(operator.ask("failover")).isEqualTo("+OK");
                assertMoved(leaving, replica.port);
                assertThat(leaving.ask("incr a")).isEqualTo(":1");
                beginToWait(arrived);
            }

            // The reply may come before or after the four lines of the notice.
            assertThat(List.of(arrived.reply(), arrived.reply(), arrived.reply(), arrived.reply(), arrived.reply()))
                    .contains(":2", "FAILED_OVER");
            assertThat(notice(operator)).startsWith("FAILING_OVER");
            assertThat(notice(operator)).startsWith("FAILED_OVER");
            assertThat(operator.ask("ping"))
                    .as("no MOVING for who sent FAILOVER")
                    .isEqualTo("+PONG");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"abort", "time-out", "no word from the primary"})
    void clientsAreSentBackIfTheReplicaDoesNotLead(String end) throws IOException {
        try (Node primary = new Node(directory, "primary");
                Node replica = new Node(directory, "replica");
                TestClient arrived = replica.connect()) {
            link(replica, primary, primary.port);
            try (TestClient leaving = listening(primary.connect())) {
                primary.ask(end.equals("time-out") ? "failover timeout 1" : "failover");
                assertMoved(leaving, replica.port);
                cutLink(replica, primary);
                beginToWait(arrived);
            }

            if (end.equals("abort")) {
                primary.ask("failover abort");
            }

            assertSentBack(arrived, primary.port);
            primary.ask("failover abort");
            assertThat(primary.ask("incr a")).isEqualTo(":1");
        }
    }

    /** Without MOVING, node-redis would stay at the replica for ever. */
    @Test
    void aClientThatArrivesAfterTheAbortIsSentBackWhenItWrites() throws IOException {
        try (Node primary = new Node(directory, "primary");
                Node replica = new Node(directory, "replica");
                TestClient leaving = listening(primary.connect());
                TestClient early = replica.connect();
                TestClient late = replica.connect()) {
            link(replica, primary, primary.port);
            primary.ask("failover");
            assertMoved(leaving, replica.port);
            cutLink(replica, primary);
            beginToWait(early);
            primary.ask("failover abort");
            assertSentBack(early, primary.port);

            assertThat(listening(late).ask("exists a")).isEqualTo(":0");
            assertThat(late.ask("ping")).as("a reader may stay").isEqualTo("+PONG");
            assertThat(late.ask("incr a")).startsWith("-READONLY");
            assertThat(notice(late)).startsWith("MOVING").endsWith(" 127.0.0.1:" + primary.port);
        }
    }

    @Test
    void movingNamesThePortsForTlsThereAndBack() throws IOException {
        int primaryTls = FreePort.find();
        int replicaTls = FreePort.find();
        try (Node primary = new Node(directory, "primary", tlsLines(primaryTls, "tls-replication yes"));
                Node replica = new Node(directory, "replica", tlsLines(replicaTls, "tls-replication yes"));
                TestClient plain = listening(primary.connect());
                TestClient leaving = listening(overTls(primaryTls));
                TestClient arrived = overTls(replicaTls)) {
            assertThat(arrived.ask("ping")).isEqualTo("+PONG");
            link(replica, primary, primaryTls);

            primary.ask("failover");
            assertMoved(leaving, replicaTls);
            cutLink(replica, primary);
            beginToWait(arrived);
            primary.ask("failover abort");

            assertSentBack(arrived, primaryTls);
            assertThat(notice(plain)).startsWith("FAILING_OVER");
            assertThat(notice(plain)).startsWith("FAILED_OVER");
            assertThat(plain.ask("ping")).as("no MOVING without TLS").isEqualTo("+PONG");
        }
    }

    private static void link(Node replica, Node primary, int port) throws IOException {
        replica.ask("replicaof 127.0.0.1 " + port);
        await().atMost(PATIENCE)
                .until(() ->
                        replica.isLinked() && primary.ask("info replication").contains("state=online"));
    }

    /** Keeps the failover from ending well. */
    private static void cutLink(Node replica, Node primary) throws IOException {
        assertThat(replica.ask("config set masteruser nobody masterauth wrong")).isEqualTo("+OK");
        primary.ask("client kill type replica");
    }

    private static void assertMoved(TestClient client, int port) throws IOException {
        assertThat(notice(client)).startsWith("FAILING_OVER");
        assertThat(notice(client)).startsWith("FAILED_OVER");
        assertThat(notice(client)).startsWith("MOVING").endsWith(" :15 127.0.0.1:" + port);
    }

    /** Sends a write to the replica, and returns when it waits there. */
    private static void beginToWait(TestClient client) throws IOException {
        listening(client).send("incr a\r\n");
        assertThat(notice(client)).startsWith("FAILING_OVER");
    }

    private static void assertSentBack(TestClient client, int port) throws IOException {
        assertThat(notice(client)).startsWith("FAILED_OVER");
        assertThat(notice(client)).startsWith("MOVING").endsWith(" 127.0.0.1:" + port);
        assertThat(client.reply()).startsWith("-READONLY");
    }

    private static void failOver(Node from, Node to) {
        await().atMost(PATIENCE)
                .until(() -> to.isLinked() && from.ask("failover").equals("+OK"));
        await().atMost(PATIENCE).until(from::isLinked);
    }
}
