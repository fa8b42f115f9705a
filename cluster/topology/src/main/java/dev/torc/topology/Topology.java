package dev.torc.topology;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The nodes, shards and owners of slots in a cluster at one moment. Immutable. {@link #shard(int)} is an array access,
 * because each request needs it.
 *
 * <p>Every slot has exactly one shard, unless there are no shards yet. A node is in one shard at most, and nodes in
 * none are spares.
 */
public final class Topology {
    public static final int SLOTS = 16384;

    /** The topology of a cluster that is not formed yet. */
    public static final Topology EMPTY =
            new Topology(0, List.of(), List.of(), Marks.NONE, new SlotMap(new short[SLOTS], null, 0, List.of()));

    /** A run of slots, both ends included. */
    public record SlotRange(int first, int last) {
        /** Returns the number of slots in some runs. */
        public static int count(List<SlotRange> ranges) {
            return ranges.stream()
                    .mapToInt(range -> range.last - range.first + 1)
                    .sum();
        }
    }

    private final long epoch;
    private final List<Shard> shards;
    private final Marks marks;
    private final SlotMap slots;
    private final Map<String, Node> nodes = new HashMap<>();
    private final Map<String, Shard> byNode = new HashMap<>();
    private final Map<String, Integer> indexes = new HashMap<>();

    /** Checks which node is in which shard. Whoever changes the slots checks them. */
    private Topology(long epoch, Collection<Node> nodes, List<Shard> shards, Marks marks, SlotMap slots) {
        this.epoch = epoch;
        this.shards = List.copyOf(shards);
        this.slots = slots;
        for (Node node : nodes) {
            require(this.nodes.put(node.id(), node) == null, () -> "node " + node.id() + " twice");
        }
        for (Shard shard : shards) {
            for (String member : shard.members()) {
                require(
                        this.nodes.containsKey(member),
                        () -> "shard " + shard.id() + " has the unknown node " + member);
                require(byNode.put(member, shard) == null, () -> "node " + member + " in two places");
            }
            require(indexes.put(shard.id(), indexes.size()) == null, () -> "two shards of one name");
        }
        this.marks = marks.of(this.nodes.keySet(), byNode.keySet());
    }

    /** Creates a topology and also checks the slots. The constructor expects slots that fit the shards. */
    static Topology checked(long epoch, Collection<Node> nodes, List<Shard> shards, Marks marks, SlotMap slots) {
        Topology topology = new Topology(epoch, nodes, shards, marks, slots);
        slots.check(shards);
        return topology;
    }

    private static void require(boolean holds, Supplier<String> otherwise) {
        if (!holds) {
            throw new MalformedException("topology: " + otherwise.get());
        }
    }

    /** Returns a number that grows with each change of the topology. */
    public long epoch() {
        return epoch;
    }

    public boolean isFormed() {
        return !shards.isEmpty();
    }

    /** Returns the shard that owns a slot. The cluster must be formed. */
    public Shard shard(int slot) {
        return shards.get(owner(slot));
    }

    /** Returns the index in {@link #shards} of a slot's owner. */
    public int owner(int slot) {
        return slots.owners()[slot];
    }

    /** Returns the {@link #owner} of each slot, in a new array. */
    public int[] owners() {
        int[] owners = new int[SLOTS];
        Arrays.setAll(owners, this::owner);
        return owners;
    }

    /** Returns the index in {@link #shards} of the shard that will get a slot. */
    public int goal(int slot) {
        return slots.goal()[slot];
    }

    /** Returns whether no slot has to move. */
    public boolean isBalanced() {
        return slots.isAtGoal();
    }

    /** Returns the limit for each shard in bytes per second while slots move, or 0 for none. */
    public long maxRate() {
        return slots.maxRate();
    }

    /** Returns the moves that are under way; more may follow until the slots are at their goal. */
    public List<Move> moves() {
        return slots.moves();
    }

    public List<Shard> shards() {
        return shards;
    }

    public @Nullable Shard shard(String id) {
        int index = indexes.getOrDefault(id, -1);
        return index < 0 ? null : shards.get(index);
    }

    /** Returns the shard of a node, or null for a spare. */
    public @Nullable Shard shardOf(String node) {
        return byNode.get(node);
    }

    public @Nullable Node node(String id) {
        return nodes.get(id);
    }

    /** Returns a shard's nodes, the primary first. */
    public List<Node> members(Shard shard) {
        return shard.members().stream().map(nodes::get).filter(Objects::nonNull).toList();
    }

    public Node primary(Shard shard) {
        return Objects.requireNonNull(nodes.get(shard.primary()));
    }

    /** Returns the nodes that are in no shard. */
    public List<Node> spares() {
        return nodes.values().stream()
                .filter(node -> shardOf(node.id()) == null)
                .toList();
    }

    public Collection<Node> nodes() {
        return nodes.values();
    }

    /** Returns the nodes that an operator wants out of the shards. They leave their shard and get no other. */
    public Set<String> drained() {
        return marks.drained();
    }

    /**
     * Returns the nodes that leave their shard if it has enough replicas without them, and are spares then. A manager
     * has released them, or they were drained and may be used again.
     */
    public Set<String> replaced() {
        return marks.replaced();
    }

    /** Returns whether a node is about to leave its shard. */
    public boolean isLeaving(String node) {
        return marks.drained().contains(node) || marks.replaced().contains(node);
    }

    /** Returns the replicas that have never had all of their shard's data. Their data may be another shard's. */
    public Set<String> joining() {
        return marks.joining();
    }

    /** Returns the slots of a shard in ascending order. */
    public List<SlotRange> slots(String shard) {
        return slots.ranges(indexes.getOrDefault(shard, -1));
    }

    /** Returns the slots that a condition holds for, in ascending order. */
    public static List<SlotRange> runs(IntPredicate wanted) {
        List<SlotRange> ranges = new ArrayList<>();
        int first = -1;
        for (int slot = 0; slot <= SLOTS; slot++) {
            boolean isWanted = slot < SLOTS && wanted.test(slot);
            if (isWanted && first < 0) {
                first = slot;
            } else if (!isWanted && first >= 0) {
                ranges.add(new SlotRange(first, slot - 1));
                first = -1;
            }
        }
        return ranges;
    }

    /** Returns the next topology, with other nodes. */
    public Topology withNodes(Collection<Node> newNodes) {
        return new Topology(epoch + 1, newNodes, shards, marks, slots);
    }

    /** Returns the next topology, with a changed shard. */
    public Topology with(Shard changed) {
        List<Shard> next = new ArrayList<>(shards);
        next.replaceAll(shard -> shard.id().equals(changed.id()) ? changed : shard);
        return new Topology(epoch + 1, nodes.values(), next, marks, slots);
    }

    /** Returns the next topology, with other shards and owners of slots. */
    public Topology with(List<Shard> newShards, int[] newOwners) {
        SlotMap next = new SlotMap(narrow(newOwners), null, 0, List.of(), slots.rules(), slots.change());
        return checked(epoch + 1, nodes.values(), newShards, marks, next);
    }

    /** Returns the next topology, with a new shard that has no slots yet. */
    public Topology withNew(Shard shard) {
        List<Shard> next = new ArrayList<>(shards);
        next.add(shard);
        return new Topology(epoch + 1, nodes.values(), next, marks, slots);
    }

    /** Returns the next topology, without a shard. The shard must have no slots and not be about to get any. */
    public Topology without(Shard shard) {
        int index = SlotMap.index(shards, shard.id());
        for (int slot = 0; slot < SLOTS; slot++) {
            require(owner(slot) != index && goal(slot) != index, () -> shard.id() + " still has slots");
        }
        List<Shard> next = new ArrayList<>(shards);
        next.remove(index);
        return checked(epoch + 1, nodes.values(), next, marks, slots.withoutShard(index));
    }

    /** Returns the next topology, with these nodes drained. */
    public Topology withDrained(Collection<String> newDrained) {
        return withMarks(new Marks(Set.copyOf(newDrained), marks.joining(), marks.replaced()));
    }

    /** Returns the next topology, with these replicas joining. */
    public Topology withJoining(Collection<String> newJoining) {
        return withMarks(new Marks(marks.drained(), Set.copyOf(newJoining), marks.replaced()));
    }

    /** Returns the next topology, with these nodes {@link #replaced}. */
    public Topology withReplaced(Collection<String> newReplaced) {
        return withMarks(new Marks(marks.drained(), marks.joining(), Set.copyOf(newReplaced)));
    }

    private Topology withMarks(Marks newMarks) {
        return new Topology(epoch + 1, nodes.values(), shards, newMarks, slots);
    }

    /**
     * Returns the next topology, with a new goal for the owners of slots. Moves that do not lead there are withdrawn.
     *
     * @param goal index of the new owner for each slot
     * @param maxRate limit for each shard in bytes per second, or 0 for none
     */
    public Topology withGoal(int[] goal, long maxRate) {
        return withSlots(slots.withGoal(narrow(goal), maxRate, shards));
    }

    /** Returns the next topology, with an additional move. */
    public Topology with(Move move) {
        return withSlots(slots.with(move));
    }

    /** Returns the next topology, without a move. The slots stay with their owner. */
    public Topology without(Move move) {
        return withSlots(slots.without(move));
    }

    /** Returns the next topology after a move. The target owns the slots, or the keys of a step. */
    public Topology moved(Move move) {
        if (move.isOfRules()) {
            return switched(switchedBy(move));
        }
        return withSlots(slots.moved(move, SlotMap.index(shards, move.to())));
    }

    /** Returns the placement rules, as ASCII text without spaces that only nodes and proxies interpret. */
    public String rules() {
        return slots.rules();
    }

    /** Returns the next topology, with other placement rules. No key may change its shard by that. */
    public Topology withRules(String rules) {
        return withRules(rules, null);
    }

    /** Returns the next topology, with placement rules and their change. A running step of a change is withdrawn. */
    public Topology withRules(String rules, @Nullable RuleChange change) {
        return withSlots(slots.withRules(rules, change));
    }

    /** Returns the change of {@link #rules} that is under way, or null. */
    public @Nullable RuleChange ruleChange() {
        return slots.change();
    }

    /** Returns the text that decides the home slots of keys: the rules, and how far they are changed. */
    public String placement() {
        return ruleChange() instanceof RuleChange change ? change.text(rules(), change.switched()) : rules();
    }

    /**
     * Returns the text that selects the keys of a move. For a step of a change of rules, only its own slots are
     * switched in it.
     */
    public String placementOf(Move move) {
        return move.isOfRules() ? requireChange().text(rules(), switchedBy(move)) : rules();
    }

    /** Returns the next topology, in which keys follow the next rules if their other slot is one of these. */
    public Topology switched(List<SlotRange> more) {
        return withRules(rules(), requireChange().with(more));
    }

    /** Returns the next topology, in which the change of rules runs backwards. */
    public Topology withRuleChangeReversed() {
        return withRules(requireChange().next(), requireChange().reversed(rules()));
    }

    private RuleChange requireChange() {
        return Objects.requireNonNull(ruleChange());
    }

    private List<SlotRange> switchedBy(Move move) {
        RuleChange change = requireChange();
        BitSet remaining = change.remaining();
        int other = SlotMap.index(shards, change.gathers() ? move.from() : move.to());
        return runs(slot -> owner(slot) == other && remaining.get(slot));
    }

    private Topology withSlots(SlotMap next) {
        return checked(epoch + 1, nodes.values(), shards, marks, next);
    }

    private static short[] narrow(int[] numbers) {
        short[] copy = new short[numbers.length];
        for (int slot = 0; slot < copy.length; slot++) {
            copy[slot] = (short) numbers[slot];
        }
        return copy;
    }

    /** Returns the same content as the next step after another topology. */
    public Topology after(Topology previous) {
        return inEpoch(previous.epoch + 1);
    }

    /** Returns the same content with another epoch. */
    public Topology inEpoch(long newEpoch) {
        return new Topology(newEpoch, nodes.values(), shards, marks, slots);
    }

    /** Returns for each slot the index of its shard, in a new array. */
    public short[] ownerTable() {
        return slots.owners().clone();
    }

    SlotMap slotMap() {
        return slots;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Topology that
                && epoch == that.epoch
                && nodes.equals(that.nodes)
                && shards.equals(that.shards)
                && marks.equals(that.marks)
                && slots.equals(that.slots);
    }

    @Override
    public int hashCode() {
        return Long.hashCode(epoch);
    }

    @Override
    public String toString() {
        return "topology " + epoch + " " + shards;
    }
}
