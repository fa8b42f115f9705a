package dev.torc.commands.feature.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import dev.torc.commands.FakeProcess;
import dev.torc.peers.Large;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares replies byte for byte between a cluster of redis-servers and Torc with the same topology. */
@Large
@SuppressWarnings("NullAway.Init")
class ClusterRedisTest {
    /** Slots: a 15495, b 3300, c 7365, foo 12182. The first server has 0 to 8191. */
    private static final List<String> RULES = List.of(
            "GET a",
            "GET b",
            "SET a 1",
            "SET b 1",
            "SET b",
            "GET",
            "MGET b c",
            "MGET a b",
            "MGET a {a}b",
            "MGET b {b}x b",
            "MSET {b}1 1 {b}2 2",
            "DEL a foo",
            "EXISTS a b",
            "EXISTS b",
            "TOUCH {}b b",
            "RENAME a b",
            "RENAME b {b}c",
            "OBJECT ENCODING a",
            "SORT a BY x",
            "COPY a b DB 1",
            "COPY b {b}x DB 0",
            "COPY b {b}x DB 1",
            "COPY b {b}x DB 99",
            "MOVE a 1",
            "MOVE b 1",
            "MOVE b x",
            "SELECT 1",
            "SELECT 0",
            "SELECT x",
            "SELECT 100",
            "REPLICAOF NO ONE",
            "SLAVEOF a 1",
            "FAILOVER",
            "FAILOVER x",
            "COMMAND GETKEYS GET a",
            "ASKING",
            "GET a",
            "READONLY",
            "GET a",
            "GET b",
            "SET a 1",
            "MGET a {a}b",
            "MGET a foo",
            "READWRITE",
            "GET a",
            "INFO cluster",
            "CLUSTER KEYSLOT abc",
            "CLUSTER KEYSLOT x{abc}y",
            "CLUSTER KEYSLOT",
            "CLUSTER COUNTKEYSINSLOT 3",
            "CLUSTER COUNTKEYSINSLOT x",
            "CLUSTER COUNTKEYSINSLOT -1",
            "CLUSTER COUNTKEYSINSLOT 16384",
            "CLUSTER GETKEYSINSLOT 3 x",
            "CLUSTER GETKEYSINSLOT 3 -1",
            "CLUSTER GETKEYSINSLOT 16384 1",
            "CLUSTER GETKEYSINSLOT 3 0",
            "CLUSTER FAILOVER x",
            "CLUSTER FAILOVER FORCE x",
            "CLUSTER REPLICAS xx",
            "CLUSTER COUNT-FAILURE-REPORTS xx",
            "CLUSTER MYID",
            "CLUSTER",
            "CLUSTER NOSUCH",
            "CLUSTER SLOTS x");

    /** Commands that a replica refuses for another reason. */
    private static final List<String> RULES_OF_PRIMARIES = List.of("SWAPDB 0 1", "SWAPDB x", "SWAPDB x y");

    /** The slots of b and c belong to one node, that of a to another. */
    private static final List<String> TRANSACTIONS = List.of(
            "MULTI|GET a|GET b|EXEC",
            "MULTI|SET b 1|SET {b}2 2|EXEC",
            "MULTI|SET b 3|SET c 1|EXEC|EXEC",
            "MULTI|GET b|TYPE c|DISCARD|DISCARD",
            "MULTI|SET b 4|MGET b c|EXEC",
            "MULTI|PING|GET b|PING|EXEC",
            "MULTI|PING|EXEC",
            "MULTI|SET a 1|SET a{b} 1|EXEC",
            "MULTI|BLPOP {b}7 0|BLPOP a 0|EXEC",
            "MULTI|BLPOP {b}7 0|EXEC",
            "MULTI|BLPOP a 0|EXEC",
            "READONLY|MULTI|GET a|EXEC|MULTI|GET b|EXEC|MULTI|SET a 1|EXEC|READWRITE",
            "WATCH b c",
            "WATCH a",
            "WATCH b|WATCH c|UNWATCH",
            "DEL b|RPUSH b 3 1 2",
            "SORT b",
            "SORT b BY nosort",
            "SORT b BY w_*",
            "SORT b BY w_{b}* GET x",
            "SORT b BY nosort GET #",
            "SORT b GET #",
            "SORT b GET {b}*",
            "SORT b GET",
            "SORT_RO b BY {b}*",
            "SORT b STORE {b}x",
            "SORT b STORE c",
            "DEL a|RPUSH a 3 1 2|SORT a BY x*|SORT a GET #",
            "BLPOP b c 0",
            "BLMOVE b c LEFT LEFT 0",
            "BLMPOP 0 2 b c LEFT",
            "BZMPOP 0 2 b a MIN");

    private static RedisCluster redis;

    private final CommandFixture torc = new CommandFixture();

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        redis = new RedisCluster(directory);
    }

    @AfterAll
    static void stop() {
        redis.close();
    }

    @BeforeEach
    void empty() {
        redis.exchange(0, "FLUSHALL");
        redis.exchange(1, "FLUSHALL");
        RedisCluster.await(() -> redis.exchange(2, "DBSIZE").equals(":0\r\n"));
    }

    private void bePartOfCluster(int server) {
        torc.server().process(new FakeProcess());
        torc.server().cluster(new FixedCluster(redis.view(server)));
    }

    private void assertSame(int server, String command) {
        String[] words = command.split(" ", -1);
        assertThat(torc.run(words)).as(command).isEqualTo(redis.exchange(server, words));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void rulesAreRedissOnPrimariesAndReplicas(int server) {
        bePartOfCluster(server);
        RULES.forEach(command -> assertSame(server, command));
        if (server != 2) {
            RULES_OF_PRIMARIES.forEach(command -> assertSame(server, command));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void transactionsAndPatternsStayInOneSlot(int server) {
        bePartOfCluster(server);
        for (String commands : TRANSACTIONS) {
            List<String[]> all = Arrays.stream(commands.split("\\|", -1))
                    .map(command -> command.split(" ", -1))
                    .toList();
            assertThat(all.stream().map(torc::run).collect(Collectors.joining()))
                    .as(commands)
                    .isEqualTo(redis.exchange(server, all));
        }
    }

    /** Hides what Torc does not have: the pings and ports of Redis's peers. */
    private static String masked(String reply) {
        return reply.replaceAll("(?<=@)\\d+|(?<= )\\d+ \\d+(?= \\d+ connected)|(?<=replication-offset\r\n:)\\d+", "*")
                .replaceAll("^[$=]\\d+\r\n(txt:)?", "")
                .replace("$7\r\nloading", "$6\r\nonline");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ip", "hostname", "unknown-endpoint"})
    void theClusterIsDescribedAsRedisDescribesIt(String endpointType) {
        for (String protocol : List.of("2", "3")) {
            for (int server = 0; server < 3; server++) {
                bePartOfCluster(server);
                torc.client().protocol(Integer.parseInt(protocol));
                redis.exchange(server, "HELLO", protocol);
                assertSame(server, "CONFIG SET cluster-preferred-endpoint-type " + endpointType);
                assertSame(server, "CLUSTER SLOTS");
                assertSame(server, "GET a");
                assertSame(server, "GET b");
                assertThat(masked(torc.run("CLUSTER", "SHARDS")))
                        .isEqualTo(masked(redis.exchange(server, "CLUSTER", "SHARDS")));
                assertThat(masked(torc.run("CLUSTER", "NODES")).lines())
                        .containsExactlyInAnyOrderElementsOf(masked(redis.exchange(server, "CLUSTER", "NODES"))
                                .lines()
                                .toList());
                for (int of = 0; of < 3; of++) {
                    String id = redis.server(of).text("CLUSTER", "MYID");
                    assertThat(masked(torc.run("CLUSTER", "REPLICAS", id)).replaceAll("\\$\\d+", ""))
                            .isEqualTo(masked(redis.exchange(server, "CLUSTER", "REPLICAS", id))
                                    .replaceAll("\\$\\d+", ""));
                    assertSame(server, "CLUSTER COUNT-FAILURE-REPORTS " + id);
                }
                redis.exchange(server, "CONFIG", "SET", "cluster-preferred-endpoint-type", "ip");
                redis.exchange(server, "HELLO", "2");
            }
        }
    }

    @Test
    void clusterInfoHasRedissFields() {
        bePartOfCluster(0);
        List<String> ours = torc.run("CLUSTER", "INFO").lines().skip(1).toList();
        List<String> theirs =
                redis.exchange(0, "CLUSTER", "INFO").lines().skip(1).toList();
        assertThat(ours.subList(0, 7)).isEqualTo(theirs.subList(0, 7));
        assertThat(ours.stream().map(line -> line.split(":", -1)[0]))
                .isSubsetOf(theirs.stream().map(line -> line.split(":", -1)[0]).toList());
    }

    @Test
    void aSlotThatNobodyHasStopsAllOrOnlyItself() {
        redis.exchange(0, "CLUSTER", "DELSLOTS", "3300");
        try {
            bePartOfCluster(0);
            List<String> commands = List.of("GET b", "SET b 1", "GET c", "SET c 1", "GET a", "MGET b c", "PING");
            RedisCluster.await(() -> redis.exchange(0, "CLUSTER", "INFO").contains("cluster_state:fail"));
            commands.forEach(command -> assertSame(0, command));
            assertSame(0, "CONFIG SET cluster-allow-reads-when-down yes");
            commands.forEach(command -> assertSame(0, command));
            assertSame(0, "CONFIG SET cluster-allow-reads-when-down no");
            assertSame(0, "CONFIG SET cluster-require-full-coverage no");
            RedisCluster.await(() -> redis.exchange(0, "CLUSTER", "INFO").contains("cluster_state:ok"));
            commands.forEach(command -> assertSame(0, command));
        } finally {
            redis.exchange(0, "CONFIG", "SET", "cluster-require-full-coverage", "yes");
            redis.exchange(0, "CLUSTER", "ADDSLOTS", "3300");
            RedisCluster.await(() -> redis.exchange(0, "CLUSTER", "INFO").contains("cluster_state:ok"));
        }
    }

    @Test
    void withoutAClusterItsCommandsSaySo() {
        for (String command : List.of("CLUSTER INFO", "CLUSTER KEYSLOT a", "READONLY", "READWRITE", "ASKING")) {
            assertThat(torc.run(Arrays.stream(command.split(" ", -1)).toArray(String[]::new)))
                    .isEqualTo("-ERR This instance has cluster support disabled\r\n");
        }
    }
}
