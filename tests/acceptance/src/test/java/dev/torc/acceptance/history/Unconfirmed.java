package dev.torc.acceptance.history;

import java.util.List;
import java.util.Objects;

/**
 * Allows a history what a failover may do with default settings. Reads do not wait for replicas, so they can show a
 * write that is never acknowledged and then undone. A fill can be lost, which looks like an eviction. Every other
 * acknowledged write stays.
 */
public final class Unconfirmed {
    private Unconfirmed() {}

    /** Returns one key's history without the reads that prove nothing, for {@link Linearizability}. */
    public static List<Operation> relax(List<Operation> history, boolean isCacheEntry) {
        List<Operation> inDoubt = history.stream()
                .filter(operation -> !operation.isRead() && !operation.isKnown())
                .toList();
        return history.stream()
                .filter(operation -> !operation.isRead()
                        || !(isCacheEntry && operation.value() == null)
                                && inDoubt.stream().noneMatch(write -> mayShow(operation, write)))
                .toList();
    }

    /** Deletes have no unique value, so a miss is attributed only to those that were sent to the same server. */
    private static boolean mayShow(Operation read, Operation write) {
        return Objects.equals(read.value(), write.value())
                && write.sentNs() <= read.endNs()
                && (read.value() != null
                        || write.server().isEmpty()
                        || write.server().equals(read.server()));
    }
}
