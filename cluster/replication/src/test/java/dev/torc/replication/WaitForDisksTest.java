package dev.torc.replication;

import static dev.torc.replication.FollowTest.awaitTrue;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import dev.torc.server.TestClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Large
class WaitForDisksTest {
    @TempDir
    Path directory;

    private final List<Node> nodes = new ArrayList<>();

    @AfterEach
    void stop() throws IOException {
        for (Node node : nodes) {
            node.close();
        }
    }

    private Node node(String... lines) throws IOException {
        Node node = new Node(directory, "node" + nodes.size(), lines);
        nodes.add(node);
        return node;
    }

    private Node replicaOf(Node primary, String... lines) throws IOException {
        Node replica = node(lines);
        replica.follow(primary);
        awaitTrue(replica::isLinked);
        return replica;
    }

    /** Reads the two numbers of WAITAOF. */
    private static String counts(TestClient client) throws IOException {
        assertThat(client.reply()).isEqualTo("*2");
        return client.reply() + client.reply();
    }

    private static String counts(TestClient client, String command) throws IOException {
        client.send(command + "\r\n");
        return counts(client);
    }

    private static void block(Node node, TestClient client, String command) throws IOException {
        client.send(command + "\r\n");
        awaitTrue(() -> node.info("blocked_clients").equals("1"));
    }

    @Test
    void theOwnDiskCountsOnceItIsSynced() throws IOException {
        Node node = node("appendonly yes", "appendfsync no");
        try (TestClient client = node.connect()) {
            client.ask("set a 1");
            assertThat(counts(client, "waitaof 1 0 20")).isEqualTo(":0:0");
            assertThat(counts(client, "eval \"return redis.call('waitaof', 1, 1, 0)\" 0"))
                    .isEqualTo(":0:0");

            block(node, client, "waitaof 1 0 0");
            node.ask("config set appendfsync everysec");
            assertThat(counts(client)).isEqualTo(":1:0");
            assertThat(node.info("aof_pending_bio_fsync")).isEqualTo("0");
        }
    }

    @Test
    void aJournalCountsOnlyWithItsFirstBase() throws IOException {
        Node node = node("rdb-key-save-delay 100000", "appendfsync always");
        node.ask("debug populate 2000 key 10000");
        node.ask("config set appendonly yes");
        try (TestClient client = node.connect()) {
            client.ask("set a 1");
            assertThat(counts(client, "waitaof 1 0 20")).isEqualTo(":0:0");

            node.ask("config set rdb-key-save-delay 0");
            node.ask("config set appendonly no");
            node.ask("config set appendonly yes");
            assertThat(counts(client, "waitaof 1 0 0")).isEqualTo(":1:0");
        }
    }

    @Test
    void onlyReplicasWithASyncedJournalCount() throws IOException {
        Node primary = node();
        replicaOf(primary);
        replicaOf(primary, "appendonly yes");
        Node lazy = replicaOf(primary, "appendonly yes", "appendfsync no");
        // The base that follows a copy is synced, so it must not get the write below.
        awaitTrue(() -> lazy.ask("info persistence").contains("aof_rewrite_in_progress:0\r\naof_rewrite_scheduled:0"));
        try (TestClient client = primary.connect()) {
            client.ask("set a 1");
            assertThat(client.ask("wait 3 0")).isEqualTo(":3");
            assertThat(counts(client, "waitaof 0 1 0")).isEqualTo(":0:1");
            assertThat(counts(client, "waitaof 0 2 20")).isEqualTo(":0:1");

            block(primary, client, "waitaof 0 2 0");
            lazy.ask("config set appendfsync always");
            assertThat(counts(client)).isEqualTo(":0:2");
        }
    }

    /** Without early syncs these rounds would take 100 seconds at least. */
    @Test
    void disksDoNotWaitForTheEndOfTheirSecond() throws IOException {
        Node primary = node("appendonly yes");
        replicaOf(primary, "appendonly yes");
        try (TestClient client = primary.connect()) {
            client.send("incr a\r\nwaitaof 1 1 0\r\n".repeat(100));
            awaitTrue(() -> primary.ask("get a").equals("100"));
            for (int i = 1; i <= 100; i++) {
                assertThat(client.reply()).isEqualTo(":" + i);
                assertThat(counts(client)).isEqualTo(":1:1");
            }
        }
    }

    @Test
    void aReplicaThatComesLaterEndsTheWait() throws IOException {
        Node primary = node();
        try (TestClient client = primary.connect()) {
            client.ask("set a 1");
            block(primary, client, "waitaof 0 1 0");
            Node replica = replicaOf(primary, "appendonly yes");

            assertThat(counts(client)).isEqualTo(":0:1");
            replica.stop();
            replica.start();
            assertThat(replica.ask("get a")).isEqualTo("1");
        }
    }

    @Test
    void aWaitThatCannotSucceedEndsWithAnError() throws IOException {
        Node node = node("appendonly yes", "appendfsync no");
        // This primary never answers. A replica that loads a copy would reply LOADING to everything.
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
                TestClient client = node.connect()) {
            client.ask("set a 1");
            block(node, client, "waitaof 1 1 0");
            node.ask("config set appendonly no");
            assertThat(client.reply()).startsWith("-ERR WAITAOF cannot be used when numlocal is set");

            block(node, client, "wait 1 0");
            assertThat(node.ask("replicaof 127.0.0.1 " + silent.getLocalPort())).isEqualTo("+OK");
            assertThat(client.reply()).startsWith("-UNBLOCKED force unblock");
            assertThat(client.ask("waitaof 0 0 0")).startsWith("-ERR WAITAOF cannot be used with replica");
        }
    }

    @Test
    void aClientThatHangsUpWaitsNoMore() throws IOException {
        Node node = node();
        try (TestClient client = node.connect()) {
            block(node, client, "wait 1 0");
        }
        awaitTrue(() -> node.info("connected_clients").equals("1"));
    }

    @Test
    void aReplicaRedirectsClientsThatCanFollow() throws IOException {
        Node primary = node();
        Node replica = replicaOf(primary);
        String redirect = "-REDIRECT 127.0.0.1:" + primary.port;
        assertThat(replica.ask("set a 1")).startsWith("-READONLY");

        replica.ask("client capa redirect");
        assertThat(replica.ask("set a 1")).isEqualTo(redirect);
        assertThat(replica.ask("get a")).isEqualTo(redirect);
        assertThat(replica.ask("ping")).isEqualTo("+PONG");

        assertThat(replica.ask("readonly")).isEqualTo("+OK");
        assertThat(replica.ask("get a")).isEqualTo("$-1");
        assertThat(replica.ask("set a 1")).isEqualTo(redirect);
    }
}
