package dev.torc.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.server.TestClient;
import dev.torc.store.Keyspace;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Large
class FollowTest {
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

    static void awaitTrue(Callable<Boolean> condition) {
        await().atMost(Duration.ofSeconds(60))
                .pollInterval(Duration.ofMillis(20))
                .ignoreExceptions()
                .until(condition);
    }

    @Test
    void replicaCopiesAndFollows() throws IOException {
        Node primary = node();
        primary.ask("debug populate 5000 key 50");
        primary.ask("setrange large 900000 end");
        primary.ask("set soon gone px 100");
        Node replica = node();

        replica.follow(primary);
        awaitTrue(replica::isLinked);
        primary.ask("mset a 1 b 2");
        awaitTrue(() -> replica.ask("get b").equals("2"));
        awaitTrue(() -> replica.digest() == primary.digest());

        assertThat(replica.ask("set c 3")).isEqualTo("-READONLY You can't write against a read only replica.");
        awaitTrue(() -> replica.ask("get soon").equals("$-1"));
        assertThat(primary.ask("wait 1 20000")).isEqualTo(":1");
        assertThat(primary.info("connected_slaves")).isEqualTo("1");
    }

    @Test
    void waitCountsWhatOtherConnectionsHaveWrittenBefore() throws IOException {
        Node primary = node();
        Node replica = node();
        replica.follow(primary);
        awaitTrue(replica::isLinked);
        try (TestClient writer = primary.connect()) {
            for (int i = 0; i < 100; i++) {
                writer.ask("set k " + i);
                assertThat(primary.ask("wait 1 20000")).isEqualTo(":1");
                assertThat(replica.ask("get k")).isEqualTo(Integer.toString(i));
            }
        }
    }

    @Test
    void replicaResumesAfterABrokenLink() throws IOException {
        Node primary = node();
        Node replica = node();
        replica.follow(primary);
        awaitTrue(replica::isLinked);
        assertThat(replica.info("slave_repl_offset")).as("of an empty one").isEqualTo("1");
        assertThat(primary.info("master_repl_offset")).isEqualTo("1");
        primary.ask("set a 1");

        assertThat(primary.ask("client kill type replica")).isEqualTo(":1");
        primary.ask("set b 2");

        awaitTrue(() -> replica.ask("get b").equals("2"));
        assertThat(primary.info("sync_full")).isEqualTo("1");
        assertThat(primary.info("sync_partial_ok")).isEqualTo("1");
    }

    @Test
    void restartedReplicaWithJournalResumes() throws IOException {
        Node primary = node();
        Node replica = node("appendonly yes");
        replica.follow(primary);
        awaitTrue(replica::isLinked);
        awaitTrue(() -> replica.info("aof_rewrite_in_progress").equals("0"));
        primary.ask("set a 1");
        awaitTrue(() -> replica.ask("get a").equals("1"));

        replica.stop();
        primary.ask("set b 2");
        replica.start("replicaof 127.0.0.1 " + primary.port);

        awaitTrue(() -> replica.ask("get b").equals("2"));
        assertThat(primary.info("sync_full")).isEqualTo("1");
        assertThat(replica.digest()).isEqualTo(primary.digest());
    }

    @Test
    void failoverLosesNoWrite() throws Exception {
        Node first = node();
        Node second = node();
        second.follow(first);
        awaitTrue(second::isLinked);
        try (TestClient writer = first.connect()) {
            for (int i = 0; i < 200; i++) {
                writer.ask("incr counter");
            }
            assertThat(first.ask("failover to 127.0.0.1 " + second.port + " timeout 20000"))
                    .isEqualTo("+OK");
            long written = 200;
            while (writer.ask("incr counter").startsWith(":")) {
                written++;
            }

            awaitTrue(() -> second.info("role").equals("master"));
            assertThat(second.ask("get counter")).isEqualTo(Long.toString(written));
        }
        assertThat(second.ask("incr counter")).startsWith(":");
        awaitTrue(() -> first.isLinked() && first.digest() == second.digest());
        assertThat(first.info("master_failover_state")).isEqualTo("no-failover");
        assertThat(second.info("sync_full")).as("copies after the switch").isEqualTo("0");
    }

    @Test
    void failoverToANamedReplicaPromotesIt() throws IOException {
        Node first = node();
        Node second = node();
        Node third = node();
        for (Node replica : List.of(second, third)) {
            replica.follow(first);
            awaitTrue(replica::isLinked);
        }
        assertThat(first.ask("failover to 127.0.0.1 " + third.port + " force timeout 20000"))
                .isEqualTo("+OK");
        awaitTrue(() -> third.info("role").equals("master"));
        assertThat(second.info("role")).isEqualTo("slave");
    }

    @Test
    void writesThatOnlyAFormerPrimaryHasAreSavedToAFile() throws IOException {
        Node old = node();
        Node next = node();
        next.follow(old);
        awaitTrue(next::isLinked);
        old.ask("set both 1");
        awaitTrue(() -> next.ask("get both").equals("1"));

        assertThat(next.ask("replicaof no one")).isEqualTo("+OK");
        assertThat(next.ask("set new 1")).isEqualTo("+OK");
        old.ask("set lost 1");
        old.ask("hset fields a 1");
        old.follow(next);

        awaitTrue(() -> old.isLinked() && old.digest() == next.digest());
        assertThat(old.ask("get lost")).isEqualTo("$-1");
        assertThat(old.info("diverged_writes_saved")).isEqualTo("2");
        try (TestClient pipe = next.connect();
                var files = Files.list(old.home)) {
            Path saved = files.filter(file -> file.getFileName().toString().startsWith("diverged-"))
                    .findFirst()
                    .orElseThrow();
            pipe.send(Files.readString(saved, StandardCharsets.ISO_8859_1));
            awaitTrue(() -> next.ask("dbsize").equals(":4"));
            assertThat(next.ask("keys diverged:*:lost")).isEqualTo("*1");
        }
    }

    @Test
    void divergedWritesAreSavedEvenIfBothBeganEmpty() throws IOException {
        Node old = node();
        Node next = node();
        next.follow(old);
        awaitTrue(next::isLinked);

        assertThat(next.ask("replicaof no one")).isEqualTo("+OK");
        old.ask("set lost 1");
        next.ask("set new 1");
        old.follow(next);

        awaitTrue(() -> old.isLinked() && old.digest() == next.digest());
        assertThat(old.info("diverged_writes_saved")).isEqualTo("1");
    }

    @Test
    void aFormerPrimaryWhoseJournalIsTooShortSavesAllKeys() throws IOException {
        Node old = node("repl-backlog-size 1mb");
        Node next = node();
        next.follow(old);
        awaitTrue(next::isLinked);
        old.ask("set both 1");
        awaitTrue(() -> next.ask("get both").equals("1"));
        assertThat(next.ask("replicaof no one")).isEqualTo("+OK");
        assertThat(next.ask("set new 1")).isEqualTo("+OK");
        old.ask("setrange large 400000 end");
        old.ask("debug populate 60000 key 400");
        old.follow(next);

        awaitTrue(() -> old.isLinked() && old.digest() == next.digest());
        assertThat(old.info("diverged_writes_saved")).isEqualTo("60002");
    }

    /**
     * Without the stored addresses of its replicas, the primary would restart empty after a crash, and its first write
     * would empty them, too.
     */
    @Test
    void aPrimaryKnowsItsReplicasUntilOneOfThemLeads() throws IOException {
        Node old = node();
        Node next = node("replica-announce-port " + FreePort.find()); // no server listens at this port
        next.follow(old);
        awaitTrue(next::isLinked);
        assertThat(knowsReplicas(old)).as("from the start").isTrue();

        assertThat(old.ask("failover")).isEqualTo("+OK");
        awaitTrue(() -> old.info("master_failover_state").equals("failover-in-progress"));
        await().during(Duration.ofMillis(1500)).until(() -> knowsReplicas(old));
        assertThat(old.ask("failover abort")).isEqualTo("+OK");
    }

    @Test
    void aFailoverThatIsAbortedAtOnceChangesNoRole() throws IOException {
        Node old = node();
        replicaOf(old);
        String history = old.info("master_replid");
        try (TestClient operator = old.connect()) {
            operator.send("failover\r\nfailover abort\r\n");
            assertThat(List.of(operator.reply(), operator.reply())).containsOnly("+OK");
        }
        awaitTrue(() -> old.info("master_failover_state").equals("no-failover"));

        assertThat(old.ask("set a 1")).isEqualTo("+OK");
        assertThat(old.info("master_replid")).isEqualTo(history);
    }

    @Test
    void replicaOfNoOneEndsAFailoverWhoseReplicaDoesNotAnswer() throws IOException {
        Node old = node();
        replicaOf(old, "replica-announce-port " + FreePort.find());
        old.ask("failover");
        awaitTrue(() -> old.info("role").equals("slave"));

        assertThat(old.ask("replicaof no one")).isEqualTo("+OK");

        await().until(() -> old.info("master_failover_state").equals("no-failover"));
        assertThat(old.ask("set a 1")).isEqualTo("+OK");
    }

    @Test
    void aFailoverPassesOverAReplicaOfPriorityZero() throws IOException {
        Node old = node();
        replicaOf(old, "replica-priority 0");
        Node next = replicaOf(old);

        old.ask("failover");

        awaitTrue(old::isLinked);
        assertThat(next.info("role")).isEqualTo("master");
    }

    /** Returns a new replica that has acknowledged everything. */
    private Node replicaOf(Node primary, String... lines) throws IOException {
        Node replica = node(lines);
        replica.follow(primary);
        awaitTrue(replica::isLinked);
        primary.ask("wait " + primary.info("connected_slaves") + " 0");
        return replica;
    }

    private static boolean knowsReplicas(Node node) throws IOException {
        try (var files = Files.list(node.home)) {
            return files.anyMatch(file -> file.getFileName().toString().startsWith("replicas"));
        }
    }

    @Test
    void readsOnAReplicaCanWaitForEarlierWrites() throws IOException {
        Node primary = node();
        Node replica = node();
        replica.follow(primary);
        awaitTrue(replica::isLinked);

        primary.ask("set a 1");
        String position = primary.ask("torc position");

        assertThat(replica.ask("torc await " + position + " 20000")).isEqualTo(":1");
        assertThat(replica.ask("get a")).isEqualTo("1");
        assertThat(replica.ask("torc await " + position + "0 20")).isEqualTo(":0");
        assertThat(replica.ask("torc await nonsense 20")).startsWith("-ERR no position");
    }

    @Test
    void repliesWaitForReplicasIfConfigured() throws IOException {
        Node primary = node("min-replicas-to-ack 1", "replica-ack-timeout 60000");
        Node replica = node();
        replica.follow(primary);
        awaitTrue(() -> primary.ask("set first 1").equals("+OK")); // refused until the primary counts the replica
        try (TestClient client = primary.connect()) {
            for (int i = 0; i < 20; i++) {
                assertThat(client.ask("set k" + i + " 1")).isEqualTo("+OK");
                assertThat(replica.ask("get k" + i)).isEqualTo("1");
            }
        }
    }

    /** Clients send refused writes again. Otherwise these would run twice. */
    @Test
    void aWriteThatNoReplicaCanConfirmIsRefusedWithNothingDone() throws IOException {
        Node primary = node("min-replicas-to-ack 1", "replica-ack-timeout 60000");
        assertThat(primary.ask("incr a")).startsWith("-NOREPLICAS");
        assertThat(primary.ask("incr a")).startsWith("-NOREPLICAS");
        assertThat(primary.ask("get a")).isEqualTo("$-1");

        Node replica = node();
        replica.follow(primary);
        awaitTrue(() -> primary.ask("incr a").equals(":1"));
        replica.ask("replicaof no one");
        awaitTrue(() -> primary.info("connected_slaves").equals("0"));
        assertThat(primary.ask("incr a")).startsWith("-NOREPLICAS");
        assertThat(primary.ask("get a")).isEqualTo("1");
    }

    @Test
    void aRestartedPrimaryShowsThatItLoadsWhileItAsksItsReplica() throws IOException {
        try (Node primary = new Node(directory, "restarted")) {
            int port;
            try (Node replica = new Node(directory, "asked", "replicaof 127.0.0.1 " + primary.port)) {
                awaitTrue(replica::isLinked);
                port = replica.port;
                primary.stop();
            }
            try (ServerSocket _ = new ServerSocket(port, 10, InetAddress.getLoopbackAddress())) { // it never answers
                primary.start();

                awaitTrue(() -> primary.info("loading").equals("0"));

                assertThat(primary.ask("set a 1")).isEqualTo("+OK");
            }
        }
    }

    @Test
    void aPrimaryThatRestartsWithoutItsDataGetsItBack() throws IOException {
        Node primary = node();
        Node replica = node();
        replica.follow(primary);
        awaitTrue(replica::isLinked);
        primary.ask("mset a 1 b 2");
        awaitTrue(() -> replica.ask("get b").equals("2"));
        awaitTrue(() -> Files.exists(primary.home.resolve("replicas-" + primary.port)));

        primary.stop();
        primary.start();

        awaitTrue(() -> primary.ask("set c 3").equals("+OK"));
        assertThat(primary.ask("get a")).isEqualTo("1");
        assertThat(primary.info("role")).isEqualTo("master");
        awaitTrue(() -> replica.isLinked() && replica.ask("get c").equals("3"));
        assertThat(replica.digest()).isEqualTo(primary.digest());
        assertThat(replica.ask("get a")).isEqualTo("1");
    }

    @Test
    void aListOfReplicasThatCouldNotBeWrittenIsWrittenLater() throws IOException {
        Node primary = node();
        Node replica = node();
        Path list = primary.home.resolve("replicas-" + primary.port);
        Path obstacle = Files.createDirectories(Path.of(list + ".part", "obstacle"));
        replica.follow(primary);
        awaitTrue(replica::isLinked);
        assertThat(list).doesNotExist();

        Files.delete(obstacle);

        awaitTrue(() -> Files.exists(list));
        assertThat(list).content().contains("replica 127.0.0.1 " + replica.port);
    }

    @Test
    void anEmptyPrimaryDoesNotEmptyItsReplica() throws IOException {
        Node primary = node();
        Node replica = node();
        replica.follow(primary);
        awaitTrue(replica::isLinked);
        primary.ask("set a 1");
        awaitTrue(() -> replica.ask("get a").equals("1"));

        primary.stop();
        Files.deleteIfExists(primary.home.resolve("replicas-" + primary.port));
        primary.start();

        awaitTrue(() -> replica.info("master_link_problem").startsWith("it has lost its data"));
        assertThat(replica.ask("get a")).isEqualTo("1");
    }

    @Test
    void aReplicaThatMissedAFlushFollowsItsEmptyPrimary() throws IOException {
        Node primary = node();
        Node replica = replicaOf(primary);
        primary.ask("set a 1");
        awaitTrue(() -> replica.ask("get a").equals("1"));
        Keyspace lagging = replica.server().state().keyspace();
        lagging.lockAll();
        try {
            primary.ask("set a 2"); // stalls the replica's link, so that it reconnects only after the flush
            assertThat(primary.ask("wait 1 100")).isEqualTo(":0");
            assertThat(primary.ask("debug reload")).isEqualTo("+OK");
            primary.ask("flushall");
        } finally {
            lagging.unlockAll();
        }

        awaitTrue(() -> replica.isLinked() && replica.ask("dbsize").equals(":0"));
    }

    @Test
    void aReplicaFollowsAPrimaryThatRestartedAndWasThenFlushed() throws IOException {
        Node primary = node("appendonly yes", "repl-backlog-size 1mb");
        Node replica = replicaOf(primary);
        primary.ask("set a 1");
        awaitTrue(() -> replica.ask("get a").equals("1"));
        replica.ask("config set masteruser absent masterauth wrong");
        primary.stop();
        primary.start();
        awaitTrue(() -> primary.ask("set a 2").equals("+OK"));
        replicaOf(primary); // keeps the history going without files
        primary.ask("config set appendonly no");
        primary.ask("debug populate 25000 key 4000"); // overflows the backlog
        primary.ask("flushall");

        replica.ask("config set masteruser default");

        awaitTrue(() -> replica.isLinked() && replica.ask("dbsize").equals(":0"));
        assertThat(primary.info("sync_partial_err")).isNotEqualTo("0");
    }

    /** A script overshoots the limit, so the next command evicts, and that is the replica's acknowledgement. */
    @Test
    void aFullCacheDoesNotStallAcknowledgements() throws IOException {
        Node primary = node();
        replicaOf(primary);
        assertThat(primary.ask(
                        "config set maxmemory 4mb maxmemory-policy allkeys-lru compression no min-replicas-to-ack 1"))
                .isEqualTo("+OK");

        for (int i = 0; i < 100; i++) {
            assertThat(primary.ask("eval return(redis.call([[setrange]],KEYS[1],99999,1)) 1 k" + i))
                    .isEqualTo(":100000");
        }
        assertThat(primary.info("evicted_keys")).isNotEqualTo("0");
    }

    @Test
    void chainedReplicaFollowsToo() throws IOException {
        Node first = node();
        Node second = node();
        Node third = node();
        second.follow(first);
        awaitTrue(second::isLinked);
        third.follow(second);
        awaitTrue(third::isLinked);

        first.ask("set a 1");

        awaitTrue(() -> third.ask("get a").equals("1"));
    }

    @Test
    void aForcedFailoverLosesNoWrite() throws IOException {
        Node old = node();
        Node next = replicaOf(old);
        Keyspace lagging = next.server().state().keyspace();
        lagging.lockAll();
        try {
            old.ask("set a 1");
            old.ask("failover to 127.0.0.1 " + next.port + " force timeout 1");
            awaitTrue(() -> old.info("role").equals("slave"));
        } finally {
            lagging.unlockAll();
        }

        awaitTrue(old::isLinked);
        assertThat(next.ask("incr a")).isEqualTo(":2");
    }

    /** The primary's only epoch then begins exactly where the full sync ends. */
    @ParameterizedTest
    @ValueSource(strings = {"no", "yes"})
    void aReplicaResyncsWithAPrimaryThatIsIdleAfterAReload(String appendOnly) throws IOException {
        try (Node primary = new Node(directory, "primary", "appendonly " + appendOnly);
                Node replica = new Node(directory, "replica", "appendonly " + appendOnly)) {
            replica.follow(primary);
            awaitTrue(replica::isLinked);
            primary.ask("set a 1");

            assertThat(primary.ask("debug reload")).isEqualTo("+OK");
            awaitTrue(() -> !primary.info("sync_full").equals("1") && replica.isLinked());
            primary.ask("set a 2");

            awaitTrue(() -> replica.ask("get a").equals("2"));
            assertThat(primary.info("sync_full")).isEqualTo("2");
        }
    }
}
