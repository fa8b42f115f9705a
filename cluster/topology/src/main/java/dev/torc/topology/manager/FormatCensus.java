package dev.torc.topology.manager;

import dev.torc.topology.Coordination.Change;
import dev.torc.topology.Node;
import dev.torc.topology.NodeFormats;
import dev.torc.topology.Paths;
import dev.torc.topology.Peers;
import dev.torc.topology.Pulse;
import dev.torc.topology.Timing;
import dev.torc.topology.Topology;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * Asks each process once for its format level, and publishes the levels as {@link NodeFormats}. A node keeps its last
 * level until its next process has answered, so a restart does not make an upgraded cluster look mixed.
 */
final class FormatCensus {
    /** What is known of one node. */
    private static final class Entry {
        int level;

        /** The process that told the level, or an empty string. */
        String process = "";

        long nextQuestionNanos;

        Entry(int level, long now) {
            this.level = level;
            this.nextQuestionNanos = now;
        }
    }

    private final Peers peers;
    private final Map<String, Entry> entries = new HashMap<>();
    private boolean hasBegun;

    FormatCensus(Peers peers) {
        this.peers = peers;
    }

    void tick(Probes probes, Timing timing, Mirror<NodeFormats> told, Topology before, Draft draft, long now) {
        NodeFormats known = Objects.requireNonNullElse(told.value(), NodeFormats.NONE);
        if (!hasBegun) {
            hasBegun = true;
            before.nodes().forEach(node -> entries.put(node.id(), new Entry(known.level(node.id()), now)));
        }
        Map<String, Integer> levels = new HashMap<>();
        for (Node node : draft.topology().nodes()) {
            Entry entry = entries.computeIfAbsent(node.id(), id -> new Entry(NodeFormats.UNKNOWN, now));
            Pulse pulse = probes.pulseSince(node.id(), 0);
            if (pulse != null && !pulse.process().equals(entry.process) && now - entry.nextQuestionNanos >= 0) {
                entry.nextQuestionNanos = now + timing.renewalNanos();
                peers.askFormatLevel(node, level -> {
                    entry.level = level;
                    entry.process = pulse.process();
                    entry.nextQuestionNanos = now;
                });
            }
            levels.put(node.id(), entry.level);
        }
        entries.keySet().retainAll(levels.keySet());

        // A full draft takes this too: a new node must never be in the topology without its line.
        NodeFormats next = NodeFormats.of(levels);
        if (!next.equals(known)) {
            draft.add(
                    next.lowest() == NodeFormats.UNKNOWN
                            ? "some nodes have yet to report their format level"
                            : "the nodes' lowest format level is " + next.lowest(),
                    Change.write(Paths.FORMATS, next.encode(), told.version()));
        }
    }
}
