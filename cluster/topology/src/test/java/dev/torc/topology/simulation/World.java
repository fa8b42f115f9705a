package dev.torc.topology.simulation;

import dev.torc.topology.Coordination;
import dev.torc.topology.Coordination.Change;
import dev.torc.topology.Coordination.Versioned;
import dev.torc.topology.EventQueue;
import dev.torc.topology.Lineage;
import dev.torc.topology.ModelCoordination;
import dev.torc.topology.Node;
import dev.torc.topology.PatchingCoordination;
import dev.torc.topology.Paths;
import dev.torc.topology.Place;
import dev.torc.topology.Places;
import dev.torc.topology.Request;
import dev.torc.topology.Shard;
import dev.torc.topology.SharedSettings;
import dev.torc.topology.Size;
import dev.torc.topology.Timing;
import dev.torc.topology.Topology;
import dev.torc.topology.TopologyFormat;
import dev.torc.topology.Traffic;
import dev.torc.topology.manager.Plan;
import dev.torc.topology.operator.Draining;
import dev.torc.topology.operator.Resizing;
import dev.torc.topology.operator.Resizing.Growth;
import dev.torc.topology.simulation.Entry.Add;
import dev.torc.topology.simulation.Entry.Clear;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A simulated cluster with its clients. Faults are methods. */
final class World {
    static final long SECOND = 1_000_000_000;
    private static final long WRITE_NANOS = 60_000_000;

    final Random random;
    final EventQueue events = new EventQueue();
    /** The longest timing that the cluster has had. */
    Timing timing;

    final int acks;
    final Plan plan;
    final ModelCoordination coordination;
    final Network network;

    /** Messages between managers, nodes and coordination service. Replication and moves of slots are not counted. */
    final Traffic traffic = new Traffic();

    final Invariants invariants;
    final SharedReads reads = new SharedReads();

    private final Map<String, SimulatedNode> nodes = new TreeMap<>();
    private final Map<String, Journal> disks = new TreeMap<>();
    private final Map<String, SimulatedManager> managers = new TreeMap<>();
    private final List<String> trace;
    private int writes;

    /** Changes of operators that have no answer yet. */
    private int openChanges;

    /** How long a source takes to copy one slot, without the time of messages. */
    long slotCopyNanos;

    /** The hostname of the nodes that start from now on. A long one makes a small cluster's topology large. */
    String hostname = "";

    /** Chooses the nodes that start as an older version, which neither reads nor writes patches. */
    Predicate<String> isOldVersion = id -> false;

    /** Whether all writes but fills wait for the in-sync replicas, as they do by default. */
    boolean confirmsWrites = true;

    /** Whether a node has come back without its data. */
    boolean hasLostDisk;

    /** Whether managers ask primaries to give their lease back, as older versions do, and never to appoint. */
    boolean asksToRelease;

    /** Chooses the nodes whose setting {@code local-reads} is on. */
    Predicate<String> hasLocalReads = id -> false;

    /** Chooses the processes that start from now on with a version before read leases. */
    Predicate<String> predatesReadLeases = id -> false;

    ReadLeaseModel.@Nullable Rule removedRule;

    /** The places of the nodes that start from now on, by id. */
    final Map<String, Place> places = new HashMap<>();

    /** The topology that each node's last process left in its directory, by id. */
    final Map<String, Topology> storedTopologies = new HashMap<>();

    /** The number of replicas that an operator has asked for last. */
    private int replicas;

    /** When the last node will have loaded its files. */
    private long loadedNanos;

    /** @param trace gets a line for each decision and fault, or null */
    World(long seed, int shards, int replicas, int acks, @Nullable List<String> trace) {
        this(seed, shards, replicas, acks, Timing.DEFAULT, trace);
    }

    World(long seed, int shards, int replicas, int acks, Timing timing, @Nullable List<String> trace) {
        this(seed, shards, replicas, acks, timing, trace, number -> "n" + number);
    }

    /** @param names names of the nodes */
    World(
            long seed,
            int shards,
            int replicas,
            int acks,
            Timing timing,
            @Nullable List<String> trace,
            IntFunction<String> names) {
        this(seed, new Plan(shards, replicas, Plan.NobodyLeft.REVIEW, true), acks, timing, trace, names);
    }

    World(long seed, Plan plan, int acks, Timing timing, @Nullable List<String> trace, IntFunction<String> names) {
        this(seed, plan, acks, timing, trace, names, number -> Place.NONE);
    }

    /** @param placed places of the first nodes, which are numbered from 1 */
    World(
            long seed,
            Plan plan,
            int acks,
            Timing timing,
            @Nullable List<String> trace,
            IntFunction<String> names,
            IntFunction<Place> placed) {
        this.replicas = plan.replicas();
        this.timing = timing;
        this.random = new Random(seed);
        this.acks = acks;
        this.plan = plan;
        this.trace = trace == null ? new ArrayList<>() : trace;
        this.isTraced = trace != null;
        this.coordination = new ModelCoordination(events, random, traffic);
        this.network = new Network(events, random);
        this.invariants = new Invariants(this);
        for (int i = 1; i <= plan.shards() * (1 + plan.replicas()); i++) {
            places.put(names.apply(i), placed.apply(i));
            start(names.apply(i), new Journal());
        }
        for (int i = 1; i <= 2; i++) {
            startManager("m" + i);
        }
        write();
    }

    /** The format levels of the nodes that run an older version, by id. */
    final Map<String, Integer> formatLevels = new HashMap<>();

    /** A process that ends when a moment comes next, and starts again later. */
    private record Crash(CrashPoint point, CrashPoint.Victim victim, long forNanos) {}

    private @Nullable Crash crash;

    private final boolean isTraced;

    void trace(String who, String what) {
        if (isTraced) {
            trace.add("%9.3f  %-5s %s".formatted(events.now() / 1e9, who, what));
        }
    }

    /** Turns {@code local-reads} on or off. Each node hears of it at its own time. */
    void changeLocalReads(boolean isOn) {
        trace("world", "local reads: " + isOn);
        Set<String> late = new HashSet<>(nodes.keySet());
        Predicate<String> before = hasLocalReads;
        hasLocalReads = id -> late.contains(id) ? before.test(id) : isOn;
        nodes.keySet().forEach(id -> events.after(random.nextLong(2 * SECOND), () -> late.remove(id)));
    }

    /** Reads a key at all nodes that use read leases. */
    void readEverywhere(int key) {
        for (SimulatedNode node : nodes.values()) {
            if (node.replication.expectsReadLeases()) {
                node.read(key);
            }
        }
    }

    /** Sends writes of clients to every node that accepts them. */
    private void write() {
        for (SimulatedNode node : nodes.values()) {
            if (node.replication.leads() && !node.isStopped()) {
                write(node, node.keys());
            }
        }
        events.after(random.nextLong(2 * WRITE_NANOS), this::write);
    }

    /**
     * Reads a key from a node and then changes it. If the key's slot is frozen, this client waits and the next one
     * tries.
     */
    private void write(SimulatedNode node, int keys) {
        int key = random.nextInt(Entry.KEYS);
        if ((keys >> key & 1) == 0 || node.transfers.isHeld(key)) {
            return;
        }
        invariants.read(node, key);
        boolean all = random.nextInt(60) == 0;
        for (int other = 0; other < Entry.KEYS && all; other++) {
            all = (keys >> other & 1) == 0 || !node.transfers.isHeld(other);
        }
        boolean one = random.nextInt(15) == 0;
        writes++;
        node.replication.write(
                all ? new Clear(keys, writes) : one ? new Clear(1 << key, writes) : new Add(key, writes),
                !all && !one && writes % 3 == 0);
        readEverywhere(key);
    }

    @Nullable SimulatedNode node(String id) {
        return nodes.get(id);
    }

    /** Returns a node's journal, whether the node runs or not, or null if it is gone for good. */
    @Nullable Journal journal(String id) {
        return nodes.get(id) instanceof SimulatedNode node ? node.replication.journal() : disks.get(id);
    }

    boolean runs(String process) {
        return nodes.get(Node.idOf(process)) instanceof SimulatedNode node
                && node.local.process().equals(process);
    }

    SimulatedNode running(String id) {
        SimulatedNode node = nodes.get(id);
        if (node == null) {
            throw new AssertionError(id + " does not run");
        }
        return node;
    }

    List<String> nodeIds() {
        List<String> ids = new ArrayList<>(disks.keySet());
        ids.addAll(nodes.keySet());
        ids.sort(null);
        return ids;
    }

    Collection<SimulatedManager> managers() {
        return managers.values();
    }

    SimulatedNode primary(String shard) {
        Shard found = invariants.topology().shard(shard);
        if (found == null) {
            throw new AssertionError("no " + shard);
        }
        return running(found.primary());
    }

    void start(String id, Journal journal) {
        start(id, journal, 0);
    }

    private void start(String id, Journal journal, long loadNanos) {
        loadedNanos = Math.max(loadedNanos, events.now() + loadNanos);
        trace(
                "world",
                id + " starts with " + journal.length() + " writes, and loads for " + loadNanos / 1_000_000 + " ms");
        disks.remove(id);
        nodes.put(id, new SimulatedNode(this, id, "host-" + id, journal, loadNanos));
    }

    /** Starts a dead node at another address. */
    void move(String id) {
        Journal journal = disks.remove(id);
        trace("world", id + " moves");
        nodes.put(id, new SimulatedNode(this, id, "new-host-" + id, journal, 0));
    }

    /** Copies a node's directory and starts another process on it. Other processes cannot reach the copy. */
    SimulatedNode startCopy(String id) {
        trace("world", id + " is copied");
        return new SimulatedNode(
                this, id, "copy-of-" + id, running(id).replication.journal().survivor(Long.MAX_VALUE, 0), 0);
    }

    void crashAt(CrashPoint point, CrashPoint.Victim victim, long forNanos) {
        trace("world", victim + " is to end at " + point);
        crash = new Crash(point, victim, forNanos);
    }

    /** Returns whether the last {@link #crashAt} has happened. */
    boolean hasCrashed() {
        return crash == null;
    }

    /** Called when an operation has reached a moment. Ends a process if {@link #crashAt} asked for it. */
    void reached(CrashPoint point, String from, String to) {
        Crash due = crash;
        if (due == null || due.point != point) {
            return;
        }
        crash = null;
        events.after(0, () -> {
            trace("world", "this is " + point + ", from " + from + " to " + to);
            if (due.victim == CrashPoint.Victim.MANAGER) {
                killActiveManager(due.forNanos);
            } else {
                String victim = due.victim == CrashPoint.Victim.FROM ? from : to;
                kill(victim);
                events.after(due.forNanos, () -> restart(victim));
            }
        });
    }

    void killActiveManager(long forNanos) {
        for (SimulatedManager manager : List.copyOf(managers.values())) {
            if (manager.isRunning() && manager.manager.isActive()) {
                trace("world", "kill " + manager.name);
                manager.kill();
                events.after(forNanos, () -> {
                    if (managers.get(manager.name) == manager) {
                        startManager(manager.name);
                    }
                });
            }
        }
    }

    /**
     * Restarts all managers with other data.
     *
     * @param isRecognized whether they can tell that their directories are copies, unlike after restoring a disk image
     */
    void restoreManagers(Map<String, Versioned> data, boolean isRecognized) {
        trace("world", "the managers restart " + (data.isEmpty() ? "empty" : "from a copy"));
        managers.values().forEach(SimulatedManager::kill);
        coordination.replaceData(data);
        invariants.managersRestored();
        coordination.restoreMajority();
        for (String id : List.copyOf(managers.keySet())) {
            startManager(id);
            if (isRecognized) {
                managers.get(id).manager.startsFromCopy();
            }
        }
    }

    Lineage lineage() {
        Versioned found = coordination.newest(Paths.LINEAGE);
        return found == null ? Lineage.NONE : Lineage.decode(found.value());
    }

    void startManager(String id) {
        managers.put(id, new SimulatedManager(this, id));
    }

    /**
     * Ends a process like SIGKILL. Its disk lacks the last moment's writes, unless they were synced before they were
     * acknowledged.
     */
    void kill(String id) {
        SimulatedNode node = nodes.remove(id);
        if (node != null) {
            trace("world", "kill " + id);
            node.kill();
            if (node.view().isFormed()) {
                storedTopologies.put(id, node.view());
            }
            for (SimulatedNode other : nodes.values()) {
                network.send(id, other.id, () -> other.service.execute(() -> other.replication.connectionClosed(id)));
            }
            long unsynced = acks > 0 ? -1 : random.nextLong(confirmsWrites ? SECOND / 50 : SECOND);
            disks.put(id, node.replication.journal().survivor(node.nanos(), unsynced));
        }
    }

    void restart(String id) {
        restart(id, 0);
    }

    void restart(String id, long loadNanos) {
        Journal disk = disks.get(id);
        if (disk != null) {
            start(id, disk, loadNanos);
        }
    }

    /** Deletes a dead node's data. Returns false if that was the last copy of data that need not survive this. */
    boolean loseDisk(String id) {
        Shard shard = invariants.topology().shardOf(id);
        if (shard == null || !disks.containsKey(id)) {
            return false;
        }
        for (String member : shard.members()) {
            SimulatedNode other = nodes.get(member);
            if (invariants.topology().moves().stream()
                    .anyMatch(move -> move.to().equals(shard.id()))) {
                return false; // this may be the only node that has the slots' data
            }
            Journal copy = other == null ? disks.get(member) : other.replication.journal();
            if (!member.equals(id) && copy != null && invariants.isComplete(shard.id(), copy)) {
                trace("world", id + " loses its disk");
                disks.put(id, new Journal());
                hasLostDisk = true;
                return true;
            }
        }
        return false;
    }

    void request(String shard, Request request) {
        trace("world", request.toString());
        invariants.requested(shard, request);
        coordination
                .connect(Runnable::run)
                .commit(List.of(new Change.Create(Paths.request(shard), request.encode())), outcome -> {});
    }

    void withdrawRequest(String shard) {
        coordination.connect(Runnable::run).commit(List.of(new Change.Delete(Paths.request(shard), 0)), outcome -> {});
    }

    /**
     * Changes the topology like an operator. Nothing happens if the change is impossible or somebody else was faster.
     */
    void operate(String what, Function<Topology, Topology> step) {
        resize(what, topology -> new Growth(step.apply(topology), List.of()));
    }

    void resize(String what, Function<Topology, Growth> step) {
        Versioned found = coordination.newest(Paths.TOPOLOGY);
        if (found == null) {
            return;
        }
        try {
            Growth growth = step.apply(TopologyFormat.decode(found.value()));
            List<Change> changes = new ArrayList<>();
            growth.shards().forEach(shard -> changes.add(shard.grant()));
            Topology next = growth.topology().after(TopologyFormat.decode(found.value()));
            changes.add(new Change.Put(Paths.TOPOLOGY, TopologyFormat.encode(next), found.version()));
            Coordination operator = new PatchingCoordination(coordination.connect(Runnable::run));
            openChanges++;
            operator.read(
                    Paths.TOPOLOGY,
                    (read, same) -> operator.commit(changes, outcome -> {
                        openChanges--;
                        trace("world", "operator: " + what + ": " + outcome);
                    }));
        } catch (IllegalArgumentException e) {
            trace("world", "operator: " + what + " is refused: " + e.getMessage());
        }
    }

    void addShard() {
        addShards(1);
    }

    /** Adds shards if there are enough running spares. */
    void addShards(int count) {
        resize("add shards: " + count, topology -> {
            List<Node> spares = topology.nodes().stream()
                    .filter(node -> topology.shardOf(node.id()) == null
                            && !topology.drained().contains(node.id())
                            && nodes.containsKey(node.id()))
                    .toList();
            long epoch = spares.stream()
                    .mapToLong(node -> running(node.id()).replication.epoch())
                    .max()
                    .orElse(0);
            return Resizing.add(topology, count, plan.replicas(), spares, currentPlaces(), epoch, timing, 0);
        });
    }

    Places currentPlaces() {
        return node -> places.getOrDefault(node.id(), Place.NONE);
    }

    /** Stores a size like {@code torc cluster resize}, and returns when it is stored. */
    void wantSize(Size size) {
        trace("world", "operator: " + size);
        replicas = size.replicas();
        boolean[] isStored = {false};
        insist(
                "store " + size,
                () -> {
                    Versioned last = coordination.newest(Paths.SIZE);
                    Versioned found = Objects.requireNonNull(coordination.newest(Paths.TOPOLOGY));
                    Topology topology = TopologyFormat.decode(found.value());
                    coordination
                            .connect(Runnable::run)
                            .commit(
                                    List.of(
                                            last == null
                                                    ? new Change.Create(Paths.SIZE, size.encode())
                                                    : new Change.Put(Paths.SIZE, size.encode(), last.version()),
                                            new Change.Put(
                                                    Paths.TOPOLOGY,
                                                    TopologyFormat.encode(topology.after(topology)),
                                                    found.version())),
                                    outcome -> isStored[0] |= outcome == Coordination.Outcome.DONE);
                },
                () -> isStored[0]);
    }

    /** Ends a node for good, and returns its disk. */
    Journal remove(String id) {
        kill(id);
        return Objects.requireNonNull(disks.remove(id));
    }

    /** Changes the timing like {@code torc cluster node-timeout}. */
    void changeNodeTimeout(long millis) {
        trace("world", "the node timeout becomes " + millis + " ms");
        if (millis > timing.nodeTimeoutMillis()) {
            timing = Timing.of(millis);
        }
        var operator = coordination.connect(Runnable::run);
        operator.read(Paths.SETTINGS, (outcome, found) -> {
            if (found != null) {
                byte[] next = new SharedSettings(millis).encode();
                operator.commit(List.of(new Change.Put(Paths.SETTINGS, next, found.version())), done -> {});
            }
        });
    }

    /** Ends all faults and starts all processes. */
    void heal() {
        trace("world", "everything is healed");
        crash = null;
        network.heal();
        coordination.slowDown(0);
        coordination.restoreMajority();
        List.copyOf(disks.keySet()).forEach(this::restart);
        for (SimulatedNode node : nodes.values()) {
            node.coordination.heal();
            node.resume();
        }
        for (SimulatedManager manager : List.copyOf(managers.values())) {
            if (!manager.isRunning()) {
                startManager(manager.name);
            } else {
                manager.coordination.heal();
                manager.resume();
            }
        }
    }

    void run(long nanos) {
        long end = events.now() + nanos;
        events.runUntil(() -> events.now() >= end, nanos);
    }

    void await(String what, long withinNanos, BooleanSupplier condition) {
        if (!events.runUntil(condition, withinNanos)) {
            throw new AssertionError("not within " + withinNanos / SECOND + " s: " + what);
        }
    }

    /** Returns whether every shard has a primary that may acknowledge writes, and all replicas are in sync. */
    boolean isWhole() {
        for (Shard shard : invariants.topology().shards()) {
            SimulatedNode primary = nodes.get(shard.primary());
            if (primary == null
                    || !primary.replication.isOpen()
                    || shard.replicas().size() < replicas) {
                return false;
            }
            List<String> inSync = invariants.lease(shard.id()).inSync();
            for (String replica : shard.replicas()) {
                SimulatedNode node = nodes.get(replica);
                if (node == null || !inSync.contains(node.local.process())) {
                    return false;
                }
            }
        }
        return invariants.topology().isFormed();
    }

    /**
     * Evens out replicas like an operator. A drained node may stay although another one has replaced it already, so
     * that its shard has too many replicas and another one may have too few.
     */
    void shareReplicas() {
        List<String> surplus = new ArrayList<>();
        for (Shard shard : invariants.topology().shards()) {
            List<String> replicas = shard.replicas();
            surplus.addAll(replicas.subList(Math.min(plan.replicas(), replicas.size()), replicas.size()));
        }
        if (!surplus.isEmpty()) {
            insist(
                    "drain " + surplus,
                    topology -> topology.withDrained(surplus),
                    () -> surplus.stream()
                            .allMatch(node -> invariants.topology().shardOf(node) == null));
            useAllNodes();
        }
    }

    void useAllNodes() {
        await("earlier changes have their answers", 30 * SECOND, () -> openChanges == 0);
        insist(
                "use all nodes",
                topology -> {
                    Topology next = topology;
                    for (String node : topology.drained()) {
                        next = Draining.use(next, node);
                    }
                    return next;
                },
                () -> invariants.topology().drained().isEmpty());
    }

    /** Repeats a change until it is done, because somebody else may change the topology at the same time. */
    void insist(String what, Function<Topology, Topology> step, BooleanSupplier isDone) {
        insist(what, () -> operate(what, step), isDone);
    }

    void insist(String what, Runnable attempt, BooleanSupplier isDone) {
        long end = events.now() + 90 * timing.nodeTimeoutNanos();
        while (!isDone.getAsBoolean()) {
            if (events.now() > end) {
                throw new AssertionError("not in time: " + what);
            }
            attempt.run();
            events.runUntil(isDone, 10 * SECOND);
        }
    }

    /** Decides like an operator who has started all nodes: each shard that waits continues with its longest journal. */
    void continueWaitingShards() {
        for (Shard shard : invariants.topology().shards()) {
            boolean allAnswer = shard.members().stream()
                    .allMatch(id -> nodes.get(id) instanceof SimulatedNode node
                            && !node.replication.health().isLoading());
            if (shard.state() == Shard.State.REVIEW && allAnswer) {
                request(shard.id(), new Request(Request.Kind.CONTINUE, ""));
            }
        }
    }

    /** Waits until a write that is no fill is acknowledged, or any write if none waits for replicas. */
    void awaitConfirmedWrite(long withinNanos) {
        IntSupplier count = confirmsWrites ? invariants::confirmedWrites : invariants::acknowledgedWrites;
        int before = count.getAsInt();
        await("a confirmed write", withinNanos, () -> count.getAsInt() > before);
    }

    /** Returns the time until every node has loaded its data. */
    long loadingNanos() {
        return Math.max(0, loadedNanos - events.now());
    }

    void awaitWhole() {
        await(
                "every shard is served and has its replicas",
                loadingNanos() + 30 * timing.nodeTimeoutNanos(),
                this::isWhole);
        await("every slot is where it should be", 60 * timing.nodeTimeoutNanos(), () -> {
            Topology topology = invariants.topology();
            return topology.isBalanced()
                    && topology.moves().isEmpty()
                    && topology.shards().stream().allMatch(shard -> shard.weight() > 0)
                    && isWhole();
        });
        await("every slot is where it should be", 120 * SECOND, () -> {
            Topology topology = invariants.topology();
            return topology.isBalanced()
                    && topology.moves().isEmpty()
                    && topology.shards().stream().allMatch(shard -> shard.weight() > 0)
                    && isWhole();
        });
    }
}
