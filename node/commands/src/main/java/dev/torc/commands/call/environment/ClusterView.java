package dev.torc.commands.call.environment;

import dev.torc.store.hashing.SlotSet;
import dev.torc.store.hashing.Slots;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The topology of a cluster at one moment: nodes, shards and slots. Immutable; {@link #leads} is an array access. */
public final class ClusterView {
    /** Marks a slot that no shard has, in the constructor's {@code owners}. */
    public static final short NOBODY = -1;

    private static final short NONE = -2;
    private static final short FROZEN = -3;

    /**
     * A server of the cluster. Only the id identifies it; all else may change.
     *
     * @param id 40 hexadecimal digits, like Redis's
     * @param host the address for clients, an IP address if one is known
     * @param hostname the node's name, for clients that check certificates; empty if there is none
     * @param port for clients; 0 if only TLS is served
     * @param tlsPort 0 if TLS is not served
     * @param zone empty if none was given
     * @param failed whether nobody reaches it
     */
    public record Node(String id, String host, String hostname, int port, int tlsPort, String zone, boolean failed) {
        /** Returns the port of the wanted kind, or the other one if the node has only that. */
        public int portFor(boolean tls) {
            return port == 0 || tls && tlsPort != 0 ? tlsPort : port;
        }
    }

    /** A range of slots, both ends included. */
    public record SlotRange(int first, int last) {
        public int count() {
            return last - first + 1;
        }
    }

    /**
     * Nodes with the same slots.
     *
     * @param epoch grows each time that one of its nodes becomes primary
     * @param primary the node that takes writes, or took them last
     * @param served false while somebody must decide how the shard continues; its slots have no node then
     */
    public record Shard(String id, long epoch, Node primary, List<Node> replicas, boolean served) {
        public Shard {
            replicas = List.copyOf(replicas);
        }

        /** Returns all its nodes, the primary first. */
        public List<Node> nodes() {
            List<Node> nodes = new ArrayList<>(replicas.size() + 1);
            nodes.add(primary);
            nodes.addAll(replicas);
            return nodes;
        }
    }

    private final long epoch;
    private final Node myself;
    private final List<Shard> shards;
    private final List<Node> spares;
    private final short[] owners;

    /** Owners by slot, with frozen slots marked. */
    private final short[] serving;

    private final boolean hasFrozen;
    private final boolean refusesFrozen;
    private final List<List<SlotRange>> ranges;
    private final int mine;
    private final int led;
    private final int assigned;
    private final boolean ok;

    /**
     * @param epoch grows with each change
     * @param myself this server; equal to its node in a shard or among the spares, if there is one
     * @param spares nodes in no shard
     * @param owners the index of each slot's shard, or {@link #NOBODY}; must not change afterwards
     */
    public ClusterView(long epoch, Node myself, List<Shard> shards, List<Node> spares, short[] owners) {
        if (owners.length != Slots.COUNT) {
            throw new IllegalArgumentException(owners.length + " slots (expected: " + Slots.COUNT + ")");
        }
        this.epoch = epoch;
        this.myself = myself;
        this.shards = List.copyOf(shards);
        this.spares = List.copyOf(spares);
        this.owners = owners;
        this.serving = owners;
        this.hasFrozen = false;
        this.refusesFrozen = false;
        this.ranges = new ArrayList<>();
        int in = NONE;
        for (int i = 0; i < shards.size(); i++) {
            if (shards.get(i).nodes().stream().anyMatch(node -> node.id().equals(myself.id()))) {
                in = i;
            }
        }
        this.mine = in;
        this.led = in != NONE && shards.get(in).primary().id().equals(myself.id()) ? in : NONE;
        this.assigned = findRanges();
        this.ok = assigned == Slots.COUNT && shards.stream().allMatch(Shard::served);
    }

    private ClusterView(ClusterView like, SlotSet frozen, boolean refused) {
        epoch = like.epoch;
        myself = like.myself;
        shards = like.shards;
        spares = like.spares;
        owners = like.owners;
        ranges = like.ranges;
        mine = like.mine;
        led = like.led;
        assigned = like.assigned;
        ok = like.ok;
        hasFrozen = !frozen.isEmpty();
        refusesFrozen = refused;
        serving = hasFrozen ? owners.clone() : owners;
        frozen.forEachRange((first, last) -> Arrays.fill(serving, first, last + 1, FROZEN));
    }

    /**
     * Returns this view with some slots frozen: commands on them wait, because they are about to move to another shard.
     *
     * @param refused whether commands get an error instead, because they have waited too long
     */
    public ClusterView withFrozen(SlotSet frozen, boolean refused) {
        return new ClusterView(this, frozen, refused);
    }

    /** Whether a slot is frozen. */
    public boolean isFrozen(int slot) {
        return serving[slot] == FROZEN;
    }

    /** Whether any slot is frozen, so that no command may change all keys. */
    public boolean hasFrozen() {
        return hasFrozen;
    }

    /** Whether commands on frozen slots get an error instead of waiting. */
    public boolean refusesFrozen() {
        return refusesFrozen;
    }

    /** Finds the ranges of slots of each shard. Returns how many slots have a shard. */
    private int findRanges() {
        shards.forEach(shard -> ranges.add(new ArrayList<>()));
        int owned = 0;
        int first = 0;
        for (int next = 1; next <= owners.length; next++) {
            if (next == owners.length || owners[next] != owners[first]) {
                if (owners[first] != NOBODY) {
                    ranges.get(owners[first]).add(new SlotRange(first, next - 1));
                    owned += next - first;
                }
                first = next;
            }
        }
        return owned;
    }

    /** Returns the view of a node that knows no other node. */
    public static ClusterView alone(Node myself) {
        short[] owners = new short[Slots.COUNT];
        Arrays.fill(owners, NOBODY);
        return new ClusterView(0, myself, List.of(), List.of(myself), owners);
    }

    /** Whether this server is the primary of a slot that is not frozen. */
    public boolean leads(int slot) {
        return serving[slot] == led;
    }

    /** Whether this server has a slot, as primary or replica. */
    public boolean has(int slot) {
        return owners[slot] == mine;
    }

    /** Returns the shard that has a slot, or null. */
    public @Nullable Shard owner(int slot) {
        return owners[slot] == NOBODY ? null : shards.get(owners[slot]);
    }

    /** Returns the lowest slot of the shard that owns this one. The slot must have an owner. */
    public int firstSlotOfOwner(int slot) {
        return ranges.get(owners[slot]).getFirst().first();
    }

    /** Whether two slots belong to the same shard, or both to none. */
    public boolean areTogether(int slot, int other) {
        return owners[slot] == owners[other];
    }

    /** Whether every slot has a shard that is served. */
    public boolean isOk() {
        return ok;
    }

    public int shardsWithSlots() {
        return (int) ranges.stream().filter(slots -> !slots.isEmpty()).count();
    }

    /** Returns how many slots have a shard. */
    public int assignedSlots() {
        return assigned;
    }

    public long epoch() {
        return epoch;
    }

    public Node myself() {
        return myself;
    }

    /** Returns this server's shard, or null for a spare. */
    public @Nullable Shard myShard() {
        return mine == NONE ? null : shards.get(mine);
    }

    /** Whether this server is its shard's primary. */
    public boolean isPrimary() {
        return led != NONE;
    }

    public List<Shard> shards() {
        return shards;
    }

    public List<Node> spares() {
        return spares;
    }

    /**
     * Returns the slots of a shard in ascending order.
     *
     * @param shard its index in {@link #shards}
     */
    public List<SlotRange> slots(int shard) {
        return ranges.get(shard);
    }

    /**
     * Whether commands with keys are answered at all.
     *
     * @param needsAllSlots {@code cluster-require-full-coverage}
     */
    public boolean isUp(boolean needsAllSlots) {
        return ok || !needsAllSlots;
    }
}
