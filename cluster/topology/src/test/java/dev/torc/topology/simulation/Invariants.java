package dev.torc.topology.simulation;

import dev.torc.topology.Lease;
import dev.torc.topology.Lineage;
import dev.torc.topology.Node;
import dev.torc.topology.Paths;
import dev.torc.topology.Request;
import dev.torc.topology.Shard;
import dev.torc.topology.Topology;
import dev.torc.topology.manager.Plan;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Checks what must hold at every moment. The simulation reports every event that could break it. */
final class Invariants {
    /**
     * Without confirmation, lost writes span at most this time: a second on a clock that is 5 % slow, plus the time of
     * a message.
     */
    private static final long SPAN_NANOS = 1_060_000_000;

    /** A change that was acknowledged to a client. */
    private record Write(int number, boolean clears, boolean isConfirmed, long acknowledgedNanos) {
        boolean isIn(Contents.Value value) {
            return value.cleared() >= number || !clears && value.has(number);
        }
    }

    /** What is really true about a shard, whatever its nodes believe. */
    private static final class History {
        long ledEpoch;
        long acknowledgedEpoch;
        Lease lease = new Lease(0, Lease.State.HELD, "nobody", 0, 0, List.of(), 3_000);
        boolean primaryWasInSync;

        /** Whether the shard has had no lease yet, or none since a shard of its name was removed. */
        boolean isUnused = true;

        /** Whether an operator has accepted a loss, and no primary has led since. */
        boolean isLossAccepted;

        String lastPrimary = "";
    }

    private final World world;
    private final Map<String, History> shards = new HashMap<>();

    /** For each key, the acknowledged changes that must still be there unless their loss is allowed. */
    private final List<List<Write>> acknowledged = new ArrayList<>();

    private Topology topology = Topology.EMPTY;
    private int acknowledgedWrites;
    private int lostWrites;
    private int lostConfirmedWrites;
    private int confirmedWrites;
    private int promotions;
    private int unansweredWrites;
    private int moves;
    private int leasedReads;

    /** For each key, the number of the newest change that a linearizable read has shown. */
    private final int[] observed = new int[Entry.KEYS];

    /** Whether the managers were restored, so that epochs which no node has used may be issued again. */
    private boolean wasRestored;

    Invariants(World world) {
        this.world = world;
        for (int key = 0; key < Entry.KEYS; key++) {
            acknowledged.add(new ArrayList<>());
        }
        world.coordination.onCommit((path, value) -> {
            if (path.equals(Paths.TOPOLOGY)) {
                changed(world.reads.decode(value.value()));
            } else if (path.startsWith(Paths.LEASES + "/")) {
                changed(path.substring(Paths.LEASES.length() + 1), Lease.decode(value.value()));
            }
        });
    }

    void managersRestored() {
        wasRestored = true;
    }

    void requested(String shard, Request request) {
        history(shard).isLossAccepted |= request.kind() != Request.Kind.FAILOVER;
    }

    Topology topology() {
        return topology;
    }

    int acknowledgedWrites() {
        return acknowledgedWrites;
    }

    int lostWrites() {
        return lostWrites;
    }

    /** Returns the number of acknowledged writes that were no fills. */
    int confirmedWrites() {
        return confirmedWrites;
    }

    int lostConfirmedWrites() {
        return lostConfirmedWrites;
    }

    /** Returns the number of writes whose clients were told that the outcome is unknown. */
    int unansweredWrites() {
        return unansweredWrites;
    }

    void unanswered(int writes) {
        unansweredWrites += writes;
    }

    int promotions() {
        return promotions;
    }

    Lease lease(String shard) {
        return history(shard).lease;
    }

    private History history(String shard) {
        return shards.computeIfAbsent(shard, id -> new History());
    }

    private static void check(boolean holds, Supplier<String> otherwise) {
        if (!holds) {
            throw new AssertionError(otherwise.get());
        }
    }

    /** Reading the topology has already checked that every slot has one owner. */
    private void changed(Topology next) {
        if (wasRestored && !next.isFormed()) {
            return;
        }
        boolean isGap = world.lineage().gaps().contains(new Lineage.Gap(topology.epoch(), next.epoch()));
        check(
                next.epoch() == topology.epoch() + 1 || isGap || wasRestored || next.equals(Topology.EMPTY),
                () -> "topology " + topology.epoch() + " is followed by " + next.epoch());
        Topology last = topology;
        topology = next;
        last.shards().forEach(shard -> history(shard.id()).isUnused |= next.shard(shard.id()) == null);
        for (Shard shard : next.shards()) {
            Shard before = last.shard(shard.id());
            for (String replica : shard.replicas()) {
                if (before != null && !before.members().contains(replica)) {
                    world.reached(CrashPoint.JOIN_COMMITTED, shard.primary(), replica);
                }
            }
        }
        for (int key = 0; key < Entry.KEYS && last.isFormed(); key++) {
            Shard now = next.shard(Entry.slot(key));
            if (!now.id().equals(last.shard(Entry.slot(key)).id())) {
                moves++;
                world.reached(
                        CrashPoint.MOVE_COMMITTED, last.shard(Entry.slot(key)).primary(), now.primary());
                SimulatedNode primary = world.node(now.primary());
                if (primary != null && primary.replication.leadsEpoch() == now.epoch()) {
                    requireAll(primary, key, "gets");
                }
            }
        }
    }

    /** Returns how many times a slot with a key has moved to another shard. */
    int moves() {
        return moves;
    }

    private List<Write> missing(int key, Contents contents) {
        return acknowledged.get(key).stream()
                .filter(write -> !write.isIn(contents.get(key)))
                .toList();
    }

    private void requireAll(SimulatedNode node, int key, String what) {
        List<Write> missing = missing(key, node.replication.journal().contents());
        check(
                missing.isEmpty(),
                () -> node + " " + what + " key " + key + " without " + missing + ", it has "
                        + Arrays.toString(
                                node.replication.journal().contents().get(key).numbers()));
    }

    /** Checks the value that a client reads from a node with a lease. */
    void read(SimulatedNode node, int key) {
        if (node.replication.isOpen()) {
            requireAll(node, key, "serves");
        }
    }

    /** Checks that a value which a client reads lacks no write that was acknowledged at least so long ago. */
    void read(SimulatedNode node, int key, long ageNanos) {
        Contents.Value value = node.replication.journal().contents().get(key);
        boolean hasMoved = !topology.shard(Entry.slot(key)).members().contains(node.id);
        if (ageNanos > 0 && hasMoved && value == Contents.Value.NONE) {
            return; // this model deletes moved keys at once, while servers wait until their replicas know of the move
        }
        long now = world.events.now();
        for (Write write : acknowledged.get(key)) {
            if (now - write.acknowledgedNanos >= ageNanos && !write.isIn(value)) {
                throw new AssertionError(node + " answers for key " + key + " without " + write + ", which is "
                        + (now - write.acknowledgedNanos) / 1_000_000 + " ms old");
            }
        }
    }

    /** Checks that a value lacks no write that was acknowledged, or that any client has read. */
    void readLinearizably(SimulatedNode node, int key) {
        read(node, key, 0);
        int version = node.replication.journal().contents().get(key).version();
        check(
                version >= observed[key],
                () -> node + " answers for key " + key + " with " + version + " after a client has read "
                        + observed[key]);
        Shard owner = topology.shard(Entry.slot(key));
        if (node.replication.servedEpoch() >= history(owner.id()).ledEpoch) { // or else a failover may have lost it
            observed[key] = version;
        }
        leasedReads += node.replication.leads() ? 0 : 1;
    }

    int leasedReads() {
        return leasedReads;
    }

    /** Returns whether a node's shard owns the slots of all keys that a change touches. */
    boolean owns(SimulatedNode node, Entry.Change change) {
        Shard shard = topology.shardOf(node.id);
        int keys = change instanceof Entry.Clear clear ? clear.keys() : 1 << ((Entry.Add) change).key();
        return shard != null && (keys & ~keys(shard.id())) == 0;
    }

    private int keys(String shard) {
        int keys = 0;
        for (int key = 0; key < Entry.KEYS; key++) {
            keys |= topology.shard(Entry.slot(key)).id().equals(shard) ? 1 << key : 0;
        }
        return keys;
    }

    /** Returns the previous primary of the shard that a node leads now. */
    String lastPrimary(SimulatedNode node) {
        Shard shard = topology.shardOf(node.id);
        return shard == null ? "" : history(shard.id()).lastPrimary;
    }

    private void changed(String shard, Lease next) {
        History history = history(shard);
        Lease last = history.lease;
        check(
                next.epoch() >= (wasRestored ? history.ledEpoch : last.epoch()),
                () -> shard + " went back from epoch " + last.epoch() + " to " + next.epoch());
        if (next.epoch() > last.epoch()) {
            history.primaryWasInSync =
                    last.inSync().contains(next.primary()) || last.primary().equals(next.primary());
            promotions++;
            checkSuccessor(shard, last, next);
            history.isUnused = false;
            history.lastPrimary = Node.idOf(last.primary());
            world.reached(CrashPoint.FAILOVER_COMMITTED, history.lastPrimary, Node.idOf(next.primary()));
        } else if (next.state() == Lease.State.RELEASED && !next.inSync().isEmpty()) {
            world.reached(
                    CrashPoint.FAILOVER_RELEASED,
                    Node.idOf(next.primary()),
                    Node.idOf(next.inSync().getFirst()));
        }
        for (String process : next.inSync()) {
            if (next.epoch() == last.epoch() && !last.inSync().contains(process)) {
                world.reached(CrashPoint.JOIN_LISTED, Node.idOf(next.primary()), Node.idOf(process));
            }
        }
        history.lease = next;
    }

    private boolean mayLoseData(String shard) {
        return history(shard).isLossAccepted || world.plan.nobodyLeft() != Plan.NobodyLeft.REVIEW;
    }

    /** Checks that a node which the last lease does not name is promoted only if it has all that the primary has. */
    private void checkSuccessor(String shard, Lease last, Lease next) {
        String successor = Node.idOf(next.primary());
        boolean isNamed = Stream.concat(Stream.of(last.primary()), last.inSync().stream())
                .anyMatch(process -> Node.idOf(process).equals(successor));
        boolean isNew = history(shard).isUnused;
        if (isNamed || isNew || wasRestored || mayLoseData(shard)) {
            return;
        }
        Journal primary = world.journal(Node.idOf(last.primary()));
        Journal promoted = world.journal(successor);
        check(
                !world.runs(last.primary()) && primary != null && promoted != null && promoted.isAsNewAs(primary),
                () -> next.primary() + " is promoted in " + shard + ", but is not in " + last);
    }

    private String shardOf(SimulatedNode node) {
        var shard = topology.shardOf(node.id);
        check(shard != null, () -> node + " leads but is in no shard");
        return shard.id();
    }

    void leads(SimulatedNode node, long epoch) {
        if (topology.shardOf(node.id) == null) {
            return; // the shard was removed when it had no slots any more
        }
        String shard = shardOf(node);
        History history = history(shard);
        check(
                epoch > history.ledEpoch,
                () -> node + " leads " + shard + " in epoch " + epoch + " after " + history.ledEpoch);
        history.ledEpoch = epoch;
        boolean mayLoseData = mayLoseData(shard);
        history.isLossAccepted = false;
        Contents contents = node.replication.journal().contents();
        List<Write> lost = new ArrayList<>();
        for (int key = 0; key < Entry.KEYS; key++) {
            if ((keys(shard) >> key & 1) != 0) {
                List<Write> missing = missing(key, contents);
                observed[key] = Math.min(observed[key], contents.get(key).version());
                lost.addAll(missing);
                acknowledged.get(key).removeAll(missing);
            }
        }
        if (lost.isEmpty()) {
            return;
        }
        lostWrites += lost.size();
        lostConfirmedWrites += (int) lost.stream().filter(Write::isConfirmed).count();
        long first = lost.stream().mapToLong(Write::acknowledgedNanos).min().orElse(0);
        long last = lost.stream().mapToLong(Write::acknowledgedNanos).max().orElse(0);
        String what = node + " leads " + shard + " in epoch " + epoch + " without " + lost.size()
                + " acknowledged writes from a span of " + (last - first) / 1_000_000 + " ms";
        world.trace("world", what);
        check(world.acks == 0, () -> what + ", though writes waited for replicas");
        check(mayLoseData || lost.stream().noneMatch(Write::isConfirmed), () -> what + ", and not only fills");
        check(
                world.confirmsWrites || !history.primaryWasInSync || last - first <= SPAN_NANOS,
                () -> what + ", though it was in sync");
    }

    void acknowledged(SimulatedNode node, long epoch, Entry entry, boolean wasOwner, boolean isConfirmed) {
        String shard = shardOf(node);
        History history = history(shard);
        check(
                epoch >= history.acknowledgedEpoch,
                () -> node + " acknowledges in epoch " + epoch + " after " + history.acknowledgedEpoch + " did, "
                        + shard);
        check(wasOwner, () -> node + " acknowledges " + entry + ", whose slot another shard had");
        history.acknowledgedEpoch = epoch;
        long now = world.events.now();
        switch (entry.change()) {
            case Entry.Add add -> {
                List<Write> writes = acknowledged.get(add.key());
                if (writes.isEmpty() || !writes.getFirst().clears || writes.getFirst().number < add.number()) {
                    writes.add(new Write(add.number(), false, isConfirmed, now));
                }
                world.readEverywhere(add.key());
            }
            case Entry.Clear clear -> {
                for (int key = 0; key < Entry.KEYS; key++) {
                    if ((clear.keys() >> key & 1) != 0) {
                        acknowledged.get(key).removeIf(write -> write.number < clear.number());
                        acknowledged.get(key).addFirst(new Write(clear.number(), true, isConfirmed, now));
                    }
                }
            }
            case Entry.Put put -> throw new AssertionError("nobody asked for " + put);
        }
        acknowledgedWrites++;
        confirmedWrites += isConfirmed ? 1 : 0;
        gateChanged(node);
        for (String member : topology.shardOf(node.id).members()) {
            SimulatedNode other = world.node(member);
            check(
                    other == null || other == node || !other.replication.servesReads(),
                    () -> other + " still serves reads of " + shard + ", which " + node + " leads");
        }
    }

    void gateChanged(SimulatedNode changed) {
        Shard shard = topology.shardOf(changed.id);
        if (shard == null || !changed.replication.isOpen()) {
            return; // the shard was removed when it had no slots any more
        }
        for (String member : shard.members()) {
            SimulatedNode other = world.node(member);
            check(
                    other == null || other == changed || !other.replication.isOpen(),
                    () -> changed + " and " + other + " may both acknowledge writes of " + shard.id());
        }
    }

    /** Checks that a replica has the same journal as its primary up to an offset. */
    void followed(SimulatedNode replica, int offset) {
        check(
                replica.replication.journal().length() == offset,
                () -> replica + " has another length than its primary said");
    }

    /** Returns whether a journal has all changes that were acknowledged to clients of a shard. */
    boolean isComplete(String shard, Journal journal) {
        int keys = keys(shard);
        for (int key = 0; key < Entry.KEYS; key++) {
            if ((keys >> key & 1) != 0 && !missing(key, journal.contents()).isEmpty()) {
                return false;
            }
        }
        return true;
    }

    /**
     * Called after all faults were healed. Checks that all members of a shard have the same data, and that nothing is
     * missing except allowed losses.
     */
    void checkHealed() {
        for (var shard : topology.shards()) {
            Journal primary = world.running(shard.primary()).replication.journal();
            check(isComplete(shard.id(), primary), () -> shard.id() + " lacks acknowledged writes in the end");
            for (int key = 0; key < Entry.KEYS; key++) {
                int asked = key;
                check(
                        (keys(shard.id()) >> key & 1) != 0 || primary.contents().get(key) == Contents.Value.NONE,
                        () -> shard.id() + " still has key " + asked + ", which is another shard's");
            }
            for (String replica : shard.replicas()) {
                Journal copy = world.running(replica).replication.journal();
                int common = primary.commonPrefix(copy);
                check(
                        common == copy.length(),
                        () -> replica + " has writes that its primary " + shard.primary() + " lacks");
                check(primary.length() - common < 20, () -> replica + " does not keep up with " + shard.primary());
            }
        }
    }
}
