package dev.torc.acceptance.sessions;

import static dev.torc.acceptance.sessions.SessionCluster.await;
import static dev.torc.acceptance.sessions.SessionsTest.awaitBlocked;
import static dev.torc.acceptance.sessions.SessionsTest.post;
import static dev.torc.acceptance.sessions.SessionsTest.read;
import static dev.torc.acceptance.sessions.SessionsTest.say;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.sessions.SessionCluster.Machine;
import dev.torc.client.Torc;
import dev.torc.commands.feature.scripting.RunningScripts;
import dev.torc.peers.Large;
import dev.torc.peers.Nightly;
import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sessions whose primary is slow, dead or unreachable. */
@Large
@Timeout(300)
class SessionFaultsTest {
    private static final String SIX_SECONDS =
            "EVAL \"local stop = os.clock() + 6 while os.clock() < stop do end return redis.call('set', KEYS[1], 1)\" 1 ";

    private final List<RespConnection> connections = new CopyOnWriteArrayList<>();

    @AfterEach
    void disconnect() {
        connections.forEach(RespConnection::close);
    }

    private RespConnection connect(int port) throws IOException {
        RespConnection connection = new RespConnection(SessionCluster.HOST, port, 60_000);
        connections.add(connection);
        connection.expect("AUTH", SessionCluster.ADMIN_PASSWORD);
        return connection;
    }

    @Test
    void aDroppedLinkAndAKilledPrimaryAreReplacedButASlowOneIsNot(@TempDir Path home) throws IOException {
        try (SessionCluster cluster = new SessionCluster(home, 10_000, 1_000, "enable-debug-command yes")) {
            Machine primary = cluster.primary();
            Machine other = cluster.replica();
            RespConnection client = connect(other.port());
            RespConnection subscriber = connect(other.port());
            say(subscriber, "SUBSCRIBE news");
            String id = say(client, "CLIENT ID");
            assertThat(say(client, "SELECT 3; SET k v; WAIT 1 0; DEBUG SLEEP 2"))
                    .isEqualTo("+OK +OK :1 +OK");
            assertThat(say(subscriber, "PING")).contains("pong");

            primary.network().drop();
            assertThat(say(client, "GET k; INCR n")).startsWith("$1 v -UNCERTAIN");
            assertThat(subscriber.read()).isEqualTo(RespReply.END);
            primary.network().cut(); // the replica would take a node timeout to notice
            assertThat(say(client, "GET k")).isEqualTo("$1 v");
            assertThat(say(client, "INCR n; WAIT 1 0")).isEqualTo(":1 :1");
            cluster.awaitReplica();

            RespConnection sentinel = connect(other.sentinelPort());
            assertThat(say(sentinel, "SENTINEL REPLICAS mymaster"))
                    .contains("slave")
                    .doesNotContain("s_down");
            RespConnection events = connect(other.sentinelPort());
            say(events, "SUBSCRIBE +sdown");
            RespConnection target = connect(other.port());
            SessionsTest.redirect(connect(other.port()), target);
            post(client, "XREAD BLOCK 0 STREAMS stream $; INCR n; GET k");
            awaitBlocked(connect(other.port()), 1);
            cluster.kill(primary);
            assertThat(target.read()).as("its cache would go stale").isEqualTo(RespReply.END);
            say(connect(other.port()), "SELECT 3; GET k");
            say(connect(other.port()), "SELECT 3; XADD stream 1-1 f v");
            assertThat(read(client, 1)).contains("1-1");
            assertThat(read(client, 2)).startsWith("-UNCERTAIN").endsWith("$1 v");
            assertThat(say(client, "CLIENT ID; INCR n")).isEqualTo(id + " :2");
            assertThat(read(events, 1)).contains("+sdown", "@ mymaster");
            assertThat(say(sentinel, "SENTINEL REPLICAS mymaster")).contains("s_down,slave", "s-down-time");
            assertThat(say(sentinel, "SENTINEL SENTINELS mymaster")).contains("s_down,sentinel");
        }
    }

    @Test
    void theJavaClientAsksSentinelsAndAFormerMasterIsListedAsDown(@TempDir Path home) throws IOException {
        try (SessionCluster cluster = new SessionCluster(home)) {
            Machine former = cluster.primary();
            String address = "redis-sentinel://%s@%s:%d#mymaster"
                    .formatted(SessionCluster.APPLICATION_PASSWORD, SessionCluster.HOST, former.sentinelPort());
            try (Torc torc =
                    Torc.builder(address).timeout(Duration.ofSeconds(30)).connect()) {
                torc.cache("users", String.class).build().put("7", "Ann");
            }
            assertThat(say(connect(former.port()), "GET users:7")).isEqualTo("$3 Ann");

            RespConnection sentinel = connect(former.sentinelPort());
            cluster.failOver();

            await().untilAsserted(() -> assertThat(
                            sentinel.call("SENTINEL", "REPLICAS", "mymaster").items())
                    .anySatisfy(replica -> assertThat(replica.wire()).contains("\n" + former.port() + "\r", "s_down")));
        }
    }

    @Test
    void aScriptThatMayWriteWaitsLikeSetWhileTheManagerIsAway(@TempDir Path home) throws IOException {
        try (SessionCluster cluster = new SessionCluster(home, 3_000, 5_000)) {
            RespConnection writer = connect(cluster.replica().port());
            RespConnection reader = connect(cluster.replica().port());
            int node = cluster.primary().node().port();
            reader.expect("SET", "k", "v");
            cluster.stopManager();
            // The write that meets the end of the lease is UNCERTAIN, which closes its connection.
            await().until(() -> say(connect(node), "SET other v").startsWith("-CLUSTERDOWN"));

            post(writer, "EVAL \"local call = redis.call return call('incr', KEYS[1])\" 1 n");

            assertThat(say(reader, "EVAL \"return redis.call('get', KEYS[1])\" 1 k"))
                    .isEqualTo("$1 v");
            assertThat(writer.readUntilQuiet(1_000)).isEmpty();
        }
    }

    @Nightly
    @Test
    void clientsOfBothMachinesLeaveAPrimaryThatIsCutOff(@TempDir Path home) throws IOException {
        try (SessionCluster cluster = new SessionCluster(home, 3_000, 5_000)) {
            Machine primary = cluster.primary();
            RespConnection near = connect(primary.port());
            RespConnection far = connect(cluster.replica().port());
            assertThat(say(far, "SET k v; WAIT 1 0")).isEqualTo("+OK :1");
            RespConnection subscriber = connect(primary.port());
            say(subscriber, "SUBSCRIBE news");
            post(near, "BLPOP list 0");
            awaitBlocked(far, 1);

            primary.network().pause();

            assertThat(say(far, "GET k; INCR n")).startsWith("$1 v -UNCERTAIN");
            assertThat(say(far, "INCR n; RPUSH list job")).isEqualTo(":1 :1");
            assertThat(read(near, 1)).endsWith("job");
            assertThat(subscriber.read()).as("it may have missed messages").isEqualTo(RespReply.END);
            primary.network().resume();
            cluster.awaitReplica();
            assertThat(say(near, "GET n")).isEqualTo("$1 1");
        }
    }

    /** With the default timeouts, and one event loop, which the script takes from the managers, replica and proxy. */
    @Nightly
    @ParameterizedTest
    @CsvSource({"1, 0", "2, 0", "1, 1"})
    void aScriptOfSixSecondsIsNoFailure(int shards, int acks, @TempDir Path home) throws IOException {
        try (SessionCluster cluster =
                new SessionCluster(home, 3_000, 5_000, "event-loops 1", "min-replicas-to-ack " + acks)) {
            if (shards > 1) {
                cluster.addShard(1);
            }
            Machine primary = cluster.primary();
            String key = keyOf(primary);
            long epoch = cluster.awaitReplica().topology().shards().getFirst().epoch();
            for (int machine = 0; machine < 2; machine++) {
                RespConnection author = connect(cluster.port(machine));
                List<RespConnection> writers = List.of(connect(cluster.port(0)), connect(cluster.port(1)));
                writers.forEach(writer -> writer.expect("SET", key, "0"));
                post(author, "SET " + key + " 0;" + SIX_SECONDS + key);
                await().until(RunningScripts.of(primary.node().server().state())::isRunning);
                writers.forEach(writer -> post(writer, "SET " + key + " 2"));

                writers.forEach(
                        writer -> assertThat(read(writer, 1)).matches(shards == 1 ? "-BUSY.*" : "-BUSY.*|\\+OK"));
                assertThat(read(author, 2)).isEqualTo("+OK +OK");
                writers.forEach(writer -> writer.expect("SET", key, "3"));
                assertThat(say(author, "WAIT 1 0")).isEqualTo(":1");
            }
            assertThat(cluster.awaitReplica().topology().shards().getFirst().epoch())
                    .isEqualTo(epoch);
        }
    }

    private String keyOf(Machine primary) throws IOException {
        RespConnection node = connect(primary.node().port());
        return IntStream.range(0, 100)
                .mapToObj(i -> "k" + i)
                .filter(key -> !node.call("GET", key).isError())
                .findFirst()
                .orElseThrow();
    }

    @Test
    void withTwoShardsEveryMachineSaysBusyAndCanKillAScript(@TempDir Path home) throws IOException {
        try (SessionCluster cluster = new SessionCluster(home, "event-loops 1", "busy-reply-threshold 50")) {
            cluster.addShard(0);
            Machine primary = cluster.primary();
            String key = keyOf(primary);
            for (int machine = 0; machine < 2; machine++) {
                RespConnection author = connect(cluster.port(machine));
                post(author, "EVAL \"while true do end\" 1 " + key);
                await().until(RunningScripts.of(primary.node().server().state())::isBusy);
                RespConnection other = connect(cluster.port(machine));
                say(other, "HELLO 3"); // so that it does not wait on the script's connection
                assertThat(say(other, "GET " + key)).startsWith("-BUSY");
                assertThat(say(other, "SCRIPT KILL")).isEqualTo("+OK");
                assertThat(read(author, 1)).contains("killed");
            }
        }
    }

    @Nightly
    @Test
    void subscribersThatMoveSlowlyMissNothing(@TempDir Path home) throws IOException {
        try (SessionCluster cluster = new SessionCluster(home)) {
            RespConnection subscriber = connect(cluster.primary().port());
            RespConnection publisher = connect(cluster.replica().port());
            say(subscriber, "SUBSCRIBE news");
            say(publisher, "PING");
            cluster.replica().network().changeRequests(text -> {
                if (text.contains("SUBSCRIBE")) {
                    LockSupport.parkNanos(3_000_000_000L);
                }
                return text;
            });

            cluster.failOver();

            assertThat(say(publisher, "PUBLISH news hello")).isEqualTo(":1");
            assertThat(read(subscriber, 1)).endsWith("hello");
        }
    }

    @Nightly
    @Test
    void aReplacedPrimaryStopsItsScript(@TempDir Path home) throws IOException {
        try (SessionCluster cluster = new SessionCluster(home, 2_000, 5_000, "event-loops 1")) {
            Machine stuck = cluster.primary();
            RespConnection client = connect(stuck.port());
            assertThat(say(client, "SET k v; WAIT 1 0")).isEqualTo("+OK :1");
            RespConnection author = connect(stuck.port());
            // Together, the scripts keep the primary silent for longer than the managers wait.
            post(author, "MULTI; EVAL \"while true do end\" 0; EVAL \"repeat until false\" 0; EXEC");
            await().ignoreExceptions().until(() -> !cluster.primary().equals(stuck));
            await().until(() -> say(client, "GET k").equals("$1 v"));
        }
    }
}
