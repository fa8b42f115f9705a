package dev.torc.app.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.manager.ClusterReport;
import dev.torc.terminal.Json;
import dev.torc.topology.Finding;
import dev.torc.topology.Finding.Kind;
import dev.torc.topology.Health;
import dev.torc.topology.Lease;
import dev.torc.topology.Lineage;
import dev.torc.topology.Node;
import dev.torc.topology.Place;
import dev.torc.topology.Places;
import dev.torc.topology.Pulse;
import dev.torc.topology.Shard;
import dev.torc.topology.ShardControl.Upstream;
import dev.torc.topology.Size;
import dev.torc.topology.SlotTransfers.Progress;
import dev.torc.topology.Topology;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class StatusTextTest {
    private static final Node A = new Node("a", 1, "10.0.0.1", 6379, 0, "", "");
    private static final Node B = new Node("b", 1, "10.0.0.2", 6379, 0, "", "");

    private static ClusterReport report(Shard.State state, Map<String, Pulse> pulses) {
        return report(state, pulses, 3_000);
    }

    private static ClusterReport report(Shard.State state, Map<String, Pulse> pulses, long nodeTimeoutMillis) {
        Topology topology = Topology.EMPTY
                .withNodes(List.of(A, B))
                .with(List.of(new Shard("shard-1", 1, 4, "a", List.of("b"), state)), new int[Topology.SLOTS]);
        Lease lease = new Lease(4, Lease.State.HELD, "a.1", 0, 5_000, List.of("b.1"), nodeTimeoutMillis);
        return new ClusterReport(
                topology, Map.of("shard-1", lease), pulses, Map.of(), List.of(), Places.NONE, null, Lineage.NONE);
    }

    private static Pulse pulse(String process, long leads, long offset) {
        return new Pulse(process, leads, 4, offset, true, Upstream.HEARD, "shard-1", Progress.NONE, Health.GOOD);
    }

    private static String text(ClusterReport report) {
        return String.join("\n", new StatusText(health(report), "shop", new ShownLoad(List.of())).lines());
    }

    private static ClusterHealth health(ClusterReport report) {
        return new ClusterHealth(report, new SettingProblems(report.topology(), List.of()), List.of());
    }

    @Test
    void theMetricsAndTheLevelOfTheAdviceFollowTheState() {
        ClusterHealth atRisk = health(report(Shard.State.SERVED, Map.of("a", pulse("a.1", 4, 5_100))));
        assertThat(atRisk.metrics().lines().filter(line -> line.endsWith(" 1")))
                .containsExactly("torc_shard_state{shard=\"shard-1\",state=\"at risk\"} 1");
        assertThat(atRisk.advice()).map(Advice::level).containsExactly(Advice.Level.WARNING);

        ClusterHealth review = health(report(Shard.State.REVIEW, Map.of("b", pulse("b.2", 0, 3_766))));
        assertThat(review.metrics()).contains("state=\"review\"} 1", "torc_cluster_redundant 0");
        assertThat(review.advice()).map(Advice::level).containsExactly(Advice.Level.CRITICAL);

        assertThat(health(healthyBut(List.of())).advice()).isEmpty();
        assertThat(health(healthyBut(List.of())).metrics()).contains("state=\"ok\"} 1", "torc_cluster_redundant 1");
    }

    @ParameterizedTest
    @CsvSource({
        "1, WANTED, shard-1, false",
        "1, WANTED, none, true",
        "1, WANTED, shard-2, true",
        "1, ENDED, shard-1, true",
        "2, WANTED, shard-1, true"
    })
    void replicasAreNotMissingWhileTheirShardIsBeingRemoved(
            int shards, Size.State state, String withReplica, boolean areMissing) {
        Function<String, List<String>> replicas = shard -> shard.equals(withReplica) ? List.of("c") : List.of();
        Topology topology = Topology.EMPTY
                .withNodes(List.of(A, B, new Node("c", 1, "10.0.0.3", 6379, 0, "", "")))
                .with(
                        List.of(
                                new Shard("shard-1", 1, 4, "a", replicas.apply("shard-1"), Shard.State.SERVED),
                                new Shard("shard-2", 0, 4, "b", replicas.apply("shard-2"), Shard.State.SERVED)),
                        new int[Topology.SLOTS]);
        Size size = new Size(shards, 2, Size.ALL_NODES, 0, state);
        ClusterReport report =
                new ClusterReport(topology, Map.of(), Map.of(), Map.of(), List.of(), Places.NONE, size, Lineage.NONE);
        MachineProblems problems = CommandLine.populateCommand(new MachineProblems(), "--default-replicas=2");

        assertThat(problems.amend(report, List.of()).findings(Finding.Kind.UNUSED_MACHINES))
                .hasSize(areMissing ? 1 : 0);
    }

    @Test
    void saysThatAllIsWell() {
        ClusterReport report =
                report(Shard.State.SERVED, Map.of("a", pulse("a.1", 4, 5_100), "b", pulse("b.1", 0, 5_100)));
        assertThat(report.isComplete()).isTrue();
        assertThat(text(report))
                .contains("All slots are served.")
                .contains("16384")
                .contains("1 of 1");
    }

    private static ClusterReport healthyBut(List<String> missingManagers, Finding... findings) {
        ClusterReport well =
                report(Shard.State.SERVED, Map.of("a", pulse("a.1", 4, 5_100), "b", pulse("b.1", 0, 5_100)));
        return new ClusterReport(
                well.topology(),
                well.leases(),
                well.pulses(),
                Map.of(),
                missingManagers,
                Places.NONE,
                null,
                Lineage.NONE,
                Finding.decode(Finding.encode(List.of(findings))));
    }

    @Test
    void aClusterThatMayNotSurviveAFailureIsNotOk() {
        Map.of(
                        "Manager m3:6382 does not answer",
                        healthyBut(List.of("m3:6382")),
                        "Manager m1:6382 cannot connect to port 6384 of m2:6382. Check the firewall",
                        healthyBut(List.of(), new Finding(Kind.MANAGER_LINK, "m1:6382", "m2:6382", 6384)),
                        "Replica 10.0.0.3:6379 cannot connect to port 6379",
                        healthyBut(List.of(), new Finding(Kind.REPLICA_LINK, "10.0.0.3:6379", B.address(), 6379)),
                        "another cluster, and serve nothing: 10.0.0.3:6379",
                        healthyBut(List.of(), Finding.aboutSelf(Kind.FOREIGN_NODE, "10.0.0.3:6379")))
                .forEach((advice, report) -> {
                    assertThat(text(report)).contains("at risk", advice);
                    assertThat(report.isComplete()).isFalse();
                    assertThat(report.isServed()).isTrue();
                });
    }

    @Test
    void aClusterWithOneManagerIsCompleteButNotRedundant() {
        ClusterReport single = healthyBut(List.of(), Finding.aboutSelf(Kind.FEW_MANAGERS, "m1:6382"));
        assertThat(text(single)).contains("no redundancy");
        assertThat(single.isComplete()).isTrue();
        assertThat(single.isRedundant()).isFalse();
        assertThat(healthyBut(List.of()).isRedundant()).isTrue();
    }

    @Test
    void saysThatWritesAreRefusedOrCannotBeAcknowledged() {
        Pulse replica = pulse("b.1", 0, 5_100);
        Pulse full =
                new Pulse("a.1", 4, 4, 5_100, true, Upstream.HEARD, "shard-1", Progress.NONE, new Health(100, false));
        assertThat(text(report(Shard.State.SERVED, Map.of("a", full, "b", replica))))
                .contains("read only")
                .contains("shard-1 takes no writes");

        ClusterReport healthy = report(Shard.State.SERVED, Map.of("a", pulse("a.1", 4, 5_100)));
        Lease waiting = new Lease(4, Lease.State.HELD, "a.1", 1, 5_000, List.of("b.1"), 3_000);
        assertThat(text(new ClusterReport(
                        healthy.topology(),
                        Map.of("shard-1", waiting),
                        healthy.pulses(),
                        Map.of(),
                        List.of(),
                        Places.NONE,
                        null,
                        Lineage.NONE)))
                .contains("read only")
                .contains("cannot acknowledge writes", "config set min-replicas-to-ack 0");
    }

    @Test
    void saysFromTheStartThatNoReplicaMayTakeOver() {
        Pulse replica =
                new Pulse("b.1", 0, 4, 5_100, true, Upstream.HEARD, "shard-1", Progress.NONE, new Health(100, true, 0));
        String advice = "raise replica-priority on 10.0.0.2:6379";

        assertThat(text(report(Shard.State.SERVED, Map.of("b", replica)))).contains("failing over", advice);
        assertThat(text(report(Shard.State.REVIEW, Map.of("b", replica)))).contains(advice);
        assertThat(text(report(Shard.State.SERVED, Map.of("a", pulse("a.1", 4, 5_100), "b", replica))))
                .doesNotContain(advice);
    }

    @Test
    void namesANodeThatLoadsAndAManagerThatIsMissing() {
        Pulse loading = new Pulse("b.2", 0, 4, 5_100, true, Upstream.HEARD, "", Progress.NONE, new Health(34, true));
        ClusterReport report = report(Shard.State.SERVED, Map.of("a", pulse("a.1", 4, 5_100), "b", loading));
        assertThat(text(new ClusterReport(
                        report.topology(),
                        report.leases(),
                        report.pulses(),
                        Map.of(),
                        List.of("m2:2181"),
                        Places.NONE,
                        null,
                        Lineage.NONE)))
                .contains("10.0.0.2:6379 loads its data (34 %)")
                .doesNotContain("10.0.0.2:6379 does not answer")
                .contains("Manager m2:2181 does not answer. Start it");
        assertThat(text(report(Shard.State.SERVED, Map.of("b", loading))))
                .contains("torc cluster continue shard-1 continues without it");
    }

    @Test
    void saysWhetherNodesOnOneMachineCanBeSeparated() {
        Node spare = new Node("c", 1, "10.0.0.3", 6379, 0, "", "");
        ClusterReport two = report(Shard.State.SERVED, Map.of());
        Topology topology = two.topology().withNodes(List.of(A, B, spare));
        Map<String, Pulse> pulses = Map.of("a", pulse("a.1", 4, 0), "b", pulse("b.1", 0, 0), "c", pulse("c.1", 0, 0));
        Places together = node -> new Place("rack-7", Place.NO_NUMBER);
        Places spareApart = node -> node.equals(spare) ? new Place("rack-8", Place.NO_NUMBER) : together.of(node);

        assertThat(text(new ClusterReport(
                        topology, two.leases(), pulses, Map.of(), List.of(), together, null, Lineage.NONE)))
                .contains("shard-1 has more than one node on the machine rack-7. No better placement");
        assertThat(text(new ClusterReport(
                        topology, two.leases(), pulses, Map.of(), List.of(), spareApart, null, Lineage.NONE)))
                .contains("on the machine rack-7. The managers separate them");
        assertThat(text(new ClusterReport(
                        topology, two.leases(), pulses, Map.of(), List.of(), Places.NONE, null, Lineage.NONE)))
                .doesNotContain("machine");
    }

    @Test
    void saysWhatASizeWaitsFor() {
        ClusterReport two = report(Shard.State.SERVED, Map.of("a", pulse("a.1", 4, 0), "b", pulse("b.1", 0, 0)));
        Size size = new Size(2, 2, Size.ALL_NODES, 0, Size.State.WANTED);

        assertThat(text(new ClusterReport(
                        two.topology(),
                        two.leases(),
                        two.pulses(),
                        Map.of(),
                        List.of(),
                        Places.NONE,
                        size,
                        Lineage.NONE)))
                .contains("resizing to 2 shards with 2 replicas")
                .contains("1 shard to add, 1 replica to fill, 4 more nodes to start.");
    }

    @Test
    void namesANodeThatIsMissing() {
        assertThat(text(report(Shard.State.SERVED, Map.of("a", pulse("a.1", 4, 5_100)))))
                .contains("at risk")
                .contains("10.0.0.2:6379 does not answer. Start it")
                .contains("a spare takes its place after 2 minutes");
    }

    @Test
    void saysWhoIsSilentWhileTheClusterCannotForm() {
        Topology topology = Topology.EMPTY.withNodes(List.of(A, B));
        Map<String, Pulse> pulses = Map.of("a", pulse("a.1", 0, 0));
        assertThat(text(new ClusterReport(
                        topology, Map.of(), pulses, Map.of(), List.of(), Places.NONE, null, Lineage.NONE)))
                .contains("not formed yet: 2 nodes so far.")
                .contains("10.0.0.2:6379 does not answer.")
                .doesNotContain("10.0.0.1");
    }

    @Test
    void saysWhenASpareTakesOverByTheClustersOwnNodeTimeout() {
        Map<String, Pulse> alone = Map.of("a", pulse("a.1", 4, 5_100));
        assertThat(text(report(Shard.State.SERVED, alone, 1_000))).contains("after 40 seconds");
        assertThat(text(report(Shard.State.SERVED, alone, 15_000))).contains("after 10 minutes");
    }

    @Test
    void namesAShardThatHasNoReplicaWhileOthersHave() {
        Node lone = new Node("c", 1, "10.0.0.3", 6379, 0, "", "");
        Shard first = new Shard("shard-1", 1, 4, "a", List.of("b"), Shard.State.SERVED);
        Shard second = new Shard("shard-2", 1, 4, "c", List.of(), Shard.State.SERVED);
        Topology topology =
                Topology.EMPTY.withNodes(List.of(A, B, lone)).with(List.of(first, second), new int[Topology.SLOTS]);
        Map<String, Pulse> pulses = Map.of("a", pulse("a.1", 4, 0), "b", pulse("b.1", 0, 0), "c", pulse("c.1", 4, 0));
        assertThat(text(new ClusterReport(
                        topology, Map.of(), pulses, Map.of(), List.of(), Places.NONE, null, Lineage.NONE)))
                .contains("shard-2 has no replica")
                .doesNotContain("shard-1 has no replica");
    }

    @Test
    void saysWhatIsLostAndWhichCommandContinues() {
        ClusterReport report = report(Shard.State.REVIEW, Map.of("b", pulse("b.2", 0, 3_766)));
        assertThat(report.isServed()).isFalse();
        assertThat(text(report))
                .contains("1 shard without a primary")
                .contains("shard-1 NEEDS A DECISION")
                .contains("10.0.0.1:6379 does not answer. Start it, and the shard recovers automatically.")
                .contains("torc cluster continue shard-1 ")
                .contains("At least 1,234 bytes of changes are lost, not counting values over 32 KB")
                .contains("torc cluster continue shard-1 --empty");
    }

    @Test
    void saysHowLongAShardWithoutAReplicaInSyncWaits() {
        assertThat(text(report(Shard.State.SERVED, Map.of("b", pulse("b.2", 0, 5_000)))))
                .contains("failing over", "The managers wait up to 30 seconds for missing nodes");
        assertThat(text(report(Shard.State.SERVED, Map.of("b", pulse("b.1", 0, 5_000)))))
                .contains("failing over")
                .doesNotContain("The managers wait");
    }

    @Test
    void offersNoLossOfDataBesideAReplicaThatIsInSync() {
        assertThat(text(report(Shard.State.REVIEW, Map.of("b", pulse("b.1", 0, 5_100)))))
                .contains("1 of 1")
                .contains("10.0.0.2:6379 is in sync, but no manager reaches it.")
                .doesNotContain("torc cluster continue", "No running node is known");
    }

    @Test
    void jsonHasTheSame() {
        String json = Json.indented(new ReportData(report(Shard.State.REVIEW, Map.of("b", pulse("b.2", 0, 3_766))))
                .status("the \"shop\""));
        assertThat(json)
                .contains("\"cluster\": \"the \\\"shop\\\"\"")
                .contains("\"served\": false")
                .contains("\"state\": \"REVIEW\"")
                .contains("\"lostBytes\": 1234")
                .contains("[0, 16383]");
    }

    @Test
    void namesAReplicaThatIsCatchingUp() {
        assertThat(text(report(Shard.State.SERVED, Map.of("a", pulse("a.1", 4, 5_100), "b", pulse("b.2", 0, 0)))))
                .contains("at risk", "10.0.0.2:6379 is not in sync yet");
    }

    @Test
    void aWipedNodeIsNotToBeStarted() {
        Topology topology = report(Shard.State.REVIEW, Map.of())
                .topology()
                .withNodes(List.of(A, B, new Node("c", 1, A.host(), A.port(), 0, "", "")));
        Lineage rebuilt = Lineage.NONE.withWaiting(Map.of("shard-1", Lineage.Evidence.INCOMPLETE));
        Function<Map<String, Pulse>, MissingNodes> missing = pulses -> new MissingNodes(
                new ClusterReport(topology, Map.of(), pulses, Map.of(), List.of(), Places.NONE, null, rebuilt),
                topology.shards().getFirst());

        MissingNodes wiped = missing.apply(Map.of("b", pulse("b.1", 0, 5_100), "c", pulse("c.1", 0, 0)));
        assertThat(text(wiped.report()))
                .contains("10.0.0.1:6379 has restarted without its data")
                .doesNotContain("Start it");
        assertThat(wiped.areAllWiped()).isTrue();
        assertThat(missing.apply(Map.of("b", pulse("b.1", 0, 5_100))).areAllWiped())
                .isFalse();
        assertThat(missing.apply(Map.of("c", pulse("c.1", 0, 0))).areAllWiped()).isFalse();

        Map<String, Pulse> pulses = Map.of("b", pulse("b.2", 0, 5_100), "c", pulse("c.1", 0, 0));
        ClusterReport unlisted =
                new ClusterReport(topology, Map.of(), pulses, Map.of(), List.of(), Places.NONE, null, Lineage.NONE);
        assertThat(new MissingNodes(unlisted, topology.shards().getFirst()).areAllWiped())
                .isTrue();
    }
}
