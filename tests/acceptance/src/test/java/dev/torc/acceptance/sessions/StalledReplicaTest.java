package dev.torc.acceptance.sessions;

import static dev.torc.acceptance.sessions.SessionCluster.await;
import static dev.torc.acceptance.sessions.SessionsTest.post;
import static dev.torc.acceptance.sessions.SessionsTest.read;
import static dev.torc.acceptance.sessions.SessionsTest.say;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.sessions.SessionCluster.Machine;
import dev.torc.peers.Large;
import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What the clients of a proxy see while a primary's journal does not reach its replica. */
@Large
@Timeout(300)
class StalledReplicaTest {
    /** Only the replication stream carries this value from a primary. */
    private static final String STALLING_VALUE = "stall-the-replica";

    private final List<AutoCloseable> connections = new ArrayList<>();

    private final class Memcached {
        private final Socket socket;
        private final BufferedReader replies;

        Memcached(int port) throws IOException {
            socket = new Socket(SessionCluster.HOST, port);
            connections.add(socket);
            socket.setSoTimeout(60_000);
            replies = new BufferedReader(new InputStreamReader(socket.getInputStream(), ISO_8859_1));
            String login = "default " + SessionCluster.APPLICATION_PASSWORD;
            assertThat(say("set auth 0 0 " + login.length() + "\r\n" + login)).isEqualTo("STORED");
        }

        void post(String request) throws IOException {
            socket.getOutputStream().write((request + "\r\n").getBytes(ISO_8859_1));
        }

        String say(String request) throws IOException {
            post(request);
            return replies.readLine();
        }
    }

    @AfterEach
    void disconnect() throws Exception {
        for (AutoCloseable connection : connections) {
            connection.close();
        }
    }

    private RespConnection connect(int port) throws IOException {
        RespConnection connection = new RespConnection(SessionCluster.HOST, port, 60_000);
        connections.add(connection);
        connection.expect("AUTH", SessionCluster.ADMIN_PASSWORD);
        return connection;
    }

    /** Holds back a primary's replication stream from the stalling value on, until the latch is opened. */
    private static CountDownLatch stallAtValue(Machine primary) {
        CountDownLatch resumed = new CountDownLatch(1);
        primary.network().filter(bytes -> bytes, bytes -> {
            if (new String(bytes, ISO_8859_1).contains(STALLING_VALUE)) {
                resumed.await();
            }
            return bytes;
        });
        return resumed;
    }

    @Test
    void readsAndFillsOvertakeTheWritesOfOtherClients(@TempDir Path home) throws IOException {
        try (SessionCluster cluster = new SessionCluster(home, 30_000, 30_000, "replica-ack-timeout 60000")) {
            assertThatOnlyWritesWait(cluster, "a");
            cluster.addShard(1);
            cluster.awaitReplica();
            assertThatOnlyWritesWait(cluster, "b");
        }
    }

    private void assertThatOnlyWritesWait(SessionCluster cluster, String round) throws IOException {
        Machine primary = cluster.primary();
        Machine other = cluster.replica();
        RespConnection node = connect(primary.node().port());
        String tag = IntStream.range(0, 100)
                .mapToObj(i -> "{" + round + i + "}")
                .filter(key -> !node.call("GET", key).isError())
                .findFirst()
                .orElseThrow();
        assertThat(say(node, "SET %1$sm 1; SET %1$sk v; WAIT 1 0".formatted(tag)))
                .isEqualTo("+OK +OK :1");
        RespConnection writer = connect(other.port());
        RespConnection invalidator = connect(other.port());
        RespConnection reader = connect(other.port());
        Memcached memcachedWriter = new Memcached(other.memcachedPort());
        Memcached memcachedReader = new Memcached(other.memcachedPort());
        CountDownLatch resumed = stallAtValue(primary);

        post(writer, "RPUSH %1$sjobs %2$s; LLEN %1$sjobs; RPUSH %1$sjobs last".formatted(tag, STALLING_VALUE));
        await().until(() -> !say(reader, "LLEN " + tag + "jobs").equals(":0"));
        memcachedWriter.post("incr " + tag + "m 1");
        await().until(() -> say(reader, "GET " + tag + "m").equals("$1 2"));
        post(invalidator, "INVALIDATE TAG " + round);

        for (int i = 0; i < 50; i++) {
            assertThat(say(reader, "GET %1$sk; SET %1$sfill%2$d v".formatted(tag, i)))
                    .isEqualTo("$1 v +OK");
            assertThat(memcachedReader.say("mg " + tag + "k")).isEqualTo("HD");
            assertThat(memcachedReader.say("set " + tag + "entry" + i + " 0 0 1\r\nv"))
                    .isEqualTo("STORED");
        }
        assertThat(writer.hasInput()).isFalse();
        assertThat(invalidator.hasInput()).isFalse();
        assertThat(memcachedWriter.replies.ready()).isFalse();

        resumed.countDown();
        assertThat(read(writer, 3)).isEqualTo(":1 :1 :2");
        assertThat(invalidator.read().isError()).isFalse();
        assertThat(memcachedWriter.replies.readLine()).isEqualTo("2");
    }

    @Test
    void aMutedClientIsDisconnectedWhenItsWriteMayBeLost(@TempDir Path home) throws IOException {
        try (SessionCluster cluster = new SessionCluster(home, 30_000, 30_000, "replica-ack-timeout 300")) {
            Machine primary = cluster.primary();
            for (String mode : List.of("OFF", "SKIP")) {
                RespConnection client = connect(cluster.replica().port());
                say(client, "PING");
                AtomicBoolean isCut = new AtomicBoolean();
                primary.network().changeRequests(text -> {
                    if (!text.contains("INCR") || isCut.getAndSet(true)) {
                        return text;
                    }
                    primary.network().cut();
                    return "";
                });
                post(client, "CLIENT REPLY " + mode + "; INCR n; CLIENT REPLY ON");
                assertThat(client.read()).as(mode).isEqualTo(RespReply.END);
            }

            RespConnection direct = connect(primary.node().port());
            await().until(() -> say(direct, "SET k v; WAIT 1 100").equals("+OK :1"));
            cluster.awaitReplica();
            Memcached memcached = new Memcached(primary.memcachedPort());
            CountDownLatch resumed = stallAtValue(primary);
            post(direct, "CLIENT REPLY OFF; SET k " + STALLING_VALUE);
            assertThat(read(direct, 1)).startsWith("-UNCERTAIN");
            assertThat(direct.read()).isEqualTo(RespReply.END);
            assertThat(memcached.say("delete k noreply")).isNull();
            resumed.countDown();
        }
    }

    @Test
    void waitRemembersALostWriteWhileShardsComeAndGo(@TempDir Path home) throws IOException {
        try (SessionCluster cluster = new SessionCluster(home, "appendonly yes")) {
            Machine primary = cluster.primary();
            int port = cluster.replica().port();
            RespConnection survivor = connect(port);
            assertThat(say(survivor, "SET kept v; WAIT 1 0")).isEqualTo("+OK :1");
            CountDownLatch resumed = stallAtValue(primary);
            List<RespConnection> losers = List.of(connect(port), connect(port), connect(port));
            for (int i = 0; i < losers.size(); i++) {
                assertThat(say(losers.get(i), "SET lost" + i + " " + STALLING_VALUE))
                        .isEqualTo("+OK");
            }
            cluster.kill(primary);
            resumed.countDown();
            assertThat(say(survivor, "EXISTS lost0 lost1 lost2; SET kept again"))
                    .isEqualTo(":0 +OK");

            cluster.addShard(0);
            await().until(() -> say(survivor, "RENAME a b").startsWith("-CROSSSLOT"));
            assertThat(say(survivor, "WAIT 0 0")).isEqualTo(":0");
            assertThat(say(losers.get(0), "WAIT 0 0; WAIT 0 0"))
                    .startsWith("-UNCERTAIN")
                    .endsWith(":0");
            assertThat(say(losers.get(1), "WAITAOF 1 0 0")).startsWith("-UNCERTAIN");

            assertThat(say(survivor, "MSET a 1 b 2; DEL a b")).isEqualTo("+OK :2");
            cluster.removeShard();
            await().until(() -> say(losers.get(2), "RENAME a b").equals("-ERR no such key"));
            assertThat(say(survivor, "WAIT 0 0"))
                    .as("a removed shard has lost nothing")
                    .isEqualTo(":0");
            assertThat(say(losers.get(2), "WAIT 0 0; WAIT 0 0"))
                    .startsWith("-UNCERTAIN")
                    .endsWith(":0");
        }
    }
}
