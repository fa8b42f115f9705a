package dev.torc.replication;

import static dev.torc.replication.FollowTest.awaitTrue;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.links.Connector;
import dev.torc.links.SocketConnector;
import dev.torc.peers.Large;
import dev.torc.server.ServerReplication;
import dev.torc.server.TestClient;
import dev.torc.server.TorcServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A load's miss and its SET meet different processes: replica and primary, or a primary and its successor. */
@Large
class ShieldAtReplicasTest {
    /** No load runs out, however slow the machine is. */
    private static final String RULE = "shield p:* within 600000";

    /** Lets the replica's connection for misses hang, as in a silent network, until it is complete. */
    private volatile CompletableFuture<?> network = CompletableFuture.completedFuture(true);

    @TempDir
    Path directory;

    private Node primary;
    private Node replica;

    @BeforeEach
    void start() throws IOException {
        primary = new Node(directory, "primary", RULE, "appendonly yes");
        replica = new Node(
                directory,
                "replica",
                new TorcServer.Surroundings() {
                    @Override
                    public ServerReplication replication(TorcServer server) {
                        Connector sockets = new SocketConnector(server);
                        return new ReplicationNode(server, (host, port) -> {
                            if (Thread.currentThread().getName().equals("torc-misses")) {
                                network.join();
                            }
                            return sockets.connect(host, port);
                        });
                    }
                },
                RULE);
    }

    @AfterEach
    void stop() throws IOException {
        replica.close();
        primary.close();
    }

    private static void link(Node follower, Node leader) throws IOException {
        follower.follow(leader);
        awaitTrue(follower::isLinked);
    }

    private void catchUp() {
        awaitTrue(() -> replica.info("master_repl_offset").equals(primary.info("master_repl_offset")));
    }

    private static boolean keeps(Node node, String key) throws IOException {
        assertThat(node.ask("set " + key + " v tags 1 of-" + key)).isEqualTo("+OK");
        return node.ask("exists " + key).equals(":1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"get p:1", "eval_ro \"return redis.call('get', 'p:1')\" 0"})
    void primaryCountsALoadThatBeginsAtItsReplica(String read) throws IOException {
        link(replica, primary);
        replica.ask("select 3");
        primary.ask("select 3");
        replica.ask(read);
        primary.ask("del p:1 p:2");

        assertThat(keeps(primary, "p:1")).isFalse();
        assertThat(keeps(primary, "p:2")).isTrue();
        replica.ask(read);
        assertThat(keeps(primary, "p:1")).as("the next load's value").isTrue();
    }

    @Test
    void primaryCountsTheLoadOfADocumentThatBeginsAtItsReplica() throws IOException {
        link(replica, primary);
        replica.ask("json.get p:1");
        primary.ask("del p:1");

        assertThat(primary.ask("json.set p:1 $ [1]")).isEqualTo("+OK");
        assertThat(primary.ask("exists p:1")).isEqualTo(":0");
        replica.ask("json.get p:1");
        primary.ask("json.set p:1 $ [2]");
        assertThat(primary.ask("exists p:1")).as("the next load's document").isEqualTo(":1");
    }

    @Test
    void replicaOfAReplicaTellsItsMissesToo() throws IOException {
        link(replica, primary);
        try (Node last = new Node(directory, "last", RULE)) {
            link(last, replica);
            last.ask("get p:1");
            primary.ask("del p:1");

            assertThat(keeps(primary, "p:1")).isFalse();
        }
    }

    @Test
    void silentNetworkStopsNoReadAndLeavesNoOldValue() throws IOException {
        CompletableFuture<Boolean> healed = new CompletableFuture<>();
        network = healed;
        link(replica, primary);
        replica.ask("get p:1");
        primary.ask("del p:1");
        assertThat(keeps(primary, "p:1")).isTrue();

        healed.complete(true);

        awaitTrue(() -> primary.ask("exists p:1").equals(":0"));
    }

    @Test
    void primaryThatRefusesTheReportStopsNoRead() throws IOException {
        link(replica, primary);
        primary.ask("acl setuser default -torc|missed");

        for (int i = 0; i < 100; i++) { // these would outlast the test if each one waited
            replica.ask("get p:" + i);
        }

        assertThat(primary.info("acl_access_denied_cmd")).isNotEqualTo("0");
    }

    @Test
    void keyThatIsReadOnlyAtAReplicaIsRefreshedEarly() throws IOException {
        link(replica, primary);
        try (TestClient reader = replica.connect()) {
            awaitTrue(
                    () -> { // a slow machine may let the key expire first
                        primary.ask("del p:1");
                        primary.ask("set p:1 first px 400");
                        catchUp();
                        while (reader.ask("get p:1").equals("first")) {
                            Thread.onSpinWait();
                        }
                        boolean isEarly = primary.ask("strlen p:1").equals(":5");
                        return primary.ask("setnx p:1 second").equals(":1") && isEarly;
                    });
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void successorKnowsOfRecentDeletes(boolean isLinkedBefore) throws IOException {
        if (isLinkedBefore) {
            link(replica, primary);
        }
        primary.ask("get p:1");
        primary.ask("del p:1 p:2");
        link(replica, primary);
        catchUp();
        replica.ask("replicaof no one");
        replica.ask("del p:3");

        assertThat(keeps(replica, "p:1")).isFalse();
        assertThat(keeps(replica, "p:2")).isTrue();
        assertThat(keeps(replica, "p:3")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ping", "bgrewriteaof"})
    void aProvisionalValueKeepsBothExpiryTimesInRestartsAndAtReplicas(String then) throws IOException {
        primary.ask("del p:1");
        primary.ask("set p:1 v exat 4000000000");
        primary.ask(then);
        awaitTrue(() -> primary.info("aof_rewrite_in_progress").equals("0"));
        primary.stop();
        primary.start();
        link(replica, primary);
        assertThat(replica.ask("expiretime p:1")).isEqualTo(":4000000000");

        primary.ask("persist p:1");
        catchUp();

        assertThat(replica.ask("ttl p:1")).isEqualTo(":-1");
        replica.ask("client no-touch on");
        assertThat(Long.parseLong(replica.ask("ttl p:1").substring(1))).isBetween(1L, 600L);
    }

    @Test
    void fullCopyKnowsThatItLacksRecentTags() throws IOException {
        primary.ask("get p:1");
        primary.ask("invalidate tag of-p:1");
        link(replica, primary);
        replica.ask("replicaof no one");

        assertThat(keeps(replica, "p:1")).isFalse();
        replica.ask("set p:2 v");
        assertThat(replica.ask("get p:2")).isEqualTo("v");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ping", "bgrewriteaof"})
    void restartKnowsOfRecentDeletes(String then) throws IOException {
        primary.ask("del p:4");
        assertThat(keeps(primary, "p:4")).as("after the first start").isTrue();
        primary.ask("get p:1");
        primary.ask("del p:1 p:2");
        primary.ask(then);
        awaitTrue(() -> primary.info("aof_rewrite_in_progress").equals("0"));
        primary.stop();
        primary.start();
        primary.ask("del p:3");

        assertThat(keeps(primary, "p:1")).isFalse();
        assertThat(keeps(primary, "p:2")).isTrue();
        assertThat(keeps(primary, "p:3")).isFalse();
    }
}
