package dev.torc.replication;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.Wait;
import dev.torc.commands.call.client.WaitList;
import dev.torc.commands.call.environment.AllShards;
import dev.torc.commands.call.environment.ChangesSince;
import dev.torc.commands.call.environment.PrimaryRead;
import dev.torc.commands.call.environment.ReplicaMiss;
import dev.torc.commands.call.environment.ReplyGate;
import dev.torc.commands.call.environment.Successors;
import dev.torc.commands.call.environment.WriteCopies;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.Trait;
import dev.torc.commands.feature.scripting.RunningScripts;
import dev.torc.feed.tool.ToolFeeds;
import dev.torc.journal.EpochTable;
import dev.torc.journal.Journal;
import dev.torc.links.Connector;
import dev.torc.links.FollowRequest;
import dev.torc.links.LinkException;
import dev.torc.links.LoopConnector;
import dev.torc.links.SocketConnector;
import dev.torc.messaging.channels.MessageLinks;
import dev.torc.messaging.shards.ShardCommands;
import dev.torc.persistence.ReplicationJournal;
import dev.torc.protocol.client.FormatQuestion;
import dev.torc.protocol.reply.Errors;
import dev.torc.replication.primary.ConnectedReplica;
import dev.torc.replication.primary.ConnectedReplicas;
import dev.torc.replication.replica.MissLink;
import dev.torc.replication.replica.PrimaryLink;
import dev.torc.replication.replica.ReadLinks;
import dev.torc.replication.replica.Target;
import dev.torc.server.ServerReplication;
import dev.torc.server.TaskThread;
import dev.torc.server.TorcServer;
import dev.torc.settings.ReplicaOfSetting;
import dev.torc.settings.ReplicationSettings;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One server's replication, as its commands and its start see it. Its parts:
 *
 * <ul>
 *   <li>{@link ServerRole}: primary, or whose replica; REPLICAOF changes it
 *   <li>{@link ClusterRole}: in a cluster, who changes it instead
 *   <li>{@link Failover}: a planned change of primaries without a cluster
 *   <li>{@link RestartedPrimary}: fetches what a crash has lost from a replica
 *   <li>{@link NearCaches}: clients that cache keys hear what they have missed
 *   <li>{@link MissLink}: the primary learns of a replica's misses of shielded keys
 *   <li>{@link ReadLinks}: the primary answers the reads that a replica cannot
 *   <li>{@link ToolFeeds}: backups and sync read the data and its changes
 *   <li>{@link ShardCommands}: what concerns all shards of a cluster
 *   <li>{@link MessageLinks}: what is published elsewhere reaches this server's clients
 *   <li>{@link ConnectedReplicas}: the replicas' links; {@link Acknowledgements}: which writes they have
 *   <li>{@link InSyncReplicas}: the replicas that invalidations wait for
 * </ul>
 *
 * <p><b>Threads.</b> The thread {@code torc-replication} makes all changes, and looks ten times a second at what waits.
 * Commands read what is volatile and hand it their wishes.
 */
public final class ReplicationNode implements ServerReplication {
    private static final long TICK_MS = 100;
    private static final int TICKS_A_SECOND = 10;

    /** How long a replica's request waits for this node to lead. The replica may have heard of the promotion first. */
    private static final long PROMOTION_WAIT_MS = 500;

    private static final long FAILOVER_PAUSE_MIN_NS = 200_000;

    private final TorcServer torc;
    private final ServerState server;
    private final ReplicationSettings settings;
    private final ReplicationJournal log;
    private final TaskThread thread;
    private final ConnectedReplicas connectedReplicas;
    private final Acknowledgements gate;
    private final InSyncReplicas inSync;
    private final WaitList postponed = new WaitList();
    private final ServerRole role;
    private final Failover failover;
    private final ExpectedClients arrivals;
    private final RestartedPrimary restarted;
    private final ReplicationFigures figures;
    private final MessageLinks messages;
    private final NearCaches nearCaches;
    private final ToolFeeds tools;
    private final ShardCommands shards;
    private final MissLink misses;
    private final ReadLinks reads;

    /** The role that a cluster sets, or null outside of a cluster. */
    private volatile @Nullable ClusterRole clusterRole;

    private volatile int goodReplicas;
    private long ticks;

    public ReplicationNode(TorcServer torc) {
        this(torc, new SocketConnector(torc));
    }

    public ReplicationNode(TorcServer torc, Connector connector) {
        this.torc = torc;
        this.server = torc.state();
        this.settings = server.settings().replication;
        this.log = torc.persistence().replicationJournal();
        this.thread = new TaskThread("torc-replication", server.log());
        this.gate = new Acknowledgements(server::nanoTime, server::bootTimeMs);
        long process = server.random().getAsLong() | 1;
        this.connectedReplicas = new ConnectedReplicas(
                server, log, process, this::wantAcknowledgements, this::progress, this::rememberReplicas);
        this.inSync = new InSyncReplicas(server, connectedReplicas);
        this.role = new ServerRole(
                torc, connector, thread, gate, connectedReplicas, Long.toHexString(process), this::roleProgress);
        this.failover = new Failover(server, log, connectedReplicas, connector, torc::awaitLoops);
        this.arrivals = new ExpectedClients(server, role);
        this.restarted = new RestartedPrimary(server, log, connector, role, connectedReplicas);
        this.figures = new ReplicationFigures(server, log, role, connectedReplicas);
        this.messages = new MessageLinks(server, connector);
        this.shards = new ShardCommands(server, new LoopConnector(torc, connector));
        this.misses = new MissLink(server, connector, figures::primary);
        this.reads = new ReadLinks(server, connector, figures::primary);
        this.nearCaches = new NearCaches(server, log, thread, postponed, this::leads);
        this.tools = new ToolFeeds(server, log, this::leads);
    }

    // ---- life

    /** Lets a cluster decide this server's role from its start on. Called before the server loads its data. */
    public ClusterRole joinCluster() {
        ClusterRole inCluster = new ClusterRole(
                torc, thread, role, connectedReplicas, gate, inSync, this::lacksReplicasToAck, this::progress);
        clusterRole = inCluster;
        return inCluster;
    }

    @Override
    public void beforeLoading() {
        ReplicaOfSetting.Primary primary = settings.replicaOf.value();
        if (clusterRole != null) {
            role.startAsReplica(Target.NOBODY);
        } else if (!primary.host().isEmpty()) {
            role.startAsReplica(new Target(primary.host(), primary.port(), 0, false));
        } else {
            restarted.readReplicas();
        }
    }

    @Override
    public void start() {
        settings.minReplicasToAck.onChange(() -> {
            thread.submit(this::followSettings);
            return null;
        });
        settings.ackTimeout.onChange(() -> {
            thread.submit(this::followSettings);
            return null;
        });
        followSettings();
        torc.persistence().onSynced(this::diskProgress);
        if (role.target() instanceof Target configured) {
            thread.submit(() -> {
                // A REPLICAOF just after the loading opens its own link, and would abort this one's full sync.
                if (role.link() == null && configured.equals(role.target())) {
                    role.connect();
                }
            });
        }
        thread.submit(restarted::askReplicas);
        thread.every(TimeUnit.MILLISECONDS.toNanos(TICK_MS), this::tick);
    }

    /** Follows {@code min-replicas-to-ack}. This needs a journal even without a replica. */
    private void followSettings() {
        int replicas = settings.minReplicasToAck.intValue();
        if (replicas > 0) {
            try {
                log.want();
            } catch (IOException e) {
                server.log().warn("min-replicas-to-ack is not active yet: {}", e.getMessage());
            }
        }
        gate.require(replicas, settings.ackTimeout.longValue());
        progress();
    }

    @Override
    public void close() {
        thread.end();
        role.stopLink();
        messages.close();
        shards.close();
        misses.close();
        reads.close();
        nearCaches.close();
        tools.close();
        connectedReplicas.close();
    }

    private void tick() {
        ticks++;
        role.look();
        messages.look(figures.primary());
        ClusterRole inCluster = clusterRole;
        if (inCluster != null) {
            inCluster.look();
        }
        restarted.look();
        shards.look();
        connectedReplicas.sample();
        inSync.look(this::journalEnd);
        torc.persistence().replyGateMoved();
        postponed.release();
        advanceFailover();
        arrivals.look();
        if (ticks % TICKS_A_SECOND == 0) {
            everySecond();
        }
    }

    private void everySecond() {
        rememberReplicas();
        PrimaryLink current = role.link();
        if (current != null) {
            long timeout = settings.timeout.longValue();
            current.giveUpIfSilentFor(TimeUnit.SECONDS.toNanos(timeout), timeout + " s (repl-timeout)");
            current.acknowledge();
        }
        goodReplicas = connectedReplicas.good();
        long ttl = settings.backlogTtl.longValue();
        long ttlNs = TimeUnit.SECONDS.toNanos(ttl);
        if (ttl > 0
                && tools.forgetAfter(ttlNs)
                && !gate.isOn()
                && connectedReplicas.aloneNs() > ttlNs
                && nearCaches.silentNs() > ttlNs) {
            log.release();
        }
    }

    private void rememberReplicas() {
        // A replica that takes over does not lead yet. If it crashed, this server would have the only data.
        if (clusterRole == null && failover.state() != Failover.State.SWITCHING) {
            restarted.remember();
        }
    }

    // ---- roles

    @Override
    public @Nullable String follow(String host, int port) {
        if (failover.state() != Failover.State.NONE) {
            return Errors.REPLICAOF_DURING_FAILOVER.text();
        }
        role.follow(new Target(host, port, 0, false));
        thread.submit(
                () -> messages.look(figures.primary())); // the link for messages changes together with the one for data
        return null;
    }

    @Override
    public boolean lead(Client client) {
        if (role.isPrimary()) {
            return true;
        }
        thread.submit(() -> {
            if (!role.isPrimary()) {
                role.lead();
                if (failover.state() == Failover.State.SWITCHING) {
                    failover.giveUp();
                }
            }
        });
        if (client.inExec()) { // Redis Sentinel sends CONFIG REWRITE next
            settings.replicaOf.now("", 0);
            return true;
        }
        return postponed.await(client, role::isPrimary, 0, server::nanoTime);
    }

    /** Called when more of the primary's changes were applied, or when this server has become primary. */
    private void roleProgress() {
        if (postponed.any()) {
            postponed.release();
        }
        ClusterRole inCluster = clusterRole;
        if (inCluster != null) {
            inCluster.noticeLink();
        }
        arrivals.look();
        PrimaryLink current = role.link();
        if (failover.state() == Failover.State.SWITCHING && current != null && current.state() == Link.CONNECTED) {
            failover.end();
        }
    }

    // ---- planned changes

    @Override
    public @Nullable String failOver(String host, int port, long timeoutMs, boolean force) {
        if (!host.isEmpty()
                && connectedReplicas.all().stream().noneMatch(replica -> Failover.isAt(replica, host, port))) {
            return Errors.FAILOVER_NO_TARGET.text();
        }
        if (!failover.claim()) {
            return Errors.FAILOVER_RUNNING.text();
        }
        thread.submit(() -> {
            failover.begin(host, port, timeoutMs, force);
            hurryFailover(FAILOVER_PAUSE_MIN_NS);
        });
        return null;
    }

    /** Looks at a failover with growing pauses, until ticks are as good. They start anew when writes begin to wait. */
    private void hurryFailover(long grownNs) {
        boolean wasPausing = failover.pausesWrites();
        advanceFailover();
        long pauseNs = !wasPausing && failover.pausesWrites() ? FAILOVER_PAUSE_MIN_NS : grownNs;
        if (failover.state() == Failover.State.WAITING && pauseNs < TimeUnit.MILLISECONDS.toNanos(TICK_MS)) {
            thread.after(pauseNs, () -> hurryFailover(pauseNs + pauseNs / 4));
        }
    }

    private void advanceFailover() {
        ConnectedReplica next = failover.look();
        if (next != null) {
            server.log().info("Failover: replica {} takes over", next);
            long epoch = epochs().newest().number();
            role.followNow(new Target(next.host(), next.port(), epoch, true), failover.connector());
        }
    }

    @Override
    public boolean expectClients(boolean expects) {
        return clusterRole == null && arrivals.expect(expects);
    }

    @Override
    public boolean abortFailover() {
        if (!failover.abort()) {
            return false;
        }
        thread.submit(() -> {
            if (failover.state() == Failover.State.SWITCHING) {
                role.lead();
            }
            failover.giveUp();
            server.log().info("Failover aborted");
        });
        return true;
    }

    /** Returns whether this replica has everything that the primary has, which asks it to lead. */
    private boolean hasAllOf(FollowRequest request) {
        Journal journal = log.journal();
        return journal != null
                && journal.epochs().newest().equals(request.epochs().newest())
                && journal.endPosition() >= request.position();
    }

    // ---- links of replicas

    @Override
    public @Nullable String serve(Client client, List<String> arguments) {
        FollowRequest request;
        try {
            request = FollowRequest.parse(arguments);
        } catch (LinkException e) {
            server.log().warn("No link for {}: {}", client.connection().remoteAddress(), e.getMessage());
            return "ERR " + e.getMessage();
        }
        if (request.formats() < FormatQuestion.OLDEST_PEER) {
            return connectedReplicas.refuseAsTooOld(client, request);
        }
        if (clusterRole != null && !postponed.await(client, role::isPrimary, PROMOTION_WAIT_MS, server::nanoTime)) {
            return null; // the request will come again
        }
        if (clusterRole != null && !role.isPrimary()) {
            // This process is not primary yet. A replica may have more data, which it would delete to copy this
            // server's, and then be promoted.
            return "ERR this node is not the primary now";
        }
        if (request.takeOver()
                && !role.isPrimary()) { // otherwise the primary has asked before and did not get the answer
            if (!hasAllOf(request)) {
                return "ERR this replica does not have everything";
            }
            if (!lead(client)) {
                return null; // the request will come again
            }
        }
        return connectedReplicas.serve(client, request);
    }

    @Override
    public @Nullable String serveFeed(Client client, List<String> arguments) {
        return tools.serve(client, arguments);
    }

    @Override
    public void acknowledged(Client client, Acknowledgement positions) {
        connectedReplicas.acknowledged(client, positions);
    }

    @Override
    public void used(Client client, long address, int length) {
        connectedReplicas.used(client, address, length);
    }

    private boolean wantAcknowledgements() {
        return gate.wantReplicas()
                || gate.readLeaseHolders() > 0
                || inSync.areAsked()
                || postponed.any()
                || failover.state() == Failover.State.WAITING;
    }

    /** Called when a replica has connected, disconnected or acknowledged. */
    private void progress() {
        if (postponed.any()) {
            postponed.release();
        }
        boolean onDisk = server.settings().persistence.appendOnly.isOn()
                && server.settings().persistence.appendFsync.choice().equals("always");
        boolean wereAsked = inSync.areAsked();
        inSync.progress();
        if (gate.update(connectedReplicas, onDisk) || wereAsked) {
            if (gate.hasReadLeases()) {
                connectedReplicas.commitMoved();
            }
            torc.persistence().replyGateMoved();
        }
    }

    /** Called when more of the journal is synced. The journal's thread must not wait, so it only hands over. */
    private void diskProgress() {
        PrimaryLink current = role.link();
        if (current != null && current.hasNewsOfDisk()) {
            thread.submit(current::acknowledge);
        }
        if (postponed.any() && log.durablePosition() >= 0) {
            thread.submit(postponed::release);
        }
    }

    // ---- what commands ask

    @Override
    public @Nullable String refusal(CommandSpec command, long nowMs) {
        ClusterRole inCluster = clusterRole;
        String refused = inCluster == null ? null : inCluster.refusal(command, nowMs);
        if (refused != null && !isLoading()) { // a replica that copies says LOADING
            return refused;
        }
        if (restarted.isRecovering()) {
            return command.isLoading() ? null : Errors.LOADING.text();
        }
        return role.isPrimary() ? refusalOfPrimary(command) : refusalOfReplica(command);
    }

    @Override
    public boolean isTooOldForReads(int slot, long nowMs) {
        ClusterRole inCluster = clusterRole;
        return inCluster != null && inCluster.reads().isTooOld(slot, nowMs) && !isLoading();
    }

    @Override
    public boolean isLoading() {
        PrimaryLink current = role.link();
        return restarted.isRecovering() || current != null && current.isCopying();
    }

    private @Nullable String refusalOfPrimary(CommandSpec command) {
        // Replicas reconnect after a long script. Writes wait for them meanwhile.
        return command.isWrite()
                        && (lacksGoodReplicas()
                                || lacksReplicasToAck()
                                        && RunningScripts.of(server).stallNs() == 0)
                ? Errors.NO_REPLICAS.text()
                : null;
    }

    private boolean lacksGoodReplicas() {
        int least = settings.minReplicasToWrite.intValue();
        return least > 0 && settings.minReplicasMaxLag.intValue() > 0 && goodReplicas < least;
    }

    /** Returns whether no write could be acknowledged now because of {@code min-replicas-to-ack}. */
    private boolean lacksReplicasToAck() {
        int least = settings.minReplicasToAck.intValue();
        return least > 0 && connectedReplicas.linked() < least;
    }

    private @Nullable String refusalOfReplica(CommandSpec command) {
        if (command.isWrite() && settings.readOnly.isOn()) {
            return Errors.READ_ONLY.text();
        }
        PrimaryLink current = role.link();
        boolean copying = current != null && current.isCopying();
        if (copying && !command.isLoading() && !command.has(Trait.CHANGES_ROLE)) {
            return Errors.LOADING.text();
        }
        boolean stale = current == null || current.state() != Link.CONNECTED;
        return stale && !settings.serveStaleData.isOn() && !command.isStale() ? Errors.MASTER_DOWN.text() : null;
    }

    @Override
    public WriteCopies copies(Client client) {
        // Earlier writes of other connections count, too. A proxy sends WAIT and writes on different connections.
        return new JournalCopies(log, connectedReplicas);
    }

    @Override
    public boolean await(Wait<?> wait, BooleanSupplier done) {
        return postponed.await(wait, done);
    }

    @Override
    public void checkWaits() {
        if (postponed.any()) {
            thread.submit(postponed::release);
        }
    }

    @Override
    public List<String> askReplicasBehind(long position) {
        connectedReplicas.askToAcknowledge();
        return connectedReplicas.all().stream()
                .filter(replica -> replica.applied() < position)
                .map(ConnectedReplica::toString)
                .toList();
    }

    @Override
    public long journalEnd() {
        Journal journal = log.journal();
        return journal == null ? 0 : journal.endPosition();
    }

    private EpochTable epochs() {
        Journal journal = log.journal();
        return journal == null ? EpochTable.EMPTY : journal.epochs();
    }

    @Override
    public String position(Client client) {
        return Position.of(epochs(), client.lastWrite()).toString();
    }

    @Override
    public boolean isLost(long epoch, long position) {
        return new Position(epoch, position).isLostIn(epochs());
    }

    @Override
    public Reached awaitPosition(Client client, String text, long timeoutMs) {
        Position position;
        try {
            position = Position.parse(text);
        } catch (NumberFormatException e) {
            return Reached.MALFORMED;
        }
        if (!postponed.await(client, () -> has(position) || position.isLostIn(epochs()), timeoutMs, server::nanoTime)) {
            return Reached.POSTPONED;
        }
        if (position.isLostIn(epochs())) {
            return Reached.NEVER;
        }
        return has(position) ? Reached.YES : Reached.NOT_IN_TIME;
    }

    /** Returns whether this server has everything up to a position. */
    private boolean has(Position position) {
        PrimaryLink current = role.link();
        long here = journalEnd();
        return (current == null ? here : Math.min(current.applied(), here)) >= position.position();
    }

    @Override
    public CompletableFuture<?> tellPrimary(List<ReplicaMiss> ofTurn) {
        return misses.tell(ofTurn);
    }

    @Override
    public CompletableFuture<byte[]> askPrimary(PrimaryRead read) {
        return reads.ask(read);
    }

    @Override
    public AllShards allShards() {
        return shards;
    }

    @Override
    public ChangesSince changesSince() {
        return nearCaches;
    }

    /** Returns whether this server is a primary that may answer reads. */
    private boolean leads(long nowMs) {
        ClusterRole inCluster = clusterRole;
        return role.isPrimary()
                && !restarted.isRecovering()
                && (inCluster == null || inCluster.reads().leads(nowMs));
    }

    @Override
    public void forget(Client client) {
        tools.forget(client);
        connectedReplicas.forget(client);
    }

    @Override
    public ReplyGate gate() {
        return gate;
    }

    @Override
    public Successors successors() {
        return inSync;
    }

    // ---- what is shown

    @Override
    public boolean isReady() {
        PrimaryLink current = role.link();
        ClusterRole inCluster = clusterRole;
        boolean isOutdated = inCluster != null && inCluster.reads().isOutdated();
        return !restarted.isRecovering() && role.isPrimary()
                || current != null && !current.isCopying() && current.state() != Link.SYNC && !isOutdated;
    }

    @Override
    public @Nullable Primary primary() {
        return figures.primary();
    }

    @Override
    public List<Replica> replicas() {
        return figures.replicas();
    }

    @Override
    public int goodReplicas() {
        return connectedReplicas.good();
    }

    @Override
    public History history() {
        return figures.history();
    }

    @Override
    public Counts counts() {
        return figures.counts(inSync.unreplicated());
    }

    @Override
    public String failoverState() {
        return failover.state().text;
    }
}
