package dev.torc.acceptance.sessions;

import static dev.torc.acceptance.sessions.SessionsTest.say;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The first test adds a second shard. No command may then answer for only one of them. */
@Large
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class TwoShardsTest {
    private static final String ONE_SHARD = "-ERR a script runs on one shard";

    private static SessionCluster cluster;

    private final List<RespConnection> connections = new ArrayList<>();
    private RespConnection application;

    @BeforeAll
    static void start(@TempDir Path home) throws IOException {
        cluster = new SessionCluster(home, "cluster-whole-databases 4");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @BeforeEach
    void connect() throws IOException {
        application = connect(cluster.port(0), SessionCluster.APPLICATION_PASSWORD);
        application.expect("FLUSHALL");
    }

    @AfterEach
    void disconnect() {
        connections.forEach(RespConnection::close);
    }

    private RespConnection connect(int port, String password) throws IOException {
        RespConnection connection = new RespConnection(SessionCluster.HOST, port, 60_000);
        connections.add(connection);
        connection.expect("AUTH", password);
        return connection;
    }

    private String eval(String source) {
        return application.call("EVAL", source, "1", "k").wire();
    }

    @Test
    @Order(1)
    void oneShardServesEverythingAndScansSurviveItsGrowth() throws IOException {
        assertThat(eval("redis.call('set', KEYS[1], 1, 'TAGS', 1, 't') return redis.call('dbsize')"))
                .isEqualTo(":1\r\n");
        assertThat(eval("redis.call('invalidate', 'tag', 't') return redis.call('exists', KEYS[1])"))
                .isEqualTo(":0\r\n");

        List<String> names = IntStream.range(0, 600).mapToObj(i -> "n" + i).toList();
        List<Scan> scans = IntStream.range(0, 8).mapToObj(i -> new Scan("set" + i)).toList();
        for (Scan scan : scans) {
            say(application, "SADD " + scan.key + " " + String.join(" ", names));
            scan.step();
        }
        cluster.failOver();
        scans.forEach(Scan::step);
        cluster.addShard(0);
        for (Scan scan : scans) {
            while (!scan.cursor.equals("0")) {
                scan.step();
            }
            assertThat(scan.seen).hasSameElementsAs(names);
        }
    }

    private final class Scan {
        final String key;
        final Set<String> seen = new HashSet<>();
        String cursor = "0";

        Scan(String key) {
            this.key = key;
        }

        void step() {
            List<RespReply> page =
                    application.expect("SSCAN", key, cursor, "COUNT", "200").items();
            cursor = page.getFirst().text();
            page.getLast().items().forEach(name -> seen.add(name.text()));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"'keys', '*'", "'scan', 0", "'dbsize'", "'randomkey'", "'flushdb'", "'flushall'", "'invalidate', 'all'"})
    void aScriptThatNeedsOtherShardsHasNoEffect(String words) {
        say(application, "SET k before");
        assertThat(eval("redis.call('set', KEYS[1], 'after') return redis.call(" + words + ")"))
                .startsWith(ONE_SHARD);
        assertThat(eval("return redis.call(unpack({" + words + "}))")).startsWith(ONE_SHARD);
        assertThat(say(application, "GET k")).isEqualTo("$6 before");
    }

    @Test
    void functionsAndWatchedTransactionsAreCheckedToo() {
        application.expect("FUNCTION", "LOAD", """
                #!lua name=counting
                redis.register_function('count', function(keys)
                  redis.call('set', keys[1], 1) return redis.call('dbsize')
                end)""");
        assertThat(say(application, "FCALL count 1 k; EXISTS k"))
                .startsWith(ONE_SHARD)
                .endsWith(":0");
        assertThat(say(application, "WATCH k; MULTI; FCALL count 1 k; EXEC")).contains(ONE_SHARD);
    }

    @Test
    void aBranchThatIsNotTakenStopsNoScript() {
        assertThat(eval("redis.call('set', KEYS[1], 1) if ARGV[1] then redis.call('flushdb') end return 1"))
                .isEqualTo(":1\r\n");
    }

    @Test
    void aPinnedDatabaseIsWhole() {
        say(application, "SELECT 16; MSET a 1 b 2 c 3");
        assertThat(eval("redis.call('set', KEYS[1], 1) return redis.call('dbsize')"))
                .isEqualTo(":4\r\n");
        assertThat(eval("redis.call('invalidate', 'match', 'a*') return redis.call('exists', 'a')"))
                .isEqualTo(":0\r\n");
        assertThat(eval("return redis.call('flushall')")).startsWith(ONE_SHARD);
        assertThat(eval("return redis.call('invalidate', 'tag', 't')")).startsWith(ONE_SHARD);
    }

    @Test
    void aClusterClientSeesOneNodesKeys() throws IOException {
        IntStream.range(0, 40).forEach(i -> say(application, "SET k" + i + " 1"));
        long sum = 0;
        for (int port : cluster.portsOfPrimaries()) {
            RespReply size = connect(port, SessionCluster.ADMIN_PASSWORD).expect("EVAL", "return redis.call('dbsize')", "0");
            sum += Long.parseLong(size.text());
        }
        assertThat(sum).isEqualTo(40);
    }
}
