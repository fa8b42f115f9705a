package dev.torc.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.peers.RespConnection;
import dev.torc.server.TestClient;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** REGION WAIT answers when the marks of a source have passed the moment of its call. */
@Timeout(120)
class SourceWaitTest {
    private static final long AHEAD_MS = 59_000;
    private static final String SHOP = "database:shop";

    @TempDir
    Path directory;

    private Node node;

    @BeforeEach
    void start() throws IOException {
        node = new Node(directory, "node");
    }

    @AfterEach
    void stop() throws IOException {
        node.close();
    }

    /** Says that a source was heard up to some milliseconds from now. */
    private void raise(String source, long aheadMs) throws IOException {
        try (RespConnection follower = new RespConnection("127.0.0.1", node.port)) {
            String token =
                    follower.call("REGION", "MARKS", source).items().getFirst().text();
            follower.expect(
                    "REGION", "MARKS", source, "RAISE", token, "log 1 0:1:" + (System.currentTimeMillis() + aheadMs));
        }
    }

    private static TestClient waitingAt(Node server, String command) throws IOException {
        TestClient client = server.connect();
        client.send(command + "\r\n");
        FollowTest.awaitTrue(() -> server.info("blocked_clients").equals("1"));
        return client;
    }

    /** No time goes back, so this one would vouch for the database until then. */
    @Test
    void aTimeFarInTheFutureIsRefused() {
        assertThatThrownBy(() -> raise(SHOP, 3_600_000)).hasMessageContaining("ms in the future");
    }

    @Test
    void itWaitsForAllSourcesAndHoldsBackLaterCommands() throws IOException {
        raise(SHOP, 0);
        raise("database:crm", 0);
        node.ask("set price 10");
        try (TestClient client = waitingAt(node, "region wait 0\r\nget price")) {
            raise("database:crm", AHEAD_MS);
            node.ask("del price");
            raise(SHOP, AHEAD_MS);

            assertThat(client.reply()).isEqualTo("+OK");
            assertThat(client.reply()).isEqualTo("$-1");
        }
    }

    @Test
    void marksMustPassTheCallByTheToleranceOfClocks() throws IOException {
        raise(SHOP, 99);

        assertThat(node.ask("region wait 1")).startsWith("-STALE changes of database:shop may have been missing for ");
    }

    @Test
    void eachCallHasItsOwnMoment() throws IOException {
        try (TestClient client = waitingAt(node, "region wait 0 " + SHOP)) {
            raise(SHOP, 100);

            assertThat(client.reply()).isEqualTo("+OK");
            long answeredMs = System.currentTimeMillis();
            FollowTest.awaitTrue(() -> System.currentTimeMillis() > answeredMs);
            assertThat(client.ask("region wait 1 " + SHOP)).startsWith("-STALE");
        }
    }

    @Test
    void aReplicaAnswersWhenItHasTheMarks() throws IOException {
        try (Node replica = new Node(directory, "replica")) {
            node.ask("set price 10");
            replica.follow(node);
            FollowTest.awaitTrue(replica::isLinked);
            try (TestClient client = waitingAt(replica, "region wait 0 " + SHOP + "\r\nget price")) {
                node.ask("del price");
                raise(SHOP, AHEAD_MS);

                assertThat(client.reply()).isEqualTo("+OK");
                assertThat(client.reply()).isEqualTo("$-1");
            }
        }
    }

    @Test
    void aRestoreHoldsItUpOnlyWhileItLasts() throws IOException {
        raise(SHOP, AHEAD_MS);
        raise("restore:backup", 0);
        try (TestClient client = waitingAt(node, "region wait 0")) {
            node.ask("region marks restore:backup drop");

            assertThat(client.reply()).isEqualTo("+OK");
        }
    }

    @Test
    void itPromisesNothingWithoutASource() throws IOException {
        assertThat(node.ask("region wait 0")).startsWith("-ERR this server knows no source of changes");
        assertThat(node.ask("region wait 1 " + SHOP)).startsWith("-STALE");
        assertThat(node.ask("region wait 1 shop")).startsWith("-ERR regions 'shop' (expected: KIND:NAME");
        assertThat(node.ask("region wait -1 " + SHOP)).isEqualTo("-ERR timeout is negative");
        assertThat(node.ask("region wait soon " + SHOP)).startsWith("-ERR timeout is not an integer");
    }

    @Test
    void transactionsAndScriptsDoNotWait() throws IOException {
        try (TestClient client = node.connect()) {
            client.ask("multi");
            client.ask("region wait 0 " + SHOP);

            assertThat(client.ask("exec")).isEqualTo("*1");
            assertThat(client.reply()).startsWith("-STALE");
        }
        assertThat(node.ask("eval \"return redis.call('region', 'wait', 0, ARGV[1])\" 0 " + SHOP))
                .startsWith("-STALE");
    }

    @Test
    void aReaderMayWait() throws IOException {
        raise(SHOP, AHEAD_MS);
        node.ask("acl setuser reader on >secret +@read");
        try (TestClient client = node.connect()) {
            client.ask("auth reader secret");

            assertThat(client.ask("region wait 0")).isEqualTo("+OK");
        }
    }

    @Test
    void aWaitEndsByClientUnblockAndWithItsConnection() throws IOException {
        try (TestClient client = waitingAt(node, "client id\r\nregion wait 0 " + SHOP)) {
            assertThat(node.ask("client unblock " + client.reply().substring(1) + " error"))
                    .isEqualTo(":1");
            assertThat(client.reply()).startsWith("-UNBLOCKED");
        }
        waitingAt(node, "region wait 0 " + SHOP).close();

        FollowTest.awaitTrue(() -> node.info("connected_clients").equals("1"));
    }
}
