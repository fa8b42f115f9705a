package dev.torc.topology.simulation;

import dev.torc.topology.ShardControl.ReadGrants;
import dev.torc.topology.ShardControl.ReplicaProgress;
import dev.torc.topology.ShardControl.Watermark;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A model of how a node's replication obeys the decisions about read leases. */
final class ReadLeaseModel {
    /** The rules that a test may remove, to show that the checks need them. */
    enum Rule {
        LEASES_EXPIRE,
        WRITES_WAIT,
        READS_WAIT,
        SUCCESSORS_WAIT
    }

    private record Held(long topologyEpoch, long untilNanos, long untilWallMillis) {}

    private final SimulatedNode node;
    private final Journal journal;
    private ReadGrants grants = ReadGrants.NONE;
    private boolean areAnnounced;
    private int committed = -1;
    private @Nullable Held held;

    ReadLeaseModel(SimulatedNode node, Journal journal) {
        this.node = node;
        this.journal = journal;
    }

    private boolean obeys(Rule rule) {
        return node.world.removedRule != rule;
    }

    void grant(ReadGrants next) {
        grants = next;
    }

    boolean areInUse() {
        return grants.areInUse();
    }

    int holders() {
        return grants.untilNanos().size();
    }

    long nanosFor(String process) {
        return Math.max(0, grants.untilNanos().getOrDefault(process, 0L) - node.nanos());
    }

    /** Returns a primary's commit position. */
    int atHolders(Map<String, ReplicaProgress> connected) {
        long position = grants.areInherited() && obeys(Rule.SUCCESSORS_WAIT) ? -1 : journal.length();
        for (String process : grants.untilNanos().keySet()) {
            if (obeys(Rule.WRITES_WAIT)) {
                ReplicaProgress holder = connected.get(process);
                position = Math.min(position, holder == null ? -1 : holder.acknowledgedOffset());
            }
        }
        return (int) position;
    }

    void heard(boolean hasLeases, int position) {
        areAnnounced = hasLeases;
        committed = position;
    }

    boolean areAnnounced() {
        return areAnnounced;
    }

    void hold(Watermark watermark, long untilNanos, long wallMillis) {
        held = new Held(watermark.topologyEpoch(), untilNanos, wallMillis);
    }

    void linkEnds() {
        held = null;
        committed = -1;
    }

    boolean isHeld() {
        return held != null
                && held.topologyEpoch == node.view().epoch()
                && (node.nanos() < held.untilNanos && node.wallMillis() < held.untilWallMillis
                        || !obeys(Rule.LEASES_EXPIRE));
    }

    boolean mayRead(int key) {
        return isHeld() && isUnchangedSince(key, committed);
    }

    boolean isUnchangedSince(int key, int position) {
        return !obeys(Rule.READS_WAIT)
                || position >= 0
                        && journal.from(Math.min(position, journal.length())).stream()
                                .noneMatch(entry -> changes(entry, key));
    }

    private static boolean changes(Entry entry, int key) {
        return switch (entry.change()) {
            case Entry.Add add -> add.key() == key;
            case Entry.Clear clear -> (clear.keys() >> key & 1) != 0;
            case Entry.Put put -> put.values().containsKey(key);
        };
    }
}
