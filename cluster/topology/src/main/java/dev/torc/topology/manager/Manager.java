package dev.torc.topology.manager;

import dev.torc.topology.Clocks;
import dev.torc.topology.Coordination;
import dev.torc.topology.Coordination.Change;
import dev.torc.topology.Coordination.Outcome;
import dev.torc.topology.Lease;
import dev.torc.topology.Paths;
import dev.torc.topology.Peers;
import dev.torc.topology.Shard;
import dev.torc.topology.SharedSettings;
import dev.torc.topology.Timing;
import dev.torc.topology.Topology;
import dev.torc.topology.TopologyFormat;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One of a cluster's managers. The {@link Election} keeps one active; that one watches all shards and nodes, and
 * commits what it decides. Each of the others runs a {@link ReachabilityCheck}, and takes over if it reaches the nodes
 * better.
 *
 * <p>Each turn collects its decisions in a {@link Draft}. Leases and topology change in one commit, each with the
 * version that the decision was made on, so a decision on old knowledge changes nothing. After a conflict the next
 * drafts are small, lest one shard hold up the others.
 */
public final class Manager {
    private static final int MAX_CHANGES = 100;

    private final Coordination coordination;
    private final Clocks clocks;
    private final Plan plan;
    private final Consumer<String> log;
    private final String id;
    private final Peers peers;
    private final Mirror<SharedSettings> settings;
    private final Map<String, ShardGuard> guards = new HashMap<>();
    private final StateRebuild rebuild;
    private Timing timing;
    private Election election;
    private Probes probes;
    private FormatCensus census;
    private ReplicaPlacement replicaPlacement;
    private MachineRepair repair;

    /** A standby watches the leases too, so that it knows their age when it has to take over. */
    private MirrorFolder<Lease> leases;

    /** What the active manager knows of the tree; null while another manager is active. */
    private @Nullable View view;

    /** Null while there is a view. */
    private @Nullable ReachabilityCheck reachability;

    /** When the coordination service first answered this process, or 0. */
    private long connectedNanos;

    private boolean reachesMore;
    private long activeNanos;
    private boolean busy;
    private int maxChanges = MAX_CHANGES;
    private int turn;

    /**
     * Creates a manager. All methods, and all answers of coordination and peers, must run on one thread.
     *
     * @param id name of this manager
     * @param timing timing for a new cluster; an existing cluster has its own
     * @param log gets a sentence for each decision
     */
    public Manager(
            String id,
            Coordination coordination,
            Peers peers,
            Clocks clocks,
            Timing timing,
            Plan plan,
            Consumer<String> log) {
        this.coordination = coordination;
        this.clocks = clocks;
        this.timing = timing;
        this.plan = plan;
        this.log = log;
        this.id = id;
        this.peers = peers;
        this.rebuild = new StateRebuild(clocks);
        this.settings = new Mirror<>(
                coordination, clocks, Paths.SETTINGS, SharedSettings::decode, timing.replacementNanos(), log);
        this.election = new Election(coordination, clocks, timing, id, this::confirmsState);
        this.census = new FormatCensus(peers);
        this.probes = new Probes(peers, clocks, timing);
        this.replicaPlacement = new ReplicaPlacement(probes, clocks, timing);
        this.repair = new MachineRepair(timing);
        this.leases = watchLeases();
    }

    /** A lease that has missed a renewal is read again soon, in case a notice was lost. */
    private MirrorFolder<Lease> watchLeases() {
        return new MirrorFolder<>(
                coordination, clocks, Paths.LEASES, Lease::decode, timing.renewalNanos() * 3 / 2, log);
    }

    /** Adopts another node timeout. Everything that measured time by the old one begins anew. */
    private void use(Timing next) {
        log.accept("the cluster's node timeout is " + next.nodeTimeoutMillis() + " ms");
        if (view != null) {
            view.close();
            view = null;
        }
        closeReachabilityCheck();
        guards.clear();
        timing = next;
        leases.close();
        leases = watchLeases();
        election.close();
        election = new Election(coordination, clocks, timing, id, this::confirmsState);
        probes = new Probes(peers, clocks, timing);
        replicaPlacement = new ReplicaPlacement(probes, clocks, timing);
    }

    /** Must be called every {@link Timing#TICK_NANOS}. */
    public void tick() {
        long now = clocks.nanos();
        settings.tick(now);
        SharedSettings shared = settings.value();
        if (shared != null && !shared.timing().equals(timing)) {
            use(shared.timing());
        }
        if (!settings.isLoaded()) {
            return;
        }
        connectedNanos = connectedNanos == 0 ? now : connectedNanos;
        leases.tick(now);
        election.tick(now, reachesMore);
        if (election.hasSeenAnotherWork()) {
            rebuild.mayBeRestored(false);
        }
        if (!election.isActive()) {
            rest(now);
            return;
        }
        activeNanos = now;
        if (view == null) {
            log.accept("this manager is active" + (reachesMore ? ": it reaches nodes that the last one does not" : ""));
            closeReachabilityCheck();
            census = new FormatCensus(peers);
            repair = new MachineRepair(timing);
            view = new View(coordination, clocks, timing, leases, log);
        }
        view.tick(now);
        if (!busy && view.isLoaded()) {
            work(view, now);
        }
    }

    /**
     * Declares that this manager's directory is a copy, which may be outdated. Unless another manager is at work, every
     * shard then waits for all of its nodes. Must be called before the first {@link #tick}.
     */
    public void startsFromCopy() {
        rebuild.mayBeRestored(true);
    }

    /** Returns whether {@link #startsFromCopy} would have to be called again after a restart. */
    public boolean isUnconfirmedCopy() {
        return rebuild.mayBeRestored();
    }

    /** Not every restore is recognized, so a new process first gives the nodes time to offer a newer topology. */
    private boolean confirmsState() {
        return !rebuild.mayBeRestored() && clocks.nanos() - connectedNanos >= 2 * timing.renewalNanos();
    }

    public boolean isActive() {
        return election.isActive();
    }

    /**
     * Forgets what this manager knew when it has not been active for long. After a short gap it still counts when
     * leases were seen.
     */
    private void rest(long now) {
        if (view != null && now - activeNanos > timing.takeoverNanos()) {
            log.accept("this manager is not active any more");
            view.close();
            view = null;
            guards.clear();
        }
        if (view == null) {
            if (reachability == null) {
                reachability = new ReachabilityCheck(coordination, peers, clocks, timing, leases, log);
            }
            reachesMore = reachability.tick(now);
        }
    }

    private void closeReachabilityCheck() {
        if (reachability != null) {
            reachability.close();
            reachability = null;
        }
        reachesMore = false;
    }

    private void work(View view, long now) {
        Topology topology = view.topology.value();
        if (topology == null) {
            createTree();
            return;
        }
        probes.tick(topology.nodes(), topology.epoch(), now);

        Draft draft = rebuild.draft(view, topology, maxChanges, election.steadySinceNanos());
        Roster roster = new Roster(view, probes, timing, plan, now);
        if (!rebuild.tick(roster, draft)) {
            decide(view, roster, draft, now);
        }
        census.tick(probes, timing, view.formats, topology, draft, now);
        if (!draft.isEmpty()) {
            commit(view, draft);
        }
    }

    private void decide(View view, Roster roster, Draft draft, long now) {
        Topology topology = draft.topology();
        List<Shard> shards = topology.shards();
        guards.keySet().removeIf(shard -> topology.shard(shard) == null);
        turn++;
        for (int i = 0; i < shards.size(); i++) {
            String shard = shards.get((i + turn) % shards.size()).id();
            Mirror<Lease> lease = view.leases.get(shard);
            if (lease != null) {
                // A removed shard's name may have been taken by a new one since the last turn.
                guards.compute(
                                shard,
                                (id, guard) -> guard != null && guard.watches(lease)
                                        ? guard
                                        : new ShardGuard(
                                                id, lease, probes, new BusyCheck(coordination, id), clocks, plan, log))
                        .tick(election.steadySinceNanos(), view.requests.get(shard), draft);
            }
        }
        new WaitingShards(roster, draft).tick();
        repair.tick(roster, draft, now);
        replicaPlacement.tick(view, roster, repair.busyShards(), draft);
        Sizing.tick(view.size, roster, timing, draft);
        Balancer.tick(view.leases, draft);
        SilentNodes.tick(probes, timing, view.failed, draft);
    }

    private void commit(View view, Draft draft) {
        List<Change> changes = new ArrayList<>(draft.changes());
        if (draft.changesTopology()) {
            if (view.size.version() >= 0) { // nobody may give a shard a node that a newer size excludes
                changes.addFirst(new Change.Check(Paths.SIZE, view.size.version()));
            }
            if (!draft.lineage().equals(view.lineage())) {
                changes.add(Change.write(Paths.LINEAGE, draft.lineage().encode(), view.lineage.version()));
            }
            byte[] next = TopologyFormat.encode(draft.topology());
            changes.add(new Change.Put(Paths.TOPOLOGY, next, view.topology.version()));
        }
        busy = true;
        view.coordination.commit(changes, outcome -> {
            busy = false;
            if (outcome == Outcome.DONE && draft.changesTopology()) {
                rebuild.topologyCommitted();
            }
            maxChanges = outcome == Outcome.CONFLICT ? 1 : MAX_CHANGES;
            log.accept(String.join("; ", draft.reasons()) + ": " + outcome);
            view.refresh();
        });
    }

    private void createTree() {
        busy = true;
        List<String> paths = new ArrayList<>(Paths.FOLDERS);
        paths.add(Paths.SETTINGS);
        paths.add(Paths.TOPOLOGY);
        for (String path : paths) {
            byte[] value = switch (path) {
                case Paths.SETTINGS -> new SharedSettings(timing.nodeTimeoutMillis()).encode();
                case Paths.TOPOLOGY -> TopologyFormat.encode(Topology.EMPTY);
                default -> new byte[0];
            };
            // One commit for each path, as the last manager may have created some of them.
            coordination.commit(List.of(new Change.Create(path, value)), outcome -> {
                if (path.equals(Paths.TOPOLOGY)) {
                    busy = false;
                }
            });
        }
    }
}
