package dev.torc.app.cluster;

import dev.torc.app.cluster.Advice.Level;
import dev.torc.manager.ClusterReport;
import dev.torc.manager.ClusterReport.ShardState;
import dev.torc.server.admin.Exposition;
import dev.torc.text.Plural;
import dev.torc.topology.Shard;
import dev.torc.topology.Size;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * How a cluster is doing, and what its operator should do. {@code torc cluster status}, the console and the managers'
 * metrics all show this.
 *
 * @param report has the findings of the other two components too, so its states are final
 * @param machineProblems those of {@code torc up} on this machine
 */
record ClusterHealth(ClusterReport report, SettingProblems settings, List<String> machineProblems) {
    /** Adds what the nodes and this machine know to the managers' report. */
    static ClusterHealth of(ClusterReport report, SettingProblems settings, MachineProblems machine)
            throws IOException {
        List<String> problems = machine.read();
        return new ClusterHealth(settings.amend(machine.amend(report, problems)), settings, problems);
    }

    List<Advice> advice() {
        List<Advice> all = new ArrayList<>();
        if (report.topology().isFormed()) {
            all.addAll(new RiskText(report).all());
            all.addAll(work());
            for (Shard shard : report.topology().shards()) {
                Level level = Level.of(report.state(shard));
                new ShardText(report, shard).paragraphs().forEach(text -> all.add(Advice.ofManagers(level, text)));
            }
        }
        all.addAll(settings.advice());
        all.addAll(MachineProblems.advice(machineProblems));
        return all;
    }

    /** Describes the migrations and the resize that are under way. */
    private List<Advice> work() {
        List<String> texts = new ArrayList<>();
        int toMove = new SlotsToMove(report.topology()).count();
        if (toMove > 0) {
            texts.add(
                    Plural.grouped(toMove, "slot") + " still to be moved. torc cluster rebalance shows the progress.");
        }
        if (report.size() instanceof Size size && size.isWanted()) {
            texts.add("The cluster is resizing to " + SizeText.of(size) + ". Left to do: "
                    + new SizeText(report, size).left() + ".");
        }
        return texts.stream().map(text -> Advice.ofManagers(Level.NOTE, text)).toList();
    }

    /** Returns Prometheus' text format. */
    String metrics() {
        Exposition page = new Exposition()
                .gauge("torc_cluster_redundant", "1 while any one machine may fail", report.isRedundant() ? 1 : 0);
        for (Shard shard : report.topology().shards()) {
            ShardState current = report.state(shard);
            for (ShardState state : ShardState.values()) {
                page.gauge(
                        "torc_shard_state",
                        "1 for the state that torc cluster status shows",
                        state == current ? 1 : 0,
                        "shard",
                        shard.id(),
                        "state",
                        ClusterText.of(state));
            }
        }
        return page.text();
    }
}
