package dev.torc.app.cluster;

import dev.torc.app.cluster.Advice.Level;
import dev.torc.manager.ClusterReport;
import dev.torc.topology.Finding;
import dev.torc.topology.Finding.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Explains why a cluster that works now may not survive the loss of a machine. */
record RiskText(ClusterReport report) {
    List<Advice> all() {
        List<String> warnings = new ArrayList<>(faults());
        if (!report.foreignNodes().isEmpty()) {
            warnings.add(choice(String.join(", ", report.foreignNodes())));
        }
        if (!report.findings(Kind.UNUSED_MACHINES).isEmpty()) {
            warnings.add(
                    report.topology().drained().isEmpty()
                            ? "Not all machines are in service. If that lasts, read the log of 'torc up' on the missing ones."
                            : "Not all machines are in service. 'torc cluster drain --undo NODE' uses a drained node again.");
        }
        List<String> notes = new ArrayList<>();
        if (!report.findings(Kind.FEW_MANAGERS).isEmpty()) {
            notes.add("The managers have no redundancy: losing one stops all writes. Run three, on separate machines.");
        }
        if (report.topology().isFormed()
                && report.topology().shards().stream()
                        .allMatch(shard -> shard.replicas().isEmpty())) {
            notes.add("The data has no redundancy: without replicas, a shard is down whenever its node is.");
        }
        return Stream.concat(
                        warnings.stream().map(text -> Advice.ofManagers(Level.WARNING, text)),
                        notes.stream().map(text -> Advice.ofManagers(Level.NOTE, text)))
                .toList();
    }

    /** Returns the faults of managers and links, which could make a failover fail. */
    List<String> faults() {
        List<String> paragraphs = new ArrayList<>();
        for (String manager : report.missingManagers()) {
            paragraphs.add(
                    "Manager " + manager
                            + " does not answer. Start it: without a majority of the managers nobody can write."
                            + " If it is running, it is frozen or cut off from the others. It also stays down while its disk is full.");
        }
        for (Finding link : report.findings(Kind.MANAGER_LINK)) {
            paragraphs.add(blocked("Manager ", link, "losing another manager may stop all writes."));
        }
        for (Finding link : report.brokenReplicaLinks()) {
            paragraphs.add(blocked("Replica ", link, "it cannot follow that node after a failover."));
        }
        return paragraphs;
    }

    private static String blocked(String role, Finding link, String consequence) {
        return role + link.source() + " cannot connect to port " + link.port() + " of " + link.target()
                + ". Check the firewall and DNS, or " + consequence;
    }

    private static String choice(String nodes) {
        return String.join(
                System.lineSeparator(),
                "These nodes have the data of another cluster, and serve nothing: " + nodes + ".",
                "  If that cluster runs elsewhere, correct their cluster-managers and cluster-name. Otherwise choose one:",
                "  To keep this cluster's data, stop those nodes, move their directories aside, and start them again.",
                "  To keep their data, leave them running, stop all managers and all other nodes, and move the",
                "  directories of the stopped processes aside. Start the managers, follow torc cluster status until all",
                "  slots are served, and then start the other nodes.");
    }
}
