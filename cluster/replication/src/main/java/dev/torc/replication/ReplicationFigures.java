package dev.torc.replication;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.environment.Replication.Copy;
import dev.torc.commands.call.environment.Replication.Counts;
import dev.torc.commands.call.environment.Replication.History;
import dev.torc.commands.call.environment.Replication.Link;
import dev.torc.commands.call.environment.Replication.Primary;
import dev.torc.commands.call.environment.Replication.Replica;
import dev.torc.journal.Epoch;
import dev.torc.journal.EpochTable;
import dev.torc.journal.Journal;
import dev.torc.persistence.ReplicationJournal;
import dev.torc.replication.primary.ConnectedReplica;
import dev.torc.replication.primary.ConnectedReplicas;
import dev.torc.replication.replica.PrimaryLink;
import dev.torc.replication.replica.Target;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The figures about replication in INFO, ROLE and the metrics. Thread-safe. */
record ReplicationFigures(
        ServerState server, ReplicationJournal log, ServerRole role, ConnectedReplicas connectedReplicas) {
    private static final String NO_ID = "0".repeat(40);

    @Nullable Primary primary() {
        Target wanted = role.target();
        if (wanted == null || wanted.isNobody()) {
            return null;
        }
        PrimaryLink current = role.link();
        if (current == null) {
            return new Primary(wanted.host(), wanted.port(), Link.CONNECT, -1, -1, 0, -1, Copy.NONE, "");
        }
        return current.shownAs(wanted);
    }

    List<Replica> replicas() {
        Journal journal = log.journal();
        long end = journal == null ? 0 : journal.endPosition();
        long nowNs = server.nanoTime();
        List<Replica> shown = new ArrayList<>();
        for (ConnectedReplica replica : connectedReplicas.all()) {
            long applied = replica.applied();
            long lagBytes = journal == null || applied < 0 ? 0 : journal.bytesAt(end) - journal.bytesAt(applied);
            shown.add(new Replica(
                    replica.host(),
                    replica.port(),
                    replica.isCopying() ? "wait_bgsave" : "online",
                    shown(Math.max(-1, applied)),
                    TimeUnit.NANOSECONDS.toSeconds(Math.max(0, nowNs - replica.heardNs())),
                    lagBytes,
                    applied < end ? TimeUnit.NANOSECONDS.toMillis(nowNs - replica.caughtUpNs()) : 0,
                    replica.priority()));
        }
        return shown;
    }

    History history() {
        Journal journal = log.journal();
        if (journal == null) {
            return new History(id(Epoch.NONE), NO_ID, -1, 0, -1, 0);
        }
        List<EpochTable.Entry> entries = journal.epochs().entries();
        boolean two = entries.size() > 1;
        long end = journal.endPosition();
        long oldest = journal.oldestPosition();
        return new History(
                id(journal.epochs().newest()),
                two ? id(entries.get(entries.size() - 2).epoch()) : NO_ID,
                two ? shown(entries.getLast().firstPosition()) : -1,
                shown(end),
                shown(oldest),
                journal.bytesAt(end) - journal.bytesAt(oldest));
    }

    /** Returns an offset from 1 on, because clients take 0 for a replica without data. */
    private static long shown(long position) {
        return position + 1;
    }

    /** Returns an epoch as a replication id of 40 digits, like Redis's: its number, followed by its id. */
    static String id(Epoch epoch) {
        return "00000000" + HexFormat.of().toHexDigits(epoch.number())
                + HexFormat.of().toHexDigits(epoch.id());
    }

    Counts counts(long unreplicatedReplies) {
        return new Counts(
                connectedReplicas.copies(),
                connectedReplicas.continued(),
                connectedReplicas.refused(),
                role.divergedWrites(),
                unreplicatedReplies,
                role.receivedBytes(),
                connectedReplicas.sentBytes());
    }
}
