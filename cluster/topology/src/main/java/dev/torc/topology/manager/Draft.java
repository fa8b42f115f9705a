package dev.torc.topology.manager;

import dev.torc.topology.Coordination.Change;
import dev.torc.topology.Lineage;
import dev.torc.topology.Topology;
import java.util.ArrayList;
import java.util.List;

/** The decisions of one turn of a manager. They are committed together with the resulting topology. */
final class Draft {
    private final Topology before;
    private final Lineage lineageBefore;
    private final int maxChanges;
    private final List<Change> changes = new ArrayList<>();
    private final List<String> reasons = new ArrayList<>();
    private Topology topology;
    private Lineage lineage;
    private long nextEpoch;
    private boolean changesTopology;

    Draft(Topology before, Lineage lineage, int maxChanges) {
        this.before = before;
        this.topology = before;
        this.lineageBefore = lineage;
        this.lineage = lineage;
        this.nextEpoch = before.epoch() + 1;
        this.maxChanges = maxChanges;
    }

    Topology topology() {
        return topology;
    }

    /** Returns the epoch that the next topology will have. */
    long nextEpoch() {
        return nextEpoch;
    }

    /** Sets the epoch of the next topology, and records the gap. Must be called before any decision. */
    void skipTo(long epoch) {
        nextEpoch = epoch;
        lineage = lineageBefore.with(new Lineage.Gap(before.epoch(), epoch));
    }

    /** Returns the lineage that is committed if the topology changes. */
    Lineage lineage() {
        return lineage;
    }

    void change(Lineage next) {
        lineage = next;
    }

    /** Returns whether further decisions have to wait for the next draft. */
    boolean isFull() {
        return reasons.size() >= maxChanges;
    }

    boolean isEmpty() {
        return reasons.isEmpty();
    }

    boolean changesTopology() {
        return changesTopology;
    }

    void add(String reason, Topology next, Change... others) {
        topology = next.inEpoch(nextEpoch);
        changesTopology = true;
        reasons.add(reason);
        changes.addAll(List.of(others));
    }

    /** Adds changes that leave the topology as it is. */
    void add(String reason, Change... others) {
        reasons.add(reason);
        changes.addAll(List.of(others));
    }

    List<Change> changes() {
        return changes;
    }

    List<String> reasons() {
        return reasons;
    }
}
