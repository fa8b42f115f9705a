package dev.torc.topology.manager;

import dev.torc.topology.Lineage.Evidence;
import dev.torc.topology.Move;
import dev.torc.topology.Node;
import dev.torc.topology.Shard;
import dev.torc.topology.Topology;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Combines the managers' topology with a newer one that they had lost.
 *
 * <p>The lost topology wins, except for <em>settled</em> shards, which keep their primary, members and slots. Every
 * other shard waits for its nodes in a new epoch. Slots change hands only between two waiting shards. If the topologies
 * disagree about slots that have been served since the loss, the waiting shard needs an operator's decision.
 */
final class TopologyMerge {
    private final Topology current;
    private final Topology lost;
    private final Set<String> settled;
    private final Set<String> conflicting = new HashSet<>();
    private final Map<String, Shard> shards = new LinkedHashMap<>();
    private final Set<String> placed = new HashSet<>();

    /**
     * @param settled ids of the current shards that stay as they are
     * @param served ids of the current shards that may have acknowledged writes since the loss
     */
    TopologyMerge(Topology current, Topology lost, Set<String> settled, Set<String> served) {
        this.current = current;
        this.lost = lost;
        this.settled = settled;
        findConflicts(served);
        current.shards().stream().filter(this::isSettled).forEach(this::place);
        lost.shards().forEach(this::placeWaiting);
        current.shards().stream()
                .filter(shard -> conflicting.contains(shard.id()))
                .forEach(this::placeWaiting);
    }

    private void findConflicts(Set<String> served) {
        boolean rulesMoveKeys = !current.placement().equals(lost.placement()) && hasSeveralShards();
        for (int slot = 0; slot < Topology.SLOTS && current.isFormed(); slot++) {
            Shard now = current.shard(slot);
            Shard then = lost.shard(slot);
            boolean differs = !now.id().equals(then.id()) || !now.hasPrimaryOf(then) || rulesMoveKeys;
            if (differs && (served.contains(now.id()) || isSettled(now) || isSettled(then))) {
                conflicting.add(now.id());
                conflicting.add(then.id());
            }
        }
    }

    private boolean hasSeveralShards() {
        return current.shards().size() > 1 || lost.shards().size() > 1;
    }

    private boolean isSettled(Shard shard) {
        return settled.contains(shard.id());
    }

    private void place(Shard shard) {
        shards.put(shard.id(), shard);
        placed.addAll(shard.members());
    }

    /** Adds a shard with those of its members that are still free, or adds them to its other version. */
    private void placeWaiting(Shard shard) {
        Shard first = shards.get(shard.id());
        List<String> members = new ArrayList<>(first == null ? List.of() : first.members());
        shard.members().stream().filter(member -> !placed.contains(member)).forEach(members::add);
        if (!isSettled(shard) && !members.isEmpty()) {
            long epoch = Math.max(epochIn(current, shard), epochIn(lost, shard)) + 1;
            int weight = (first == null ? shard : first).weight();
            place(new Shard(shard.id(), weight, epoch, members.removeFirst(), members, Shard.State.REVIEW));
        }
    }

    private static long epochIn(Topology topology, Shard shard) {
        Shard there = topology.shard(shard.id());
        return there == null ? 0 : there.epoch();
    }

    /** Returns why each shard that is not settled waits. */
    Map<String, Evidence> waiting() {
        return shards.keySet().stream()
                .filter(id -> !settled.contains(id))
                .collect(Collectors.toMap(
                        id -> id, id -> conflicting.contains(id) ? Evidence.CONFLICTING : Evidence.INCOMPLETE));
    }

    Topology topology() {
        List<Shard> ordered = Stream.concat(lost.shards().stream(), current.shards().stream())
                .map(shard -> shards.get(shard.id()))
                .filter(Objects::nonNull)
                .distinct()
                .toList();
        Map<String, Integer> indexes = new HashMap<>();
        ordered.forEach(shard -> indexes.put(shard.id(), indexes.size()));
        int[] owners = new int[Topology.SLOTS];
        int[] goal = new int[Topology.SLOTS];
        for (int slot = 0; slot < Topology.SLOTS; slot++) {
            Topology source = sourceOf(slot);
            // A shard without members has no data either, so any other shard can take its slots.
            owners[slot] = indexes.getOrDefault(source.shard(slot).id(), 0);
            goal[slot] =
                    indexes.getOrDefault(source.shards().get(source.goal(slot)).id(), owners[slot]);
        }
        Topology merged = Topology.EMPTY
                .withNodes(newestProcesses())
                .with(ordered, owners)
                .withRules(sourceOfRules().rules(), sourceOfRules().ruleChange())
                .withGoal(goal, Math.max(current.maxRate(), lost.maxRate()))
                .withDrained(marked(Topology::drained))
                .withJoining(marked(Topology::joining))
                .withReplaced(marked(Topology::replaced));
        return withMoves(withMoves(merged, current, settled), lost, waiting().keySet());
    }

    private Topology sourceOfRules() {
        return settled.isEmpty() || !hasSeveralShards() ? lost : current;
    }

    private Topology sourceOf(int slot) {
        return current.isFormed() && (isSettled(current.shard(slot)) || isSettled(lost.shard(slot))) ? current : lost;
    }

    private Collection<Node> newestProcesses() {
        return Stream.concat(current.nodes().stream(), lost.nodes().stream())
                .collect(Collectors.toMap(
                        Node::id, node -> node, BinaryOperator.maxBy(Comparator.comparingLong(Node::start))))
                .values();
    }

    private List<String> marked(Function<Topology, Set<String>> mark) {
        return Stream.concat(
                        mark.apply(current).stream().filter(this::staysAsItIs),
                        mark.apply(lost).stream().filter(node -> !staysAsItIs(node)))
                .toList();
    }

    private boolean staysAsItIs(String node) {
        Shard shard = current.shardOf(node);
        return shard == null ? lost.shardOf(node) == null && !settled.isEmpty() : isSettled(shard);
    }

    /** Keeps the migrations within a group of shards. The balancer starts all others again. */
    @SuppressWarnings("ReferenceEquality")
    private Topology withMoves(Topology merged, Topology source, Set<String> group) {
        Topology result = merged;
        for (Move move : source.moves()) {
            boolean hasItsSlots = move.slots().stream()
                    .flatMapToInt(range -> IntStream.rangeClosed(range.first(), range.last()))
                    .allMatch(slot -> sourceOf(slot) == source);
            boolean hasItsRules = move.isOfRules()
                    ? source == sourceOfRules()
                    : source.placement().equals(merged.placement());
            if (hasItsSlots && hasItsRules && group.contains(move.from()) && group.contains(move.to())) {
                result = result.with(move);
            }
        }
        return result;
    }
}
