package dev.torc.app.up;

import dev.torc.topology.Lineage;
import dev.torc.topology.Topology;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Identifies a cluster by the random IDs of its nodes, as {@link Lineage#relation} does. Machines whose topologies have
 * no node in common belong to different clusters, even if their addresses and secret are the same.
 */
record ClusterIdentity(Set<String> nodes) {
    /** The identity of a machine without data, which may join any cluster. */
    static final ClusterIdentity NONE = new ClusterIdentity(Set.of());

    /** Together, these two limits keep a greeting below 64 KB. */
    private static final int MAX_NODES = 2_000;

    private static final int DIGITS = 12;

    static ClusterIdentity of(Topology topology) {
        return !topology.isFormed()
                ? NONE
                : new ClusterIdentity(topology.nodes().stream()
                        .map(node -> node.id().substring(0, DIGITS))
                        .sorted()
                        .limit(MAX_NODES)
                        .collect(Collectors.toSet()));
    }

    static ClusterIdentity decode(String text) {
        return text.isEmpty() ? NONE : new ClusterIdentity(Set.copyOf(List.of(text.split(",", -1))));
    }

    String encode() {
        return String.join(",", nodes);
    }

    boolean hasData() {
        return !nodes.isEmpty();
    }

    boolean matches(ClusterIdentity other) {
        return !Collections.disjoint(nodes, other.nodes);
    }

    boolean conflictsWith(ClusterIdentity other) {
        return hasData() && other.hasData() && !matches(other);
    }
}
