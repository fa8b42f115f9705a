package dev.torc.replication;

import dev.torc.commands.call.environment.WriteCopies;
import dev.torc.journal.Journal;
import dev.torc.journal.PositionGoneException;
import dev.torc.persistence.ReplicationJournal;
import dev.torc.replication.primary.ConnectedReplicas;
import org.jspecify.annotations.Nullable;

/** The copies of all changes before a position of this server's journal. Thread-safe. */
final class JournalCopies implements WriteCopies {
    private final ReplicationJournal log;
    private final ConnectedReplicas connectedReplicas;
    private @Nullable Journal journal;
    private long position;

    /** Takes the position at which the journal ends now. */
    JournalCopies(ReplicationJournal log, ConnectedReplicas connectedReplicas) {
        this.log = log;
        this.connectedReplicas = connectedReplicas;
        position();
    }

    /**
     * Returns the position that a copy must have. A journal that begins anew has other positions. It begins with all
     * data, so its end stands for the same writes.
     */
    synchronized long position() {
        Journal current = log.journal();
        if (current != null && current != journal) {
            try {
                position = current.endIfOpen();
                journal = current;
            } catch (PositionGoneException e) {
                return Long.MAX_VALUE; // the journal has just ended, and no copy counts until the next one begins
            }
        }
        return position;
    }

    @Override
    public int replicas() {
        return connectedReplicas.countAt(position(), false);
    }

    @Override
    public int replicaDisks() {
        return connectedReplicas.countAt(position(), true);
    }

    @Override
    public boolean isOnDisk() {
        return log.durablePosition() >= position();
    }

    @Override
    public void hurry(boolean ownDisk, boolean replicaDisks) {
        if (ownDisk) {
            log.syncEarly(position());
        }
        if (replicaDisks) {
            connectedReplicas.askForDisks(position());
        } else {
            connectedReplicas.askToAcknowledge();
        }
    }
}
