package dev.torc.replication.primary;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.environment.Replication.Acknowledgement;
import dev.torc.journal.Journal;
import dev.torc.journal.JournalClosedException;
import dev.torc.journal.PositionGoneException;
import dev.torc.links.FollowRequest;
import dev.torc.links.Heartbeat;
import dev.torc.links.Outbox;
import dev.torc.persistence.ReplicationJournal;
import dev.torc.protocol.client.FormatQuestion;
import dev.torc.settings.ReplicationSettings;
import dev.torc.transport.thread.Joining;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The replicas that follow this server, and their positions. Thread-safe. */
public final class ConnectedReplicas {
    /** Maximum number of replicas. Each needs a thread and some memory. */
    private static final int MAX = 64;

    /** Makes the part of a heartbeat about reads, from a replica's process and the last time that it has sent. */
    public interface Watermarks {
        Heartbeat.Reads of(String process, long replicasNs);
    }

    private final ServerState server;
    private final ReplicationSettings settings;
    private final ReplicationJournal log;
    private final long process;
    private final BooleanSupplier acknowledgementsWanted;
    private final Runnable onProgress;
    private final Runnable onLinked;
    private final List<ConnectedReplica> all = new CopyOnWriteArrayList<>();
    private final Set<Thread> senders = ConcurrentHashMap.newKeySet();
    private final EndSamples ends = new EndSamples();
    private final CopyPace pace = new CopyPace();
    private final AtomicLong copies = new AtomicLong();
    private final AtomicLong continued = new AtomicLong();
    private final AtomicLong refused = new AtomicLong();
    private final AtomicLong sentBefore = new AtomicLong();
    private volatile @Nullable Watermarks watermarks;
    private volatile LongSupplier committed = () -> -1;
    private volatile Runnable onAnswer = () -> {};
    private volatile long lastLeftNs;
    private volatile String lastRefusal = "";
    private boolean closed;

    /**
     * @param process random number of this run of the server
     * @param acknowledgementsWanted whether somebody waits for replicas, which then acknowledge each message
     * @param onProgress run when a replica has connected, disconnected or acknowledged
     * @param onLinked run before a replica is told that it has everything
     */
    public ConnectedReplicas(
            ServerState server,
            ReplicationJournal log,
            long process,
            BooleanSupplier acknowledgementsWanted,
            Runnable onProgress,
            Runnable onLinked) {
        this.server = server;
        this.settings = server.settings().replication;
        this.log = log;
        this.process = process;
        this.acknowledgementsWanted = acknowledgementsWanted;
        this.onProgress = onProgress;
        this.onLinked = onLinked;
        this.lastLeftNs = server.nanoTime();
    }

    // ---- replicas come and go

    /** Returns the error for a replica that is older than 1.2.0, and logs it once, because the replica keeps asking. */
    public String refuseAsTooOld(Client client, FollowRequest request) {
        String refusal = ConnectedReplica.hostOf(client, request) + ":" + request.port() + " " + FormatQuestion.TOO_OLD;
        if (!refusal.equals(lastRefusal)) {
            server.log().warn("Replica {}", refusal);
        }
        lastRefusal = refusal;
        return "OLDNODE replica " + refusal;
    }

    /** Makes a client's connection a replica's link; returns the error to reply, or null. */
    public synchronized @Nullable String serve(Client client, FollowRequest request) {
        if (closed) {
            return "ERR the server is shutting down";
        }
        if (client.replica()) {
            return "ERR this connection is a link already";
        }
        replace(request.process());
        if (all.size() >= MAX) {
            return "ERR too many replicas (expected: at most " + MAX + ")";
        }
        ConnectedReplica replica = new ConnectedReplica(client, request, new Outbox(client, server), server.nanoTime());
        all.add(replica);
        senders.removeIf(sender -> !sender.isAlive());
        senders.add(replica.out.start("torc-replica-" + replica, () -> run(replica)));
        return null;
    }

    /**
     * Ends the old link of a replica that connects again. This server may not have noticed the end of that link, and
     * the replica must not count twice.
     */
    private void replace(String process) {
        for (ConnectedReplica replica : all) {
            if (!process.isEmpty() && process.equals(replica.process())) {
                end(replica);
            }
        }
    }

    private void end(ConnectedReplica replica) {
        remove(replica);
        replica.out.cut();
    }

    private void run(ConnectedReplica replica) {
        try (replica.out;
                ReplicaSender sender = new ReplicaSender(replica, this, log.want(), server)) {
            replica.sender = sender;
            sender.run();
        } catch (IOException | JournalClosedException e) {
            server.log().info("The link to replica {} closed: {}", replica, e.getMessage());
        } catch (PositionGoneException e) {
            server.log()
                    .warn(
                            "Replica {} needs changes that are no longer in the backlog ({}); it must do a full sync",
                            replica,
                            e.getMessage());
        } catch (RuntimeException | Error e) {
            server.log().error("Sending to replica {} failed", replica, e);
        } finally {
            remove(replica);
            sentBefore.addAndGet(replica.out.sent());
        }
    }

    private void remove(ConnectedReplica replica) {
        if (all.remove(replica)) {
            lastLeftNs = server.nanoTime();
            onProgress.run();
        }
    }

    /** Called when a client has disconnected. It may have been a replica. */
    public void forget(Client client) {
        if (client.replica()) {
            ConnectedReplica replica = of(client);
            if (replica != null) {
                end(replica);
            }
        }
    }

    /** Ends all links. The replicas connect again and learn about new epochs. */
    public void cutAll() {
        List<ConnectedReplica> leaving = List.copyOf(all);
        all.removeAll(leaving);
        leaving.forEach(replica -> replica.out.cut());
        lastLeftNs = server.nanoTime();
    }

    /** Ends all links, and waits until no sender reads the journal. */
    public void close() {
        synchronized (this) {
            closed = true;
        }
        cutAll();
        senders.forEach(Joining::await);
    }

    private @Nullable ConnectedReplica of(Client client) {
        for (ConnectedReplica replica : all) {
            if (replica.client() == client) {
                return replica;
            }
        }
        return null;
    }

    // ---- how far they are

    /** Notes the positions that a replica reports. */
    public void acknowledged(Client client, Acknowledgement positions) {
        ConnectedReplica replica = of(client);
        if (replica != null) {
            long echoedNs = replica.echoNs;
            boolean isFirst = replica.applied < 0 && positions.applied() >= 0;
            replica.heardNs = server.nanoTime();
            replica.synced = positions.synced();
            replica.durable = positions.durable();
            replica.echoNs = Math.max(replica.echoNs, Math.min(positions.echoNs(), server.nanoTime()));
            noteReads(replica, positions);
            long applied = positions.applied();
            if (applied >= 0) {
                replica.caughtUpNs = Math.max(replica.caughtUpNs, ends.newestTimeUpTo(applied, replica.caughtUpNs));
                replica.applied = applied;
            }
            onProgress.run();
            if (isFirst || replica.echoNs != echoedNs) {
                onAnswer.run();
            }
        }
    }

    /** Sets a short action for each replica's first position, and for each of its answers to a heartbeat. */
    public void onAnswer(Runnable action) {
        onAnswer = action;
    }

    private void noteReads(ConnectedReplica replica, Acknowledgement told) {
        replica.promisedNs = Math.max(replica.promisedNs, Math.min(told.promisedNs(), server.nanoTime()));
        boolean isFirst = replica.clockNs == Acknowledgement.NO_TIME && told.clockNs() != Acknowledgement.NO_TIME;
        replica.clockNs = told.clockNs();
        ReplicaSender sender = replica.sender;
        if (isFirst && sender != null) {
            sender.askToAcknowledge(); // the replica answers no reads until the next heartbeat
        }
    }

    /** Lets heartbeats say what replicas of a cluster need to answer reads. */
    public void sendWatermarks(Watermarks forReplicas, LongSupplier commitPosition) {
        watermarks = forReplicas;
        committed = commitPosition;
    }

    /** Has the senders pass on the commit position. */
    public void commitMoved() {
        for (ConnectedReplica replica : all) {
            if (replica.sender instanceof ReplicaSender sender) {
                sender.wake();
            }
        }
    }

    /** Counts the keys that a replica has read for eviction, and passes them on. */
    public void used(Client client, long address, int length) {
        if (of(client) instanceof ConnectedReplica replica && replica.sender instanceof ReplicaSender sender) {
            sender.uses().receive(address, length, server.wallMs());
        }
    }

    /** Returns the commit position, or -1 while read leases are not in use. */
    long committed() {
        return committed.getAsLong();
    }

    /** Asks all replicas to acknowledge at once. */
    public void askToAcknowledge() {
        for (ConnectedReplica replica : all) {
            ReplicaSender sender = replica.sender;
            if (sender != null) {
                sender.askToAcknowledge();
            }
        }
    }

    /** Asks all replicas to sync their journals up to a position, and to acknowledge then. */
    public void askForDisks(long position) {
        for (ConnectedReplica replica : all) {
            ReplicaSender sender = replica.sender;
            if (sender != null) {
                sender.askForDisk(position);
            }
        }
    }

    /**
     * Notes the end of the journal, and ends the links of silent replicas. One thread calls this ten times a second.
     */
    public void sample() {
        endSilent();
        Journal journal = log.journal();
        if (journal != null && !all.isEmpty()) {
            ends.add(journal.endPosition(), server.nanoTime());
        }
    }

    /** Ends silent links. A lost machine does not close its connections, so its link would otherwise stay forever. */
    private void endSilent() {
        long seconds = settings.timeout.longValue();
        for (ConnectedReplica replica : all) {
            if (server.nanoTime() - replica.heardNs > TimeUnit.SECONDS.toNanos(seconds)) {
                server.log()
                        .warn("The link to replica {} closed after {} s of silence (repl-timeout)", replica, seconds);
                end(replica);
            }
        }
    }

    /** Returns the replicas that follow now. */
    public List<ConnectedReplica> all() {
        return all;
    }

    /**
     * Returns how many replicas have everything before a position.
     *
     * @param onDisk whether only data on the replicas' disks counts
     */
    public int countAt(long position, boolean onDisk) {
        int count = 0;
        for (ConnectedReplica replica : all) {
            if ((onDisk ? replica.durable : replica.applied) >= position) {
                count++;
            }
        }
        return count;
    }

    /** Returns the position before which a replica's process has everything, or -1 if it does not follow. */
    public long reachedBy(String name, boolean synced) {
        long reached = -1;
        for (ConnectedReplica replica : all) {
            if (replica.process().equals(name)) {
                reached = Math.max(reached, replica.reached(synced));
            }
        }
        return reached;
    }

    /** Returns the number of replicas that can acknowledge writes: they are linked and not making a full copy. */
    public int linked() {
        int count = 0;
        for (ConnectedReplica replica : all) {
            count += replica.copying ? 0 : 1;
        }
        return count;
    }

    /** Returns the number of replicas whose lag is at most {@code min-replicas-max-lag}. */
    public int good() {
        long most = TimeUnit.SECONDS.toNanos(settings.minReplicasMaxLag.longValue());
        long nowNs = server.nanoTime();
        int count = 0;
        for (ConnectedReplica replica : all) {
            if (!replica.copying && nowNs - replica.heardNs <= most + TimeUnit.SECONDS.toNanos(1)) {
                count++;
            }
        }
        return count;
    }

    /** Returns for how long there has been no replica, or 0 if there is one. */
    public long aloneNs() {
        return all.isEmpty() ? server.nanoTime() - lastLeftNs : 0;
    }

    // ---- counts

    public long copies() {
        return copies.get();
    }

    public long continued() {
        return continued.get();
    }

    public long refused() {
        return refused.get();
    }

    public long sentBytes() {
        long bytes = sentBefore.get();
        for (ConnectedReplica replica : all) {
            bytes += replica.out.sent();
        }
        return bytes;
    }

    // ---- what senders ask

    long process() {
        return process;
    }

    /** Returns the part of a heartbeat about reads, or null outside of a cluster. */
    Heartbeat.@Nullable Reads readsFor(ConnectedReplica replica) {
        Watermarks inCluster = watermarks;
        return inCluster == null ? null : inCluster.of(replica.process(), replica.clockNs);
    }

    boolean wantAcknowledgements() {
        return acknowledgementsWanted.getAsBoolean();
    }

    /**
     * Returns how long a replica must wait for its next full copy. The result is shorter than the replica's time-out.
     * Otherwise it would disconnect and never get its copy.
     */
    long copyDelayNs(ConnectedReplica replica) {
        long mostNs = TimeUnit.SECONDS.toNanos(settings.timeout.longValue()) / 2;
        return Math.min(mostNs, pace.delayNs(replica.toString(), server.nanoTime()));
    }

    /** Called when a replica has everything and only gets new changes from now on. */
    void hasAll(ConnectedReplica replica) {
        replica.copying = false;
        onLinked.run();
    }

    void countContinued() {
        continued.incrementAndGet();
    }

    /** @param knewSomething whether the replica had data and expected to continue without a full copy */
    void countCopy(boolean knewSomething) {
        copies.incrementAndGet();
        if (knewSomething) {
            refused.incrementAndGet();
        }
    }
}
