package dev.torc.slots;

import dev.torc.journal.Journal;
import dev.torc.replication.ClusterRole;
import dev.torc.server.TorcServer;
import java.util.List;

/**
 * Decides when this server may confirm fetched changes to their source: once certain replicas have them, too. Then a
 * replica that becomes primary lacks nothing that was confirmed. Thread-safe.
 */
final class Confirmations {
    private final TorcServer torc;
    private final ClusterRole role;
    private volatile long confirmedOffset;

    Confirmations(TorcServer torc, ClusterRole role) {
        this.torc = torc;
        this.role = role;
    }

    /** Sets the processes of the replicas that must have a change before it is confirmed. */
    void requireReplicas(List<String> processes) {
        role.listInSync(processes);
    }

    /** Returns whether the replicas have this server's journal up to a position. If not, they are asked. */
    boolean isReplicated(long position) {
        boolean isReplicated = role.isReplicated(position);
        if (!isReplicated) {
            role.askFollowers();
        }
        return isReplicated;
    }

    /**
     * Returns whether the replicas, and this server's disk if it has one, have the journal up to a position. If not, a
     * sync is requested.
     */
    boolean isSafe(long position) {
        Journal journal = torc.replicationJournal().journal();
        if (journal == null) {
            return false;
        }
        boolean synced = journal.syncedPosition() >= position;
        if (!synced) {
            journal.syncSoon(position);
        }
        return synced && isReplicated(position);
    }

    /** Notes that all changes before a position of this server's journal were confirmed. */
    void confirmed(long position) {
        confirmedOffset = position;
    }

    /** Returns the journal position before which all confirmed changes lie, or 0 if there are none. */
    long confirmedOffset() {
        return confirmedOffset;
    }
}
