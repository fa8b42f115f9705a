package dev.torc.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.server.ServerReplication;
import dev.torc.server.TestClient;
import dev.torc.server.TorcServer;
import dev.torc.server.session.HeldReplies;
import dev.torc.store.Keyspace;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which replies of a cluster's primary wait, with default settings, while its in-sync replica applies nothing. */
@Timeout(60)
class ConfirmedWritesTest {
    private static @Nullable ClusterRole role;
    private static Node primary;
    private static Node replica;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        primary = new Node(directory, "primary", new TorcServer.Surroundings() {
            @Override
            public ServerReplication replication(TorcServer server) {
                ReplicationNode node = new ReplicationNode(server);
                role = node.joinCluster();
                return node;
            }
        });
        ClusterRole leader = Objects.requireNonNull(role);
        leader.lead(1, false);
        FollowTest.awaitTrue(() -> leader.leads(1));
        long leaseEndNs = System.nanoTime() + TimeUnit.HOURS.toNanos(1);
        leader.readUntil(leaseEndNs, Long.MAX_VALUE / 2);
        leader.acknowledgeUntil(leaseEndNs, Long.MAX_VALUE / 2);
        replica = new Node(directory, "replica", "replicaof 127.0.0.1 " + primary.port);
        FollowTest.awaitTrue(replica::isLinked);
        leader.listInSync(List.of(leader.connectedReplicas().getFirst().process()));
    }

    @AfterAll
    static void stop() {
        replica.close();
        primary.close();
    }

    private interface Scene {
        void play(TestClient client) throws IOException;
    }

    /** Runs the commands of {@code setup}, stalls the replica, and plays a scene. Returns the scene's client. */
    private static TestClient withStalledReplica(@Nullable String setup, Scene scene) throws IOException {
        primary.ask("flushall");
        for (String command : commands(setup)) {
            assertThat(primary.ask(command)).doesNotStartWith("-");
        }
        assertThat(primary.ask("wait 1 0")).isEqualTo(":1");
        FollowTest.awaitTrue(() -> !holdsAny());
        TestClient client = primary.connect();
        Keyspace stalled = replica.server().state().keyspace();
        stalled.lockAll();
        try {
            scene.play(client);
        } finally {
            stalled.unlockAll();
        }
        return client;
    }

    private static List<String> commands(@Nullable String script) {
        return script == null ? List.of() : List.of(script.split("; "));
    }

    private static void post(TestClient client, String script) throws IOException {
        client.send(script.replace("LARGE", "x".repeat(1000)).replace("; ", "\r\n") + "\r\n");
    }

    private static boolean holdsAny() {
        return HeldReplies.areAny(primary.server().state());
    }

    /** Returns the replies up to that of a PING, which is sent now. */
    private static List<String> replies(TestClient client) throws IOException {
        post(client, "ping");
        List<String> replies = new ArrayList<>();
        for (String reply = client.reply(); !reply.equals("+PONG"); reply = client.reply()) {
            replies.add(reply);
        }
        return replies;
    }

    private static void assertSucceeds(TestClient client) throws IOException {
        assertThat(replies(client)).isNotEmpty().noneMatch(reply -> reply.startsWith("-"));
    }

    /** Runs commands for a client that does not wait for their replies. */
    private static void runUnconfirmed(String script) throws IOException {
        String marker = "ran" + System.nanoTime();
        try (TestClient other = primary.connect()) {
            post(other, script + "; set " + marker + " 1");
            FollowTest.awaitTrue(() -> primary.ask("exists " + marker).equals(":1"));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                                   | set k v
                                   | set k v ex 100 tags 1 t
                                   | set k LARGE
                                   | setex k 100 v
                                   | mset a 1 b 2
                                   | multi; set a 1; set b 2 ex 100; exec
                                   | memcached k "set k 0 0 1" v
            set k v; del k         | set k new
            set k v tags 1 t; invalidate tag t; get k | set k new
            set k v ex 100         | expire k 200
            set k v ex 100         | getex k ex 200
            hset h f v; expire h 9 | expire h 200
            set k v                | get k
            set k v                | fetch k
                                   | fetch k
            set k v                | multi; get k; exec
                                   | publish channel news
            """)
    void fillsAndReadsPassOtherClientsUnconfirmedWrites(@Nullable String setup, String script) throws IOException {
        withStalledReplica(setup, client -> {
                    runUnconfirmed("incr counter; del missing; rpush queue job; invalidate tag other");
                    post(client, script);
                    assertSucceeds(client);
                })
                .close();
    }

    @Test
    void aFillWithALeaseDoesNotWait() throws IOException {
        withStalledReplica(null, client -> {
                    post(client, "fetch k");
                    String lease = replies(client).getLast();
                    assertThat(client.ask("set k v px 60000 lease " + lease)).isEqualTo("+OK");
                })
                .close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            set k v                  | set k new
            set k v                  | del k
            set k v                  | expire k 100
            set k v ex 100           | expire k 50
            set k v ex 100           | persist k
            set k v                  | rename k other
            set k v                  | tag k t
            set a 1                  | mset a 2 b 2
            set a 1                  | multi; set a 2; set b 2; exec
                                     | multi; set k v; publish k done; exec
                                     | set lock token nx px 30000
            set lock t nx px 30000   | pexpire lock 60000
                                     | set lock LARGE nx px 30000
                                     | setnx lock LARGE
                                     | msetnx lock LARGE
                                     | getset lock LARGE
                                     | set lock token nx tags 1 t
                                     | memcached k "add k 0 0 1000" LARGE
                                     | eval "redis.call('set',KEYS[1],ARGV[1])" 1 lock LARGE
                                     | watch lock; multi; set lock LARGE; exec
                                     | incr n
                                     | lpush queue job
                                     | hset h f v
                                     | eval "redis.call('sadd','s',1)" 0
                                     | flushall
                                     | invalidate tag t
            set k v                  | memcached k "delete k"
            xgroup create s g 0 mkstream; xadd s * f v | xreadgroup group g c streams s >
            """)
    void everyOtherWriteWaits(@Nullable String setup, String script) throws IOException {
        try (TestClient client = withStalledReplica(setup, writer -> {
            post(writer, script);
            FollowTest.awaitTrue(ConfirmedWritesTest::holdsAny);
        })) {
            assertSucceeds(client);
        }
    }

    /** Losing both writes would bring the old value back, although the second one was acknowledged. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            set k old          | del k            | set k new
            set k old          | del k            | mset k new other new
            set k old          | del k            | del k
            set k old          | flushall         | set k new
            set k old tags 1 t | invalidate tag t; get k | set k new
            set k old tags 1 t | invalidate tag t | del k
            set k old          | invalidate match k*; get k | set k new
            sadd k member      | srem k member    | srem k member
                               | set k a nx       | set k b nx
            """)
    void aWriteWaitsForTheUnconfirmedChangeThatItReliesOn(@Nullable String setup, String earlier, String script)
            throws IOException {
        try (TestClient client = withStalledReplica(setup, writer -> {
            runUnconfirmed(earlier);
            assertHeld(writer, script);
        })) {
            assertSucceeds(client);
        }
    }

    @Test
    void aFillWaitsForTheUnconfirmedEvictionOfItsKey() throws IOException {
        try (TestClient client = withStalledReplica("set k old", writer -> {
            primary.ask("config set maxmemory-policy allkeys-lru maxmemory 1");
            FollowTest.awaitTrue(() -> primary.ask("exists k").equals(":0"));
            primary.ask("config set maxmemory 0");
            assertHeld(writer, "set k new");
        })) {
            assertSucceeds(client);
        }
    }

    @Test
    void aPipelineRunsToItsEndAlthoughItsClientHasResetTheConnection() throws IOException {
        withStalledReplica(null, client -> {
                    post(client, "client setname unread"); // a socket that is closed with unread data resets
                    FollowTest.awaitTrue(() -> primary.ask("client list").contains(" name=unread "));
                    primary.server().awaitLoops();
                    client.send("incr n\r\n".repeat(3_000));
                    client.close();
                    FollowTest.awaitTrue(() -> primary.ask("get n").contains("3000"));
                })
                .close();
    }

    @Test
    void aBlockedClientGetsItsJobOnlyWhenTheReplicaHasThePop() throws IOException {
        try (TestClient client = withStalledReplica(null, worker -> {
            post(worker, "client setname held; brpop queue 0");
            worker.reply();
            FollowTest.awaitTrue(() -> primary.info("blocked_clients").equals("1"));
            runUnconfirmed("lpush queue job");
            awaitUnsentOutput();
        })) {
            assertThat(replies(client)).contains("job");
        }
    }

    private static void assertHeld(TestClient client, String script) throws IOException {
        client.ask("client setname held");
        post(client, script);
        awaitUnsentOutput();
    }

    /** Waits until the client named {@code held} has a reply that stays unsent for a whole turn of the loops. */
    private static void awaitUnsentOutput() throws IOException {
        FollowTest.awaitTrue(ConfirmedWritesTest::hasUnsentOutput);
        primary.server().awaitLoops();
        assertThat(hasUnsentOutput()).isTrue();
    }

    private static boolean hasUnsentOutput() throws IOException {
        return primary.ask("client list").lines().anyMatch(line -> line.matches(".* name=held .* obl=[1-9].*"));
    }
}
