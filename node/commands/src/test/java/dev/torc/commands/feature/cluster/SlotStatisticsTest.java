package dev.torc.commands.feature.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import dev.torc.commands.FakeProcess;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.call.environment.ClusterView.Node;
import dev.torc.commands.call.environment.ClusterView.Shard;
import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.peers.RedisServer;
import dev.torc.peers.RespConnection;
import dev.torc.store.hashing.Slots;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The node has the slots up to 16000. The key a is in slot 15495, b in 3300. */
class SlotStatisticsTest {
    private static final int LAST_SLOT = 16000;

    private static final List<String> OF_KEYS = List.of(
            "SLOTSRANGE 0 16383",
            "slotsrange 15495 15495",
            "SLOTSRANGE 16000 16002",
            "SLOTSRANGE 16001 16002",
            "SLOTSRANGE 2 1",
            "SLOTSRANGE x 1",
            "SLOTSRANGE -1 1",
            "SLOTSRANGE 0 16384",
            "SLOTSRANGE 1",
            "SLOTSRANGE 1 2 3",
            "x",
            "x y",
            "ORDERBY key-count",
            "ORDERBY KEY-COUNT LIMIT 4 DESC",
            "ORDERBY key-count ASC LIMIT 2",
            "ORDERBY key-count LIMIT 16384 ASC",
            "ORDERBY key-count LIMIT 16385",
            "ORDERBY key-count LIMIT 0",
            "ORDERBY key-count LIMIT x",
            "ORDERBY key-count LIMIT",
            "ORDERBY key-count ASC DESC",
            "ORDERBY key-count LIMIT 1 LIMIT 1",
            "ORDERBY key-count LIMIT 1 LIMIT 0",
            "ORDERBY key-count x",
            "ORDERBY cpu-usec",
            "ORDERBY memory-bytes",
            "ORDERBY network-bytes-in");

    private final CommandFixture torc = new CommandFixture();

    @BeforeEach
    void bePartOfCluster() {
        Node node = new Node("0".repeat(40), "10.0.0.1", "", 7000, 0, "", false);
        short[] owners = new short[Slots.COUNT];
        Arrays.fill(owners, LAST_SLOT + 1, owners.length, ClusterView.NOBODY);
        List<Shard> shards = List.of(new Shard(node.id(), 1, node, List.of(), true));
        torc.server().process(new FakeProcess());
        torc.server().cluster(new FixedCluster(new ClusterView(1, node, shards, List.of(), owners)));
        run("CONFIG SET cluster-require-full-coverage no");
    }

    @AfterEach
    void check() {
        torc.close();
    }

    private String run(String command) {
        return torc.run(command.split(" ", -1));
    }

    private long figure(int slot, String name) {
        List<String> lines = run("CLUSTER SLOT-STATS SLOTSRANGE " + slot + " " + slot)
                .lines()
                .toList();
        assertThat(lines).contains(name);
        return Long.parseLong(lines.get(lines.indexOf(name) + 1).substring(1));
    }

    @Large
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void answersAsThePeersDo(boolean isValkey, @TempDir Path directory) throws IOException {
        String[] settings = ("--cluster-enabled yes --cluster-require-full-coverage no --cluster-port "
                        + FreePort.find())
                .split(" ", -1);
        try (RedisServer peer = isValkey
                        ? RedisServer.startValkey(directory, settings)
                        : RedisServer.startNewer(directory, settings);
                RespConnection connection = new RespConnection("127.0.0.1", peer.port())) {
            peer.command("CLUSTER", "ADDSLOTSRANGE", "0", Integer.toString(LAST_SLOT));
            RedisCluster.await(() -> peer.text("CLUSTER", "INFO").contains("cluster_state:ok"));
            assertSame(connection, Stream.of("MSET a 1 {a}2 2", "SET b 1"));
            assertSame(connection, OF_KEYS.stream().map(words -> "CLUSTER SLOT-STATS " + words));

            // Redis cannot turn on mem while it runs, and Valkey knows only yes and no.
            peer.command("CONFIG", "SET", "cluster-slot-stats-enabled", isValkey ? "yes" : "cpu net");
            torc.run("CONFIG", "SET", "cluster-slot-stats-enabled", "cpu net");
            connection.callAll(List.of(List.of("HELLO", "3")));
            run("HELLO 3");
            assertSame(
                    connection,
                    Stream.of(
                            "SET a 12345",
                            "MGET a {a}2 {a}3",
                            "LPUSH a x",
                            "GET b",
                            "SPUBLISH c hello",
                            "PUBLISH b hello",
                            "CLUSTER SLOT-STATS ORDERBY network-bytes-in LIMIT 4",
                            "CLUSTER SLOT-STATS ORDERBY network-bytes-out LIMIT 4",
                            "CONFIG RESETSTAT",
                            "CLUSTER SLOT-STATS SLOTSRANGE 15495 15495"));
        }
    }

    private void assertSame(RespConnection peer, Stream<String> commands) {
        commands.forEach(command -> {
            String expected = peer.callAll(List.of(List.of(command.split(" ", -1))))
                    .getFirst()
                    .wire();
            assertThat(withoutTimes(run(command))).as(command).isEqualTo(withoutTimes(expected));
        });
    }

    private static String withoutTimes(String reply) {
        return reply.replaceAll("(?<=cpu-usec\r\n:)\\d+", "*");
    }

    @Test
    void aScriptCountsAsAWholeAndATransactionByItsCommands() {
        run("GET a");
        run("CONFIG SET cluster-slot-stats-enabled net");
        assertThat(figure(15495, "network-bytes-in")).isZero();

        run("EVAL redis.call('get',KEYS[1]) 1 a");
        List.of("MULTI", "GET b", "GET b", "EXEC").forEach(this::run);

        assertThat(figure(15495, "network-bytes-in")).isEqualTo(60);
        assertThat(figure(15495, "network-bytes-out")).isEqualTo("$-1\r\n".length());
        assertThat(figure(3300, "network-bytes-in")).isEqualTo(40);
        assertThat(figure(3300, "network-bytes-out")).isEqualTo(10);
    }

    @Test
    void memoryIncludesTheNodesOfLargeCollections() {
        run("CONFIG SET cluster-slot-stats-enabled yes");
        run("MSET {b}1 1 {b}2 2");
        for (int i = 0; i < 1000; i++) {
            run("RPUSH a " + "x".repeat(100));
        }

        assertThat(figure(15495, "memory-bytes")).isBetween(100_000L, 200_000L);
        assertThat(figure(3300, "memory-bytes")).isBetween(10L, 100L);
        assertThat(run("CLUSTER SLOT-STATS ORDERBY memory-bytes LIMIT 1")).contains(":15495");
    }

    @Test
    void aScriptMayAskAboutOtherSlotsThanItsOwn() {
        run("SET b 1");

        assertThat(run("EVAL return(redis.call('cluster','slot-stats','slotsrange',3300,3300)[1][2][2]) 1 a"))
                .isEqualTo(":1\r\n");
    }
}
