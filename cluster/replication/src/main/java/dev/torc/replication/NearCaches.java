package dev.torc.replication;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.WaitList;
import dev.torc.commands.call.environment.ChangesSince;
import dev.torc.journal.Journal;
import dev.torc.nearcache.MissedChanges;
import dev.torc.nearcache.OwnChanges;
import dev.torc.persistence.ReplicationJournal;
import dev.torc.server.TaskThread;
import java.io.IOException;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Tells clients that cache keys, and relays between regions, the journal's position and the changes that they have
 * missed. A journal is kept while they ask, as for replicas.
 */
final class NearCaches implements ChangesSince, AutoCloseable {
    /** How long a client waits for a journal. There is none while data is loaded or copied. */
    private static final long WAIT_MS = 5_000;

    private final ServerState server;
    private final ReplicationJournal log;
    private final TaskThread thread;
    private final WaitList postponed;
    private final LongPredicate leads;
    private final MissedChanges changes;
    private final OwnChanges ownChanges;
    private volatile long askedNs;

    /** @param leads whether this server is a primary that may answer reads, at a wall time */
    NearCaches(ServerState server, ReplicationJournal log, TaskThread thread, WaitList postponed, LongPredicate leads) {
        this.server = server;
        this.log = log;
        this.thread = thread;
        this.postponed = postponed;
        this.leads = leads;
        this.changes = new MissedChanges(server);
        this.ownChanges = new OwnChanges(server);
        this.askedNs = server.nanoTime();
    }

    @Override
    public boolean isKnownHere(long nowMs) {
        return leads.test(nowMs);
    }

    @Override
    public @Nullable String position(Client client) {
        if (isWaiting(client)) {
            return null;
        }
        Journal journal = log.journal();
        return journal == null ? UNKNOWN.position(client) : MissedChanges.end(journal);
    }

    /** Returns whether the client is postponed because there is no journal yet. */
    private boolean isWaiting(Client client) {
        askedNs = server.nanoTime();
        if (log.journal() != null || postponed.await(client, () -> log.journal() != null, WAIT_MS, server::nanoTime)) {
            return false;
        }
        thread.submit(this::wantJournal);
        return true;
    }

    private void wantJournal() {
        try {
            log.want();
            postponed.release();
        } catch (IOException e) {
            server.log().warn("Near caches are waiting for a journal: {}", e.getMessage());
        }
    }

    @Override
    public @Nullable Missed missed(Client client, String position) {
        askedNs = server.nanoTime();
        return changes.missed(client, position, log.journal());
    }

    @Override
    public @Nullable Own own(Client client, String position, int keysMax) {
        return isWaiting(client) ? null : ownChanges.since(client, position, keysMax, log.journal());
    }

    /** Returns for how long no client has asked. */
    long silentNs() {
        return server.nanoTime() - askedNs;
    }

    @Override
    public void close() {
        changes.close();
        ownChanges.close();
    }
}
