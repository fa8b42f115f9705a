package dev.torc.commands.feature.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import dev.torc.commands.FakeConnection;
import dev.torc.commands.FakeProcess;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.call.environment.ClusterView.Node;
import dev.torc.commands.call.environment.ClusterView.Shard;
import dev.torc.commands.call.environment.WriteLog;
import dev.torc.store.hashing.SlotSet;
import dev.torc.store.hashing.Slots;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Rules about slots that Redis does not have. Slots: a 15495, b 3300, c 7365, foo 12182; the first shard has 0 to 8191.
 */
class SlotCheckTest {
    private static final Node FIRST = node('1', 7001, 0);
    private static final Node SECOND = node('2', 0, 7102);
    private static final Node REPLICA = node('3', 7003, 7103);
    private static final Node SPARE = node('4', 7004, 0);
    private static final String CROSS_SLOT = "-CROSSSLOT Keys in request don't hash to the same slot\r\n";

    private final CommandFixture commands = new CommandFixture();

    private static Node node(char id, int port, int tlsPort) {
        return new Node(String.valueOf(id).repeat(40), "10.0.0." + id, "", port, tlsPort, "", false);
    }

    private FixedCluster be(Node myself, boolean secondIsServed) {
        short[] owners = new short[Slots.COUNT];
        Arrays.fill(owners, Slots.COUNT / 2, Slots.COUNT, (short) 1);
        List<Shard> shards = List.of(
                new Shard("a", 4, FIRST, List.of(), true), new Shard("b", 5, SECOND, List.of(REPLICA), secondIsServed));
        FixedCluster cluster = new FixedCluster(new ClusterView(9, myself, shards, List.of(SPARE), owners));
        commands.server().cluster(cluster);
        return cluster;
    }

    @AfterEach
    void check() {
        commands.close();
    }

    @Test
    void commandsOverSeveralSlotsOfOneShardAreASettingsMatter() {
        be(FIRST, true);
        assertThat(commands.run("MSET", "b", "1", "c", "2")).isEqualTo(CROSS_SLOT);
        commands.run("CONFIG", "SET", "cluster-multi-slot-commands", "yes");
        assertThat(commands.run("MSET", "b", "1", "c", "2")).isEqualTo("+OK\r\n");
        assertThat(commands.run("MGET", "b", "c")).isEqualTo("*2\r\n$1\r\n1\r\n$1\r\n2\r\n");
        assertThat(commands.run("MGET", "a", "b")).isEqualTo(CROSS_SLOT);
        assertThat(commands.run("MGET", "a", "foo")).startsWith("-MOVED 15495 10.0.0.2:");
    }

    @Test
    void theNodesOfAShardTellOneId() {
        be(SECOND, true);
        String id = commands.run("CLUSTER", "MYSHARDID");
        assertThat(id).matches("\\$40\r\n[0-9a-f]{40}\r\n");
        be(REPLICA, true);
        assertThat(commands.run("CLUSTER", "MYSHARDID")).isEqualTo(id);
        be(FIRST, true);
        assertThat(commands.run("CLUSTER", "MYSHARDID")).isNotEqualTo(id);
    }

    @Test
    void mfetchTakesAllSlotsOfOneShardAndNoOthers() {
        FixedCluster cluster = be(FIRST, true);
        assertThat(commands.run("MFETCH", "FRESH", "b", "c")).isEqualTo("*4\r\n" + "$-1\r\n".repeat(4));
        assertThat(commands.run("MFETCH", "FRESH", "b", "a")).isEqualTo(CROSS_SLOT);
        assertThat(commands.run("MFETCH", "FRESH", "a", "foo")).startsWith("-MOVED 15495 10.0.0.2:");
        cluster.current().freeze(SlotSet.range(7365, 7365), true);
        assertThat(commands.run("MFETCH", "FRESH", "b", "c")).isEqualTo("-CLUSTERDOWN Hash slot not served\r\n");
    }

    @Test
    void waitingCommandsDoNotWriteToSlotsThatAreLeaving() {
        FixedCluster cluster = be(FIRST, true);
        commands.run("CONFIG", "SET", "cluster-multi-slot-commands", "yes");
        Client waiting = commands.newClient();
        assertThat(commands.run(waiting, "BLMOVE", "b", "c", "LEFT", "RIGHT", "0"))
                .isEmpty();
        cluster.current().freeze(SlotSet.range(7365, 7365), false);
        assertThat(commands.run("RPUSH", "b", "1")).isEqualTo(":1\r\n");
        assertThat(commands.heard(waiting)).isEqualTo("-CLUSTERDOWN Hash slot not served\r\n");
        assertThat(commands.run("LRANGE", "b", "0", "-1")).isEqualTo("*1\r\n$1\r\n1\r\n");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aScriptRunsToItsEndIfItsSlotIsFrozenMeanwhile(boolean inMulti) {
        FixedCluster cluster = be(FIRST, true);
        commands.server().process(new FakeProcess());
        commands.log(new WriteLog() {
            @Override
            public boolean hasRoomFor(long bytes) {
                return true;
            }

            @Override
            public boolean isComplete() {
                return false;
            }

            @Override
            public void beginGroup() {
                cluster.current().freeze(SlotSet.range(3300, 3300), false);
            }

            @Override
            public void endGroup() {}
        });
        if (inMulti) {
            commands.run("MULTI");
        }
        String reply = commands.run("EVAL", "return redis.call('incr', KEYS[1])", "1", "b");
        assertThat(inMulti ? commands.run("EXEC") : reply).endsWith(":1\r\n");
    }

    @Test
    void whereOnlyTlsIsServedThatPortIsNamed() {
        be(FIRST, true);
        assertThat(commands.run("GET", "a")).isEqualTo("-MOVED 15495 10.0.0.2:7102\r\n");
    }

    @Test
    void aShardWithoutAPrimaryStopsAllSlotsOrItsOwn() {
        be(FIRST, false);
        assertThat(commands.run("GET", "b")).isEqualTo("-CLUSTERDOWN The cluster is down\r\n");
        commands.run("CONFIG", "SET", "cluster-require-full-coverage", "no");
        assertThat(commands.run("GET", "b")).isEqualTo("$-1\r\n");
        assertThat(commands.run("GET", "a")).isEqualTo("-CLUSTERDOWN Hash slot not served\r\n");
        assertThat(commands.run("CLUSTER", "INFO")).contains("cluster_state:ok", "cluster_slots_fail:8192");
    }

    @Test
    void aSpareSendsEverybodyOnAndLooksLikeAPrimaryWithoutSlots() {
        be(SPARE, true);
        assertThat(commands.run("GET", "b")).isEqualTo("-MOVED 3300 10.0.0.1:7001\r\n");
        assertThat(commands.run("CLUSTER", "NODES"))
                .contains(SPARE.id() + " 10.0.0.4:7004@7004 myself,master - 0 0 0 connected\n");
        assertThat(commands.run("CLUSTER", "REPLICAS", SPARE.id())).isEqualTo("*0\r\n");
    }

    @Test
    void onlyAReplicaCanTakeOver() {
        assertThat(be(FIRST, true).failovers()).isZero();
        assertThat(commands.run("CLUSTER", "FAILOVER")).contains("to a replica");
        FixedCluster cluster = be(REPLICA, true);
        assertThat(commands.run("CLUSTER", "FAILOVER", "TAKEOVER")).contains("torc cluster failover");
        assertThat(cluster.failovers()).isZero();
        assertThat(commands.run("CLUSTER", "FAILOVER")).isEqualTo("-ERR asked 1 times\r\n");
    }

    @Test
    void changesOfTheClusterNameTheCommandToUse() {
        be(FIRST, true);
        for (String change : List.of("MEET a 1", "ADDSLOTS 1", "SETSLOT 1 STABLE", "FORGET x", "RESET", "BUMPEPOCH")) {
            assertThat(commands.run(("CLUSTER " + change).split(" ", -1))).contains("torc cluster ");
        }
    }

    @Test
    void commandsOnSlotsThatStandStillWait() {
        FixedCluster cluster = be(FIRST, true);
        cluster.current().freeze(SlotSet.range(3300, 3300), false);
        for (String command : List.of("GET b", "MGET b", "SET b 1", "FLUSHALL", "EXEC")) {
            if (command.equals("EXEC")) {
                cluster.current().freeze(SlotSet.NONE, false);
                commands.run("MULTI");
                commands.run("GET", "b");
                cluster.current().freeze(SlotSet.range(3300, 3300), false);
            }
            assertThat(commands.run(command.split(" ", -1))).as(command).isEmpty();
            assertThat(commands.client().postponed()).isTrue();
            commands.client().resumed();
        }
        assertThat(((FakeConnection) commands.client().connection()).resumed()).isTrue();
        assertThat(commands.run("DISCARD")).isEqualTo("+OK\r\n");
        assertThat(commands.run("GET", "c")).isEqualTo("$-1\r\n");
        assertThat(commands.run("DBSIZE")).isEqualTo(":0\r\n");

        cluster.current().freeze(SlotSet.range(3300, 3300), true);
        assertThat(commands.run("GET", "b")).isEqualTo("-CLUSTERDOWN Hash slot not served\r\n");
        assertThat(commands.run("FLUSHALL")).isEqualTo("-CLUSTERDOWN Hash slot not served\r\n");
        cluster.current().freeze(SlotSet.NONE, false);
        assertThat(commands.run("GET", "b")).isEqualTo("$-1\r\n");
    }

    @Test
    void aTableOfSlotsIsReadOncePerCommandSoChangesCountAtOnce() {
        FixedCluster cluster = be(FIRST, true);
        assertThat(commands.run("SET", "b", "1")).isEqualTo("+OK\r\n");
        short[] owners = new short[Slots.COUNT];
        Arrays.fill(owners, (short) 1);
        cluster.view(new ClusterView(10, FIRST, cluster.view().shards(), List.of(), owners));
        assertThat(commands.run("SET", "b", "2")).startsWith("-MOVED 3300 ");
        assertThat(commands.run("CLUSTER", "COUNTKEYSINSLOT", "3300")).isEqualTo(":1\r\n");
        assertThat(commands.run("CLUSTER", "GETKEYSINSLOT", "3300", "5")).isEqualTo("*1\r\n$1\r\nb\r\n");
    }

    @Test
    void aWaitingClientIsSentToWhoHasItsSlotNow() {
        FixedCluster cluster = be(FIRST, true);
        Client client = commands.newClient();
        assertThat(commands.run(client, "BLPOP", "b", "0")).isEmpty();
        commands.endWaits();
        cluster.current().freeze(SlotSet.range(3300, 3300), false);
        commands.endWaits();
        assertThat(client.isBlocked()).isTrue();
        short[] owners = new short[Slots.COUNT];
        Arrays.fill(owners, (short) 1);
        cluster.view(new ClusterView(10, FIRST, cluster.view().shards(), List.of(), owners));
        cluster.current().freeze(SlotSet.NONE, false);
        commands.endWaits();
        assertThat(commands.heard(client)).startsWith("-MOVED 3300 ");
        assertThat(client.isBlocked()).isFalse();
    }

    @Test
    void clientsLearnWhereNodesAre() {
        Node near = new Node("1".repeat(40), "10.0.0.1", "", 7001, 0, "east", false);
        List<Shard> shards = List.of(new Shard("a", 4, near, List.of(SECOND), true));
        commands.server()
                .cluster(new FixedCluster(new ClusterView(1, near, shards, List.of(), new short[Slots.COUNT])));
        for (String question : List.of("SLOTS", "SHARDS")) {
            assertThat(commands.run("CLUSTER", question))
                    .containsOnlyOnce("$17\r\navailability-zone\r\n$4\r\neast\r\n");
        }
    }

    @Test
    void aClusterMayHaveSeveralDatabases() {
        be(FIRST, true);
        assertThat(commands.run("SELECT", "1")).isEqualTo("-ERR SELECT is not allowed in cluster mode\r\n");
        commands.server().settings().load("cluster-databases 4", _ -> "", _ -> true);
        assertThat(commands.run("SET", "b", "0")).isEqualTo("+OK\r\n");
        assertThat(commands.run("COPY", "b", "b", "DB", "2")).isEqualTo(":1\r\n");
        assertThat(commands.run("MOVE", "b", "3")).isEqualTo(":1\r\n");
        assertThat(commands.run("CLUSTER", "COUNTKEYSINSLOT", "3300")).isEqualTo(":0\r\n");
        assertThat(commands.run("SELECT", "3")).isEqualTo("+OK\r\n");
        assertThat(commands.run("CLUSTER", "COUNTKEYSINSLOT", "3300")).isEqualTo(":1\r\n");
        assertThat(commands.run("GET", "b")).isEqualTo("$1\r\n0\r\n");
        assertThat(commands.run("GET", "a")).startsWith("-MOVED 15495 ");
        for (String other : List.of("SELECT 4", "MOVE b 4", "COPY b b DB 4")) {
            assertThat(commands.run(other.split(" "))).isEqualTo("-ERR DB index is out of range\r\n");
        }
        assertThat(commands.run("SWAPDB", "0", "1")).isEqualTo("-ERR SWAPDB is not allowed in cluster mode\r\n");
    }

    @Test
    void aTransactionMayReachSeveralSlotsWhereCommandsMay() {
        be(FIRST, true);
        for (boolean several : new boolean[] {false, true}) {
            commands.run("CONFIG", "SET", "cluster-multi-slot-commands", several ? "yes" : "no");
            commands.run("MULTI");
            commands.run("SET", "b", "1");
            commands.run("SET", "c", "1");
            assertThat(commands.run("EXEC")).isEqualTo(several ? "*2\r\n+OK\r\n+OK\r\n" : CROSS_SLOT);
        }
    }
}
