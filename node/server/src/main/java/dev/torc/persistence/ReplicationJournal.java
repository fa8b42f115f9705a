package dev.torc.persistence;

import dev.torc.commands.call.ServerState;
import dev.torc.journal.Epoch;
import dev.torc.journal.EpochTable;
import dev.torc.journal.Journal;
import dev.torc.journal.JournalCheck;
import dev.torc.journal.ReplicaAppender;
import dev.torc.persistence.JournalSwitch.State;
import dev.torc.storage.Storage;
import java.io.IOException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The journal as replication needs it, whatever {@code appendonly} says: one that replicas can follow, and on a replica
 * one that has its primary's frames at its primary's positions.
 *
 * <p>A server leads, follows or copies, see {@link JournalSwitch.State}.
 *
 * <p>While COPYING the files stay as they were: what a crash goes back to. A server starts as PRIMARY, or as FOLLOWING
 * after {@link #startAsReplica}.
 *
 * <p><b>Threads.</b> Any but event loops: it waits for these and for the disk. Each call has {@link JournalSwitch}'s
 * lock.
 */
public final class ReplicationJournal {
    private final ServerState server;
    private final DataDirectory data;
    private final LoadingState loading;
    private final LiveJournal live;
    private final JournalBase base;
    private final Saves saves;
    private final JournalSwitch journalSwitch;

    ReplicationJournal(
            ServerState server,
            DataDirectory data,
            LoadingState loading,
            LiveJournal live,
            JournalBase base,
            Saves saves,
            JournalSwitch journalSwitch) {
        this.server = server;
        this.data = data;
        this.loading = loading;
        this.live = live;
        this.base = base;
        this.saves = saves;
        this.journalSwitch = journalSwitch;
    }

    /** Returns the open journal, or null if there is none now. Callers that meet its end ask again. */
    public @Nullable Journal journal() {
        return live.journal();
    }

    /**
     * Returns the position up to which a start would load the data after a crash. It is -1 without files, and until
     * they have their first base. Takes no lock, so any thread may ask.
     */
    public long durablePosition() {
        JournalDirectory files = live.directory();
        Journal current = live.journal();
        long synced = files == null || current == null || base.bytes() == 0 ? -1 : current.syncedPosition();
        return live.directory() == files ? synced : -1;
    }

    /** Has the journal synced up to a position before its second is over. {@code appendfsync no} still means never. */
    public void syncEarly(long position) {
        Journal current = live.journal();
        if (current != null && live.syncsEachSecond()) {
            current.syncSoon(position);
        }
    }

    // ---- as primary

    /**
     * Keeps a journal until {@link #release}. A new one is in memory, of {@code repl-backlog-size}, and begins with the
     * current data, so the first replica copies in full.
     *
     * @throws IOException while data is loaded or copied, and when the server ends
     */
    public Journal want() throws IOException {
        synchronized (journalSwitch) {
            requireReady();
            journalSwitch.isForReplicas(true);
            if (live.journal() == null) {
                journalSwitch.openInMemory(positionBehindFiles(), EpochTable.EMPTY);
            }
            return Objects.requireNonNull(live.journal());
        }
    }

    /** Called when no replica needs the journal any more. A journal that was only for replicas ends. */
    public void release() {
        synchronized (journalSwitch) {
            journalSwitch.isForReplicas(false);
            if (journalSwitch.state() == State.PRIMARY && live.journal() != null && live.directory() == null) {
                journalSwitch.end(true);
            }
        }
    }

    /** Returns an epoch for this server to begin if no manager gives one. */
    public Epoch nextEpoch() {
        return journalSwitch.nextEpoch();
    }

    /**
     * Becomes or stays primary in this epoch. All partitions are locked for a moment.
     *
     * @throws IOException while data is loaded, and if {@code appendonly yes} cannot be followed after an incomplete
     *     copy
     */
    public void lead(Epoch epoch) throws IOException {
        synchronized (journalSwitch) {
            if (journalSwitch.state() == State.COPYING) {
                journalSwitch.enter(State.FOLLOWING); // what the keyspace has now is what there is
                if (journalSwitch.isForReplicas()) {
                    want();
                }
                String refused = journalSwitch.follow();
                if (refused != null) {
                    throw new IOException(refused);
                }
            }
            requireReady();
            journalSwitch.enter(State.PRIMARY);
            journalSwitch.leads(epoch);
            live.lead(epoch);
        }
    }

    // ---- as replica

    /** Makes this server a replica from its start on. Called before {@link DiskPersistence#load}. */
    public void startAsReplica() {
        journalSwitch.enter(State.FOLLOWING);
    }

    /**
     * Follows a primary from the journal's end on. Changes of the keyspace go to no journal, so the keyspace must make
     * none by itself.
     *
     * @throws IOException while data is loaded or copied, and if there is no journal
     */
    public ReplicaAppender follow() throws IOException {
        synchronized (journalSwitch) {
            requireReady();
            if (live.journal() == null) {
                throw new IOException("the journal has ended");
            }
            journalSwitch.enter(State.FOLLOWING);
            live.silence();
            return appender();
        }
    }

    /**
     * Ends the journal before the keyspace is filled with a primary's data. The files stay.
     *
     * @throws IOException while data is loaded
     */
    public void beginCopy() throws IOException {
        synchronized (journalSwitch) {
            if (journalSwitch.state() == State.COPYING) {
                return; // an earlier attempt has prepared the copy
            }
            requireReady();
            journalSwitch.enter(State.COPYING);
            journalSwitch.end(true);
        }
    }

    /**
     * Begins the journal anew after a full copy, at the primary's position. With {@code appendonly yes} the old files
     * go, and a new base is written in the background. After a crash before that the server starts empty and copies
     * again.
     *
     * @param epochs the primary's epochs
     * @throws IOException if the files cannot be written; nothing has changed then, and the call may be repeated
     */
    public ReplicaAppender endCopy(long position, EpochTable epochs) throws IOException {
        synchronized (journalSwitch) {
            if (journalSwitch.state() != State.COPYING) {
                throw new IllegalStateException("nothing is being copied");
            }
            boolean on = server.settings().persistence.appendOnly.isOn();
            if (on) {
                openCopied(position, epochs);
            } else {
                journalSwitch.openInMemory(position, epochs);
            }
            journalSwitch.enter(State.FOLLOWING);
            if (on) {
                saves.rewrite();
            }
            return appender();
        }
    }

    private void openCopied(long position, EpochTable epochs) throws IOException {
        JournalDirectory.handTo(data, directory -> {
            directory.settle();
            directory.clear(); // the old files have another history
            directory.begin(position);
            base.none();
            journalSwitch.open(directory, JournalCheck.none(position, epochs));
        });
    }

    // ----

    private ReplicaAppender appender() {
        return Objects.requireNonNull(live.journal())
                .replicaAppender(server.keyspace().databases());
    }

    /** Refuses to change the keyspace's sink while data is loaded, as there is none then. */
    private void requireReady() throws IOException {
        boolean isCopying = journalSwitch.state() == State.COPYING;
        if (loading.now() != null || isCopying) {
            throw new IOException("data is being " + (isCopying ? "copied" : "loaded"));
        }
    }

    /** Returns a position behind all files, so that {@code appendonly yes} can continue there. */
    private long positionBehindFiles() {
        try (Storage files = data.lookIntoJournal()) {
            return new JournalDirectory(files).positionBehind();
        } catch (IOException e) {
            return 0; // there are no files
        }
    }
}
