package dev.torc.member;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.Wait;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.call.environment.CurrentView;
import dev.torc.commands.call.environment.Definitions;
import dev.torc.commands.call.environment.Persistence;
import dev.torc.commands.call.environment.SlotLinks;
import dev.torc.commands.feature.formats.OlderServers;
import dev.torc.commands.feature.users.Users;
import dev.torc.coordination.ClusterSecret;
import dev.torc.coordination.CoordinationSettings;
import dev.torc.coordination.FailPoints;
import dev.torc.coordination.ZooKeeperCoordination;
import dev.torc.links.SocketConnector;
import dev.torc.member.definitions.ClusterDefinitions;
import dev.torc.replication.ClusterRole;
import dev.torc.replication.ReplicationNode;
import dev.torc.server.NodeFolder;
import dev.torc.server.ServerCluster;
import dev.torc.server.TaskThread;
import dev.torc.server.TorcServer;
import dev.torc.settings.ClusterSettings;
import dev.torc.settings.NumberSetting;
import dev.torc.settings.Setting;
import dev.torc.slots.MovingSlots;
import dev.torc.storage.FileNames;
import dev.torc.store.hashing.PlacementRules;
import dev.torc.text.Plural;
import dev.torc.topology.Coordination;
import dev.torc.topology.Coordination.Change;
import dev.torc.topology.Coordination.Outcome;
import dev.torc.topology.Coordination.Versioned;
import dev.torc.topology.Health;
import dev.torc.topology.Lineage.Relation;
import dev.torc.topology.MalformedException;
import dev.torc.topology.Node;
import dev.torc.topology.PatchingCoordination;
import dev.torc.topology.Paths;
import dev.torc.topology.Place;
import dev.torc.topology.Question;
import dev.torc.topology.Request;
import dev.torc.topology.Shard;
import dev.torc.topology.Timing;
import dev.torc.topology.Topology;
import dev.torc.topology.node.LocalNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * A server as a node of its cluster. One thread handles the coordination service's answers, managers' questions and
 * time-outs. Event loops only read the newest {@link ClusterView}.
 */
public final class ClusterMember implements ServerCluster {
    /**
     * How long a node keeps a slot's keys after the slot has moved to another shard. Replicas hear of the move a little
     * later, and may still serve reads.
     */
    private static final long KEPT_SLOTS_MS = 5_000;

    private static final long COMMIT_PATIENCE_S = 15;
    private static final long RETRY_NANOS = 1_000_000_000;
    private static final long HANDOVER_CHECK_NANOS = 10_000_000;

    private final TorcServer torc;
    private final ServerState server;
    private final ClusterRole replication;
    private final TaskThread decisions;
    private final Logger log;
    private final KnownFormats formats;
    private final MovingSlots slots;
    private final NodePlace place;
    private final ScriptMirror scripts;
    private final RuleChanges rules;
    private final ClusterDefinitions definitions;
    private volatile @Nullable ZooKeeperCoordination coordination;

    private volatile @Nullable LocalNode node;
    private @Nullable ShardReplication shard;

    private volatile @Nullable NodeFolder folder;

    private volatile @Nullable StoredTopology stored;

    private volatile @Nullable Thread checks;

    private volatile boolean slotsMove;
    private volatile boolean hasLoadedKeys;

    /** The cluster's node timeout that was last compared with this server's setting. */
    private long comparedMillis;

    /** Whether this process must not take part, because another one runs as this node. */
    private volatile boolean isExcluded;

    /** Whether this node's data belongs to another cluster than the managers do. */
    private volatile boolean isForeign;

    private boolean hasJoined;

    /** Creates a member that decides the role of the server's replication from now on. */
    public ClusterMember(TorcServer torc, ReplicationNode replication) {
        this.torc = torc;
        this.server = torc.state();
        this.replication = replication.joinCluster();
        this.log = server.log();
        this.decisions = new TaskThread("torc-cluster", log);
        this.formats = new KnownFormats(OlderServers.of(server));
        this.place = new NodePlace(this.replication);
        this.definitions = new ClusterDefinitions(server, place, ClusterDefinitions.Patience.DEFAULT);
        this.scripts = new ScriptMirror(server, new SocketConnector(torc));
        this.rules = new RuleChanges(
                server, place, formats::areCurrent, () -> coordination, new SocketConnector(torc), this::commit);
        this.slots = new MovingSlots(
                torc,
                this.replication,
                new SocketConnector(torc),
                place.view(),
                this::transfersChanged,
                FailPoints::reach,
                KEPT_SLOTS_MS);
        slots.awaitView(); // clients may come while the server still loads its data
    }

    @Override
    public void beforeLoading() throws IOException {
        ClusterSettings settings = server.settings().cluster;
        Path directory = FileNames.path(server.settings().persistence.directory.value());
        String id = NodeId.of(directory, server.random());
        folder = NodeFolder.take(directory);
        stored = new StoredTopology(directory, log);
        AnnouncedAddress.checkManagers(settings.managers.value());
        settings.managers.onChange(this::readdressManagers);
        CoordinationSettings service = ManagerAccess.of(settings, server.settings().tls);
        definitions.start(directory, id);
        slots.awaitView();
        join(id, server.wallMs(), service);
    }

    /** Joins the cluster, or tries again later if a host name is unknown. This happens after a power failure. */
    private void join(String id, long startMs, CoordinationSettings service) throws IOException {
        try {
            join(id, startMs, announced(id, startMs), configuredPlace(), service);
        } catch (AnnouncedAddress.NotYetKnownException e) {
            log.warn("This node cannot join its cluster yet, and will retry: {}", e.getMessage());
            decisions.after(RETRY_NANOS, () -> {
                try {
                    join(id, startMs, service);
                } catch (IOException wrong) {
                    log.error("This node cannot join its cluster: {}", wrong.getMessage());
                }
            });
        }
    }

    private void join(String id, long startMs, Node announced, Place where, CoordinationSettings settings) {
        boolean encrypted = server.settings().tls.replication.isOn();
        ServerClocks clocks = new ServerClocks(server);
        place.self(announced);
        Topology last = Objects.requireNonNull(stored).read();
        slots.place(last.placement());
        place.show(last);
        ZooKeeperCoordination service = new ZooKeeperCoordination(settings, decisions::submit);
        coordination = service;

        ShardReplication control = new ShardReplication(
                replication,
                clocks,
                encrypted,
                this::health,
                server,
                torc.persistence().storedJournal());
        shard = control;
        LocalNode started = new LocalNode(
                announced,
                new PatchingCoordination(FailPoints.around(service)),
                control,
                new ShardSlots(
                        slots, encrypted, () -> Objects.requireNonNull(node).topology()),
                clocks,
                decisions::after,
                Timing.DEFAULT,
                server.settings().replication.minReplicasToAck.intValue(),
                this::adopt,
                log::info);
        started.runsAt(where);
        started.hasLoadedKeys(() -> place.isLoaded() && hasLoadedKeys);
        checks = new NodeCheck(service, place, () -> isForeign, encrypted).start();
        started.resumeFrom(last, relation -> compared(relation, service, id, startMs));
        decisions.submit(() -> enter(started));
        log.info("Node {} of cluster {} at {}", id, settings.cluster(), announced.address());
        if (AnnouncedAddress.isRefusedToOthers(announced.host(), server.settings())) {
            log.warn("There is no password, so other machines cannot reach this node: not clients, managers or replicas"
                    + " (expected: requirepass and masterauth, or protected-mode no)");
        }
    }

    private void enter(LocalNode started) {
        node = started;
        replication.onNews(() -> decisions.submit(started::replicationChanged));
        started.start();
        decisions.every(Timing.TICK_NANOS, this::tick);
    }

    private @Nullable String readdressManagers() {
        try {
            if (coordination instanceof ZooKeeperCoordination service) {
                service.readdress(server.settings().cluster.managers.value());
                return null;
            }
            return "this node is still starting";
        } catch (IllegalArgumentException e) {
            return e.getMessage();
        }
    }

    /** Called when this node's topology has been compared with the managers'. */
    private void compared(Relation relation, Coordination service, String id, long startMs) {
        isForeign = relation == Relation.FOREIGN;
        if (isForeign) {
            excludeForeign();
        } else if (relation == Relation.LOST) {
            log.warn(
                    "The managers do not know this node's topology, because the cluster was recovered, or their state was lost or"
                            + " restored. This node waits until they have compared it with the other nodes'");
        } else if (!hasJoined) {
            hasJoined = true;
            follow(service, Paths.FORMATS, "The nodes' format levels", formats::read);
            follow(service, Paths.FAILED, "The list of nodes that do not answer", place::readFailures);
            definitions.follow(id, service);
            followSettings(id, startMs);
        }
    }

    /** Reads a value now and after each change. After a failure, another notice comes when the connection is back. */
    private void follow(Coordination service, String path, String what, Consumer<@Nullable Versioned> reader) {
        Coordination.ReadReply reply = (outcome, found) -> {
            try {
                if (outcome == Outcome.DONE) {
                    reader.accept(found);
                }
            } catch (MalformedException e) {
                log.warn("{} cannot be read: {}", what, e.getMessage());
            }
        };
        service.watch(path, () -> service.read(path, reply));
    }

    private void excludeForeign() {
        if (!hasJoined) {
            place.show(Topology.EMPTY);
        }
        log.error("This directory has the data of another cluster, so this node keeps its keys and serves nothing."
                + " They may be the last copy. Check cluster-managers and cluster-name. If they are right,"
                + " torc cluster status explains how to choose between the two clusters");
    }

    @Override
    public void start() {
        long keys = server.keyspace().size();
        hasLoadedKeys = keys > 0;
        if (keys > 0 && !Objects.requireNonNull(stored).read().isFormed()) {
            log.warn(
                    "This directory has {} never in a cluster. If this node becomes a primary, it keeps"
                            + " those in its slots; all others are deleted",
                    Plural.of(keys, "key that was", "keys that were"));
        }
        slots.awaitView(); // the last wait may have ended while files were loaded
        decisions.submit(() -> {
            place.noticeLoaded();
            LocalNode here = node;
            if (here != null) {
                if (here.topology().isFormed()) {
                    adopt(here.topology());
                }
                here.noticeLoaded();
            }
        });
    }

    private Health health() {
        Persistence persistence = server.persistence();
        return new Health(
                place.isLoaded() ? 100 : loadedPercent(persistence.loading()),
                persistence.writeRefusal() == null,
                priority());
    }

    /** Managers of 1.2.0 cannot read a priority. */
    private int priority() {
        if (!formats.areCurrent()) {
            return Health.USUAL_PRIORITY;
        }
        return server.settings().cluster.noFailover.isOn()
                ? 0
                : server.settings().replication.priority.intValue();
    }

    private static int loadedPercent(Persistence.@Nullable Loading loading) {
        return loading == null || loading.bytesTotal() == 0
                ? 0
                : (int) Math.min(99, 100 * loading.bytesLoaded() / loading.bytesTotal());
    }

    private Node announced(String id, long startMs) throws IOException {
        ClusterSettings settings = server.settings().cluster;
        return AnnouncedAddress.of(settings, server.settings().tls, torc.port())
                .node(id, startMs, settings.zone.value(), settings.announceHostname.value());
    }

    private Place configuredPlace() throws IOException {
        ClusterSettings settings = server.settings().cluster;
        try {
            return new Place(settings.machine.value(), settings.nodeNumber.intValue());
        } catch (MalformedException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private void followSettings(String id, long startMs) {
        ClusterSettings settings = server.settings().cluster;
        Setting.Listener moved = () -> {
            try {
                Node next = announced(id, startMs);
                place.self(next);
                decisions.submit(() -> Objects.requireNonNull(node).announce(next));
                return null;
            } catch (IOException e) {
                return e.getMessage();
            }
        };
        List.of(settings.announceIp, settings.announceHostname).forEach(setting -> setting.onChange(moved));
        List.of(settings.announcePort, settings.announceTlsPort).forEach(setting -> setting.onChange(moved));
        settings.nodeTimeout.onChange(() -> {
            decisions.submit(() -> comparedMillis = 0);
            return null;
        });
        NumberSetting acks = server.settings().replication.minReplicasToAck;
        Runnable followAcks = () -> Objects.requireNonNull(node).changeAcks(acks.intValue());
        acks.onChange(() -> {
            decisions.submit(followAcks);
            return null;
        });
        followAcks.run(); // a client may have changed it while the node waited for the managers
    }

    /** Warns if this server's own node timeout has no effect, as in a redis.conf from elsewhere. */
    private void compareTimeout(long clusterMillis) {
        NumberSetting own = server.settings().cluster.nodeTimeout;
        if (clusterMillis != comparedMillis && !own.isDefault() && own.longValue() != clusterMillis) {
            log.warn(
                    "cluster-node-timeout {} has no effect: the cluster's is {} ms for all nodes (torc cluster node-timeout changes it)",
                    own.longValue(),
                    clusterMillis);
        }
        comparedMillis = clusterMillis;
    }

    private void adopt(Topology topology) {
        String id = place.self().id();
        store(topology, id);
        slots.place(topology.placement());
        formats.adopt(topology);
        place.adopt(topology);
        if (server.settings().cluster.multiSlotCommands.isOn()) { // the cluster poses as one server
            scripts.adopt(topology.nodes().stream()
                    .filter(other -> !other.id().equals(id))
                    .toList());
        }
        slotsMove = !topology.isBalanced() || topology.ruleChange() != null;
        if (!place.isLoaded()) {
            place.show(topology); // commands with keys still wait
            return;
        }
        Shard mine = topology.shardOf(id);
        if (mine != null && mine.primary().equals(id)) {
            Objects.requireNonNull(shard).expectToLead(mine.epoch());
        }
        show(place.viewOf(topology));
    }

    /** Writes the file a little later if this node's shard changes primaries: clients wait for processor and disk. */
    private void store(Topology next, String id) {
        StoredTopology file = Objects.requireNonNull(stored);
        Shard before = place.topology().shardOf(id);
        Shard after = next.shardOf(id);
        file.note(next);
        if (before != null && after != null && !before.primary().equals(after.primary())) {
            log.warn(
                    "Failover in {}: {} is now the primary, in epoch {}",
                    after.id(),
                    next.primary(after).address(),
                    after.epoch());
            decisions.after(Timing.TICK_NANOS, file::write);
        } else {
            file.write();
        }
    }

    private CompletableFuture<Outcome> commit(Topology before, Topology next) {
        CompletableFuture<Outcome> outcome = new CompletableFuture<>();
        decisions.submit(() -> Objects.requireNonNull(node).commit(before, next, outcome::complete));
        return outcome.completeOnTimeout(Outcome.UNKNOWN, COMMIT_PATIENCE_S, TimeUnit.SECONDS);
    }

    private void transfersChanged() {
        LocalNode here = node;
        if (here != null) {
            decisions.submit(here::transfersChanged);
        }
    }

    private void tick() {
        LocalNode here = Objects.requireNonNull(node);
        Objects.requireNonNull(shard).tick(here.process());
        here.tick();
        if (here.problem() != null && !isExcluded) {
            isExcluded = true;
            log.error(here.problem());
        }
        compareTimeout(here.timing().nodeTimeoutMillis());
    }

    private void show(ClusterView next) {
        boolean wasReady = isReady();
        slots.show(next);
        definitions.wake();
        ClusterView.Shard mine = next.myShard();
        if (wasReady && mine != null && !mine.served()) {
            log.error(
                    "Shard {} NEEDS A DECISION: no running node is known to have its newest data, and none is served. Start the missing"
                            + " nodes, or see torc cluster status for what is lost, and use torc cluster continue {}",
                    mine.id(),
                    mine.id());
        }
    }

    // ---- what commands ask

    @Override
    public boolean isReady() {
        ClusterView.Shard mine = view().myShard();
        return !isExcluded && !isForeign && (mine == null || mine.served());
    }

    @Override
    public Definitions definitions() {
        return definitions;
    }

    @Override
    public CurrentView current() {
        return place.view();
    }

    @Override
    public boolean areSlotsMoving() {
        return slotsMove;
    }

    @Override
    public SlotLinks slotLinks() {
        return slots.leaving();
    }

    /** The thread that decides gives the answer, so managers notice if it hangs. */
    @Override
    public @Nullable String answer(Client client, String question) {
        boolean mayCommand = client.authenticated() || Users.of(server).gate().admitsEverybody();
        return Wait.ask(client, question, late -> decisions.submit(() -> late.answer(answerNow(question, mayCommand))));
    }

    private String answerNow(String question, boolean mayCommand) {
        LocalNode here = node;
        if (here == null || !hasJoined) {
            return "ERR this node is starting";
        }
        try {
            Question asked = Question.decode(question.getBytes(StandardCharsets.US_ASCII));
            if (!(asked instanceof Question.Pulse) && !mayCommand) {
                return "ERR managers have to log in for this (expected: the nodes' cluster-password or requirepass)";
            }
            return new String(here.answer(asked).encode(), StandardCharsets.US_ASCII);
        } catch (MalformedException e) {
            return "ERR " + e.getMessage();
        }
    }

    @Override
    public @Nullable String secret() {
        ClusterSettings settings = server.settings().cluster;
        return ClusterSecret.of(settings.password.value(), settings.name.value());
    }

    @Override
    public @Nullable String extraSecret() {
        ClusterSettings settings = server.settings().cluster;
        return ClusterSecret.of(settings.extraPassword.value(), settings.name.value());
    }

    @Override
    public void place(boolean adds, int db, PlacementRules.Names names, Consumer<String> done) {
        rules.begin(adds, db, names, done);
    }

    @Override
    public void cancelPlacing(Consumer<String> done) {
        rules.cancel(done);
    }

    @Override
    public @Nullable String failOver() {
        ZooKeeperCoordination service = coordination;
        ClusterView.Shard mine = view().myShard();
        if (service == null || mine == null) {
            return "ERR this node is in no shard";
        }
        Request request = new Request(Request.Kind.FAILOVER, view().myself().id());
        Change change = new Change.Create(Paths.request(mine.id()), request.encode());
        service.commit(List.of(change), outcome -> {
            if (outcome != Outcome.DONE) {
                log.warn("CLUSTER FAILOVER was not handed to the managers: {}", outcome);
            }
        });
        return null;
    }

    @Override
    public CompletableFuture<?> handOver() {
        CompletableFuture<Boolean> over = new CompletableFuture<>();
        decisions.submit(() -> {
            if (node instanceof LocalNode here) {
                here.resign();
            }
            completeAfterHandover(over);
        });
        return over;
    }

    private void completeAfterHandover(CompletableFuture<Boolean> over) {
        if (node instanceof LocalNode here && here.isHandingOver()) {
            decisions.after(HANDOVER_CHECK_NANOS, () -> completeAfterHandover(over));
        } else {
            over.complete(true);
        }
    }

    @Override
    public void close() {
        if (checks instanceof Thread running) {
            running.interrupt();
        }
        definitions.close();
        rules.close();
        ZooKeeperCoordination service = coordination;
        if (service != null) {
            service.close();
        }
        decisions.abort();
        scripts.close();
        StoredTopology topology = stored;
        if (topology != null) {
            topology.close();
        }
        slots.close();
        releaseFolder();
    }

    private void releaseFolder() {
        NodeFolder taken = folder;
        try {
            if (taken != null) {
                taken.close();
            }
        } catch (IOException e) {
            log.warn("Cannot unlock this node's directory: {}", e.getMessage());
        }
    }
}
