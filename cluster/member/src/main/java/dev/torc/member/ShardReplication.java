package dev.torc.member;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.feature.blocking.WatchGate;
import dev.torc.commands.feature.cluster.LocalReads;
import dev.torc.commands.feature.hosting.HostedSessions;
import dev.torc.commands.feature.scripting.RunningScripts;
import dev.torc.journal.JournalEnd;
import dev.torc.replication.ClusterRole;
import dev.torc.replication.primary.ConnectedReplica;
import dev.torc.replication.replica.ReplicaWatermarks;
import dev.torc.store.hashing.SlotSet;
import dev.torc.topology.Health;
import dev.torc.topology.Node;
import dev.torc.topology.ShardControl;
import dev.torc.topology.Topology.SlotRange;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Applies the cluster's decisions to the server's replication. Only the thread that decides may use this. */
final class ShardReplication implements ShardControl {
    private static final long SILENCE_NS = TimeUnit.SECONDS.toNanos(1);

    private final ClusterRole replication;
    private final ServerClocks clocks;
    private final boolean encrypted;
    private long epoch;
    private @Nullable Node primary;
    private String process = "";
    private boolean holdsWrites;
    private boolean holdsWatches;

    /** Whether the topology names this node as primary before it leads. Clients already come, and their writes wait. */
    private boolean isExpected;

    private final Supplier<Health> health;
    private final RunningScripts scripts;
    private final HostedSessions sessions;
    private final WatchGate watches;
    private final LocalReads localReads;
    private final @Nullable JournalEnd stored;

    /**
     * @param encrypted whether links to primaries use TLS
     * @param stored end of the journal in the files that are being loaded, or null without a journal
     */
    ShardReplication(
            ClusterRole replication,
            ServerClocks clocks,
            boolean encrypted,
            Supplier<Health> health,
            ServerState server,
            @Nullable JournalEnd stored) {
        this.replication = replication;
        this.health = health;
        this.scripts = RunningScripts.of(server);
        this.sessions = HostedSessions.of(server);
        this.watches = WatchGate.of(server);
        this.localReads = LocalReads.of(server);
        this.stored = stored;
        this.clocks = clocks;
        this.encrypted = encrypted;
    }

    /** Must be called ten times a second. Replicas then report their positions, and learn that their primary runs. */
    void tick(String registeredAs) {
        if (!process.equals(registeredAs)) {
            process = registeredAs;
            replication.processName(process);
            connect(); // the primary must know this node by its registered name
        }
        askReplicas();
    }

    @Override
    public void askReplicas() {
        if (replication.leads(epoch)) {
            replication.askReplicas();
        }
    }

    /** Must be called before clients see a topology in which this node leads in an epoch. */
    void expectToLead(long newEpoch) {
        if (newEpoch > epoch) {
            isExpected = true;
            replication.holdWrites(true);
        }
    }

    private void stopExpecting() {
        if (isExpected) {
            isExpected = false;
            replication.holdWrites(holdsWrites);
        }
    }

    private void connect() {
        Node followed = primary;
        if (followed != null) {
            replication.follow(followed.host(), followed.linkPort(encrypted), epoch);
        }
    }

    @Override
    public void lead(long newEpoch, boolean empty) {
        epoch = newEpoch;
        primary = null;
        isExpected = false;
        holdsWrites = false; // the hold ends when this node leads
        replication.lead(newEpoch, empty);
    }

    @Override
    public void follow(Node newPrimary, long newEpoch) {
        epoch = newEpoch;
        primary = newPrimary;
        stopExpecting();
        connect();
    }

    @Override
    public void standBy() {
        epoch = 0;
        primary = null;
        stopExpecting();
        replication.standBy();
    }

    @Override
    public void acknowledgeUntil(long deadlineNanos, long wallMillis) {
        replication.acknowledgeUntil(clocks.toServer(deadlineNanos), wallMillis);
    }

    @Override
    public void requireAcknowledgements(List<String> processes) {
        replication.requireAcknowledgements(processes);
    }

    @Override
    public boolean confirmsWrites() {
        return replication.confirmsWrites();
    }

    @Override
    public void serveReadsUntil(long deadlineNanos, long wallMillis) {
        replication.readUntil(clocks.toServer(deadlineNanos), wallMillis);
    }

    @Override
    public void serveReadsOf(List<SlotRange> slots) {
        replication.readAsReplica(ShardSlots.set(slots));
    }

    @Override
    public @Nullable Watermark watermark() {
        ReplicaWatermarks.Watermark newest = replication.watermark();
        return newest == null
                ? null
                : new Watermark(fromServer(newest.asOfNs()), newest.topologyEpoch(), newest.leaseNs());
    }

    @Override
    public boolean wantsReadLeases() {
        return localReads.isWanted();
    }

    @Override
    public boolean expectsReadLeases() {
        return localReads.isOn();
    }

    @Override
    public void grantReadLeases(ReadGrants grants) {
        Map<String, Long> untilNs = new HashMap<>(grants.untilNanos());
        untilNs.replaceAll((_, until) -> clocks.toServer(until));
        replication.grantReadLeases(grants.areInUse(), grants.areInherited(), untilNs);
    }

    @Override
    public void holdReadLease(Watermark watermark, long deadlineNanos, long wallMillis) {
        localReads.hold(
                clocks.toServer(watermark.asOfNanos()),
                watermark.topologyEpoch(),
                clocks.toServer(deadlineNanos),
                wallMillis);
    }

    @Override
    public void askForPromises(boolean ask) {
        replication.askForPromises(ask);
    }

    @Override
    public Map<String, Long> promises() {
        Map<String, Long> promises = new HashMap<>();
        if (replication.leads(epoch)) {
            replication
                    .connectedReplicas()
                    .forEach(each -> promises.put(each.process(), fromServer(each.promisedNs())));
        }
        return promises;
    }

    @Override
    public long endPromises() {
        return fromServer(replication.endPromises());
    }

    /** Returns 0 for a time before this node's start, such as the one that stands for none. */
    private long fromServer(long timeNs) {
        return timeNs <= clocks.originNs() ? 0 : clocks.fromServer(timeNs);
    }

    @Override
    public boolean finishWatches() {
        holdsWatches = true;
        return watches.close(SlotSet.NONE);
    }

    @Override
    public void holdWrites(boolean hold) {
        if (hold) {
            sessions.noteHandover();
        } else if (holdsWatches) {
            holdsWatches = false;
            watches.reopen();
        }
        if (hold != holdsWrites) {
            holdsWrites = hold;
            replication.holdWrites(hold || isExpected);
        }
    }

    @Override
    public boolean owesReplies() {
        return replication.owesReplies();
    }

    @Override
    public Health health() {
        return health.get();
    }

    @Override
    public long scriptNanos() {
        return scripts.longestNs();
    }

    @Override
    public void limitScripts(long limitNanos) {
        scripts.timeLimitMs(TimeUnit.NANOSECONDS.toMillis(limitNanos));
    }

    @Override
    public long stalledNanos() {
        return replication.stalledNs();
    }

    @Override
    public long epoch() {
        return stored != null && health().isLoading() ? stored.epoch().number() : replication.epoch();
    }

    @Override
    public long offset() {
        return stored != null && health().isLoading() ? stored.mostPosition() : replication.journalEnd();
    }

    @Override
    public List<ReplicaProgress> connectedReplicas() {
        if (!replication.leads(epoch)) {
            return List.of();
        }
        long now = clocks.nanos(); // must be read before the journal's end
        long end = replication.journalEnd();
        List<ReplicaProgress> known = new ArrayList<>();
        for (ConnectedReplica replica : replication.connectedReplicas()) {
            long applied = replica.applied();
            if (applied >= 0) {
                long caughtUp = applied >= end ? now : clocks.fromServer(replica.caughtUpNs());
                known.add(
                        new ReplicaProgress(replica.process(), applied, caughtUp, clocks.fromServer(replica.echoNs())));
            }
        }
        return Collections.unmodifiableList(known);
    }

    @Override
    public boolean hasFollowed() {
        return replication.isLinked();
    }

    @Override
    public boolean isSyncUnfinished() {
        return replication.isSyncUnfinished();
    }

    @Override
    public Upstream upstream() {
        if (primary == null) {
            return Upstream.HEARD;
        }
        if (replication.isPrimaryGone()) {
            return Upstream.GONE;
        }
        return replication.primarySilentNs() < SILENCE_NS ? Upstream.HEARD : Upstream.SILENT;
    }
}
