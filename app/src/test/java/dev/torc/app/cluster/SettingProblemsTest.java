package dev.torc.app.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.protocol.client.InfoReply;
import dev.torc.topology.Node;
import dev.torc.topology.Shard;
import dev.torc.topology.Topology;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class SettingProblemsTest {
    private static final Node A = node("a");
    private static final Node B = node("b");
    private static final Node C = node("c");
    private static final Topology TOPOLOGY = Topology.EMPTY
            .withNodes(List.of(A, B, C))
            .with(
                    List.of(new Shard("shard-1", 1, 1, "a", List.of("b", "c"), Shard.State.SERVED)),
                    new int[Topology.SLOTS]);

    private static Node node(String id) {
        return new Node(id, 1, id, 6379, 0, "", "");
    }

    private static NodeSettings holding900Mb(Node node, long limitMb, long capacityMb) {
        return new NodeSettings(
                node, Map.of("maxmemory", Long.toString(limitMb << 20)), Map.of(), capacityMb << 20, 900 << 20);
    }

    private static String status(NodeSettings... nodes) {
        return new SettingProblems(TOPOLOGY, List.of(nodes))
                .advice().stream().map(Advice::text).collect(Collectors.joining("\n"));
    }

    @Test
    void unequalMachinesAreReportedOnlyIfOneLimitsOrCannotHoldTheShard() {
        assertThat(status(holding900Mb(A, 1000, 4000), holding900Mb(B, 1000, 1000)))
                .contains("b:6379 limits the shard");
        assertThat(status(holding900Mb(A, 1000, 1100), holding900Mb(B, 1000, 999), holding900Mb(C, 1000, 1000)))
                .isEmpty();
        assertThat(status(holding900Mb(A, 1000, 1000), holding900Mb(B, 930, 400)))
                .contains("b:6379 is too small", "torc cluster config set maxmemory 400mb")
                .doesNotContain("differs");
        assertThat(status(holding900Mb(A, 1000, 0), holding900Mb(B, 400, 0))).contains("maxmemory differs");
    }

    @Test
    void aNodeStaysTooSmallIfALowerLimitEvictsNothing() {
        NodeSettings stopped = new NodeSettings(B, Map.of("maxmemory", "419430400"), Map.of(), 400 << 20, 0);

        assertThat(status(holding900Mb(A, 400, 1000), stopped)).contains("b:6379 is too small", "delete keys");
    }

    @Test
    void eachDifferenceHasARemedyThatWorks() {
        assertThat(status(
                        new NodeSettings(
                                A,
                                Map.of("save", "", "appendonly", "yes", "maxclients", "10"),
                                Map.of("save", "60 1"),
                                0,
                                0),
                        new NodeSettings(
                                B,
                                Map.of("save", "", "appendonly", "no", "maxclients", "20"),
                                Map.of("save", "60 1"),
                                0,
                                0)))
                .contains("config set save '60 1'", "appendonly differs", "redis.conf")
                .doesNotContain("config set appendonly", "maxclients");
    }

    @Test
    void duringAnUpgradeNoRemedyPinsAnOlderDefault() {
        assertThat(status(ofLevel(A, 6, "allkeys-tinylfu"), ofLevel(B, 7, "volatile-cache")))
                .contains("maxmemory-policy differs", "Finish the upgrade")
                .doesNotContain("config set");
    }

    private static NodeSettings ofLevel(Node node, int level, String policy) {
        InfoReply info = new InfoReply(Map.of("torc_format_level", Integer.toString(level)));
        return new NodeSettings(node, Map.of("maxmemory-policy", policy), Map.of(), 0, 0, info);
    }

    @Test
    void aFullPrimaryIsReportedOnlyIfItEvictsNothing() {
        assertThat(status(primary("noeviction", 1_000, 990))).contains("shard-1: memory is full", "OOM");
        assertThat(status(primary("noeviction", 1_000, 900))).isEmpty();
        assertThat(status(primary("noeviction", 0, 990))).isEmpty();
        assertThat(status(primary("allkeys-lru", 1_000, 1_000))).isEmpty();
    }

    private static NodeSettings primary(String policy, long limitBytes, long usedBytes) {
        return new NodeSettings(
                A, Map.of("maxmemory-policy", policy, "maxmemory", Long.toString(limitBytes)), Map.of(), 0, usedBytes);
    }

    @Test
    void theRemedyForUnequalLocalReadsKeepsTheirGuarantee() {
        assertThat(status(
                        new NodeSettings(A, Map.of("local-reads", "no"), Map.of(), 0, 0),
                        new NodeSettings(B, Map.of("local-reads", "yes"), Map.of(), 0, 0)))
                .contains("config set local-reads yes");
    }

    @Test
    void aReplicaWithoutALimitHasRoom() {
        List<NodeSettings> all = List.of(holding900Mb(A, 0, 0), holding900Mb(B, 0, 0));

        assertThat(Successor.among(A, List.of(B), all).warning()).isEmpty();
    }

    @Test
    void aFailoverPrefersAReplicaWithRoomAndOtherwiseWarns() {
        for (NodeSettings small : List.of(holding900Mb(B, 1000, 400), holding900Mb(B, 400, 0))) {
            List<NodeSettings> all = List.of(holding900Mb(A, 1000, 1000), small, holding900Mb(C, 1000, 2000));
            assertThat(Successor.among(A, List.of(B, C), all)).isEqualTo(new Successor(C, Optional.empty()));
            assertThat(Successor.among(A, List.of(B), all).warning().orElseThrow())
                    .contains("b:6379 is too small");
            assertThat(Successor.among(B, List.of(A), all).warning()).isEmpty();
        }
    }
}
