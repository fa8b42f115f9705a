package dev.torc.follow.mysql;

import dev.torc.follow.apply.UnseenChanges;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The readers that may not see a commit although the primary has logged and shown it: those of a replica or Galera node
 * that lags or is down, and those of the primary while MariaDB ends an XA transaction.
 */
final class LateReaders implements UnseenChanges.Readers<LateReaders.Commits, IOException>, AutoCloseable {
    /** @param readNs a time at which all of them had been read from the log */
    record Commits(Gtids gtids, Set<String> xaIds, long readNs) {}

    private final Session primary;
    private final List<Replica> replicas;
    private String complaint = "";

    /** @param primary stays open after {@link #close} */
    LateReaders(Session primary, List<MysqlDatabase> replicas) throws IOException {
        this.primary = primary;
        ServerIdentity followed = ServerIdentity.of(primary);
        this.replicas = replicas.stream()
                .map(each -> Replica.watch(each, primary.dialect(), followed))
                .toList();
    }

    @Override
    public List<Commits> unseen(List<Commits> commitsInOrder) throws IOException {
        if (commitsInOrder.isEmpty()) {
            return List.of();
        }
        Commits all = new Commits(new Gtids(), new HashSet<>(), commitsInOrder.getLast().readNs);
        for (Commits each : commitsInOrder) {
            all.gtids.addAll(each.gtids);
            all.xaIds.addAll(primary.dialect() == Dialect.MARIADB ? each.xaIds : Set.of());
        }
        if (!all.xaIds.isEmpty()) {
            all.xaIds.retainAll(PreparedTransactions.at(primary));
        }
        complaint = !all.xaIds.isEmpty()
                ? "XA RECOVER still lists a transaction whose commit is logged"
                : replicas.stream()
                        .filter(replica -> !replica.shows(all))
                        .map(Replica::problem)
                        .findFirst()
                        .orElse("");
        return complaint.isEmpty() ? List.of() : List.of(all);
    }

    @Override
    public String complaint() {
        return complaint;
    }

    @Override
    public void close() {
        replicas.forEach(Replica::close);
    }
}
