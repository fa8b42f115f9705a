package dev.torc.acceptance.sessions;

import static dev.torc.acceptance.sessions.SessionCluster.await;
import static dev.torc.acceptance.sessions.SessionsTest.post;
import static dev.torc.acceptance.sessions.SessionsTest.read;
import static dev.torc.acceptance.sessions.SessionsTest.say;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import dev.torc.peers.RespConnection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads at a replica with {@code local-reads}, by READONLY clients and by plain clients of its machine's port. */
@Large
class LocalReadsTest {
    private static SessionCluster cluster;

    private final List<RespConnection> connections = new ArrayList<>();
    private RespConnection primary;
    private RespConnection replica;
    private RespConnection port;

    @BeforeAll
    static void start(@TempDir Path home) throws IOException {
        cluster = new SessionCluster(home, "local-reads yes", "notify-keyspace-events K$");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @BeforeEach
    void connectAndAwaitLease() throws IOException {
        primary = connect(cluster.primary().node().port());
        replica = connect(cluster.replica().node().port());
        replica.expect("READONLY");
        port = connect(cluster.replica().port());
        await().until(() -> count("read_lease_held") == 1);
    }

    @AfterEach
    void disconnect() {
        connections.forEach(RespConnection::close);
    }

    private RespConnection connect(int to) throws IOException {
        RespConnection connection = new RespConnection(SessionCluster.HOST, to, 20_000);
        connections.add(connection);
        connection.expect("AUTH", SessionCluster.ADMIN_PASSWORD);
        return connection;
    }

    private long count(String field) {
        return Long.parseLong(say(replica, "INFO replication").replaceFirst(".* " + field + ":(\\d+).*", "$1"));
    }

    private void awaitLocalRead(String key, String value) {
        long before = count("local_reads_served");
        await().until(() -> {
            assertThat(port.call("GET", key).text()).isEqualTo(value);
            return count("local_reads_served") > before;
        });
    }

    private void assertFreshOrRedirected(String key, String value) {
        assertThat(replica.call("GET", key).text()).matches(value + "|(ASK|MOVED) .*");
    }

    @Test
    void readsReflectEachAcknowledgedWriteAcrossAFailover() throws IOException {
        for (int i = 0; i < 200; i++) {
            if (i == 100) {
                cluster.failOver();
                connectAndAwaitLease();
            }
            primary.expect("SET", "k", "v" + i);
            assertFreshOrRedirected("k", "v" + i);
            assertThat(port.call("GET", "k").text()).isEqualTo("v" + i);
        }
        awaitLocalRead("k", "v199");
    }

    /** Each observer would hear of the write while the cut-off replica still has its lease and the old value. */
    @ParameterizedTest
    @ValueSource(strings = {"BLPOP queue 0", "SUBSCRIBE news", "SUBSCRIBE __keyspace@0__:job", "GET job"})
    void noClientObservesAWriteThatALeaseHolderLacks(String observing) throws IOException {
        say(primary, "SET job old; DEL queue");
        RespConnection observer = connect(cluster.primary().node().port());
        if (observing.startsWith("BLPOP")) {
            post(observer, observing);
            SessionsTest.awaitBlocked(primary, 1);
        } else {
            say(observer, observing);
        }
        cluster.primary().network().pause();
        try {
            post(primary, "SET job new; LPUSH queue 1; PUBLISH news 1");
            if (observing.startsWith("GET")) {
                await().until(() -> say(observer, observing).endsWith("new"));
            } else {
                assertThat(read(observer, 1)).startsWith("*");
            }
            assertFreshOrRedirected("job", "new");
            assertThat(read(primary, 3)).startsWith("+OK :1");
        } finally {
            cluster.primary().network().resume();
        }
        cluster.failOver(); // a new primary does not bar the replica for flapping
    }

    @Test
    void aPipelineKeepsItsOrder() {
        List<String> get = List.of("GET", "p");
        port.expect("SET", "p", "1");
        awaitLocalRead("p", "1");

        assertThat(port.callAll(List.of(get, List.of("INCR", "p"), get, List.of("MULTI"), get, List.of("DISCARD"))))
                .extracting(reply -> reply.text())
                .containsExactly("1", "2", "2", "OK", "QUEUED", "OK");
    }

    @Test
    void invalidationsExpiryAndLargeValuesAreExact() {
        for (String ending : List.of("INVALIDATE TAG t", "INVALIDATE MATCH e*", "FLUSHALL", "PEXPIRE e 1")) {
            say(primary, "SET e 1; TAG e t");
            awaitLocalRead("e", "1");
            say(primary, ending);
            await().until(() -> say(primary, "EXISTS e").equals(":0"));
            assertThat(port.call("EXISTS", "e").text()).as(ending).isEqualTo("0");
        }
        primary.expect("SETRANGE", "large", "999999", "x");
        assertThat(port.call("GET", "large").text()).hasSize(1_000_000);
        primary.expect("SET", "e", "2");
        awaitLocalRead("e", "2");
    }

    @Test
    void aLocalReadHasItsClientsDatabaseAndPermissions() {
        say(primary, "ACL SETUSER reader on >secret ~* +@all; SET a zero; SELECT 1; SET a one");
        port.expect("AUTH", "reader", "secret");
        port.expect("SELECT", "1");
        awaitLocalRead("a", "one");

        primary.expect("ACL", "SETUSER", "reader", "resetkeys");

        assertThat(port.call("GET", "a").text()).startsWith("NOPERM");
    }
}
