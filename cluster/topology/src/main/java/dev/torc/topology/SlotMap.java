package dev.torc.topology;

import dev.torc.topology.Topology.SlotRange;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Which shard has each slot, which one is to get it, and the moves that are on their way. Immutable. Shards are numbers
 * here: their places in the topology's list.
 *
 * <p>The <em>goal</em> is what an operator asked for. Moves bring the owners closer to it, a few slots at a time. So
 * whoever reads the topology knows how much is left, and any manager can go on where the last one stopped.
 */
final class SlotMap {
    static final int MAX_MOVES = 100;

    private final short[] owners;
    private final Map<Integer, List<SlotRange>> ranges = new HashMap<>();

    private final short[] goal;
    private final boolean isAtGoal;

    private final long maxRate;
    private final List<Move> moves;
    private final String rules;
    private final @Nullable RuleChange change;

    /**
     * @param goal null: every slot stays where it is
     * @param maxRate of each new move
     */
    SlotMap(short[] owners, short @Nullable [] goal, long maxRate, List<Move> moves) {
        this(owners, goal, maxRate, moves, "", null);
    }

    SlotMap(
            short[] owners,
            short @Nullable [] goal,
            long maxRate,
            List<Move> moves,
            String rules,
            @Nullable RuleChange change) {
        this.change = change;
        this.rules = rules;
        this.owners = owners;
        this.goal = goal == null ? owners : goal;
        this.isAtGoal = Arrays.equals(owners, this.goal);
        this.maxRate = isAtGoal ? 0 : maxRate;
        this.moves = List.copyOf(moves);
        for (int first = 0, end; first < owners.length; first = end) {
            end = endOfRun(owners, first);
            ranges.computeIfAbsent((int) owners[first], shard -> new ArrayList<>())
                    .add(new SlotRange(first, end - 1));
        }
    }

    /**
     * Returns the first slot after {@code first} that has another shard, or the number of slots. Writes wait for this
     * during a failover, when a loop over all slots would be interpreted.
     */
    static int endOfRun(short[] shards, int first) {
        int same = Arrays.mismatch(shards, first, shards.length - 1, shards, first + 1, shards.length);
        return same < 0 ? shards.length : first + same + 1;
    }

    /** Returns the slots of a shard in ascending order. */
    List<SlotRange> ranges(int shard) {
        return List.copyOf(ranges.getOrDefault(shard, List.of()));
    }

    short[] owners() {
        return owners;
    }

    short[] goal() {
        return goal;
    }

    boolean isAtGoal() {
        return isAtGoal;
    }

    long maxRate() {
        return maxRate;
    }

    List<Move> moves() {
        return moves;
    }

    String rules() {
        return rules;
    }

    @Nullable RuleChange change() {
        return change;
    }

    /** Withdraws the step of an earlier change, and ends a change that has nothing left to switch. */
    SlotMap withRules(String text, @Nullable RuleChange next) {
        List<Move> kept = moves.stream().filter(move -> !move.isOfRules()).toList();
        return next != null && next.remaining().isEmpty()
                ? new SlotMap(owners, goal, maxRate, kept, next.next(), null)
                : new SlotMap(owners, goal, maxRate, kept, text, next);
    }

    /** Returns the map with a new goal. Moves that it does not need are withdrawn. */
    SlotMap withGoal(short[] newGoal, long newMaxRate, List<Shard> shards) {
        List<Move> kept = moves.stream()
                .filter(move -> move.isOfRules() || leadsTo(newGoal, move, shards))
                .toList();
        return new SlotMap(owners, newGoal, newMaxRate, kept, rules, change);
    }

    private static boolean leadsTo(short[] goal, Move move, List<Shard> shards) {
        for (SlotRange range : move.slots()) {
            for (int slot = range.first(); slot <= range.last(); slot++) {
                if (!shards.get(goal[slot]).id().equals(move.to())) {
                    return false;
                }
            }
        }
        return true;
    }

    SlotMap with(Move move) {
        List<Move> more = new ArrayList<>(moves);
        more.add(move);
        return new SlotMap(owners, goal, maxRate, more, rules, change);
    }

    SlotMap without(Move move) {
        List<Move> fewer = moves.stream().filter(other -> !other.equals(move)).toList();
        return new SlotMap(owners, goal, maxRate, fewer, rules, change);
    }

    /** Returns the map after a move. The target owns the slots then. */
    SlotMap moved(Move move, int target) {
        short[] next = owners.clone();
        for (SlotRange range : move.slots()) {
            Arrays.fill(next, range.first(), range.last() + 1, (short) target);
        }
        return new SlotMap(next, goal, maxRate, without(move).moves, rules, change);
    }

    /** Returns the map after a shard without slots has left the list of shards. */
    SlotMap withoutShard(int index) {
        return new SlotMap(shifted(owners, index), shifted(goal, index), maxRate, moves, rules, change);
    }

    private static short[] shifted(short[] numbers, int removed) {
        short[] next = numbers.clone();
        for (int slot = 0; slot < next.length; slot++) {
            next[slot] -= (short) (next[slot] > removed ? 1 : 0);
        }
        return next;
    }

    /** Throws if numbers or moves do not fit the shards. */
    void check(List<Shard> shards) {
        check("a slot", owners, shards);
        check("the goal of a slot", goal, shards);
        require(moves.size() <= MAX_MOVES, moves.size() + " moves (expected: up to " + MAX_MOVES + ")");
        for (Move move : moves) {
            require(!move.isOfRules() || change != null, "move " + move.id() + " without a change of rules");
            int from = index(shards, move.from());
            int to = index(shards, move.to());
            require(from >= 0 && to >= 0 && from != to, "move " + move.id() + " between unknown shards");
            for (SlotRange range : move.slots()) {
                for (int slot = range.first(); slot <= range.last(); slot++) {
                    if (owners[slot] != from || goal[slot] != to && !move.isOfRules()) {
                        throw new MalformedException("topology: move " + move.id() + " of slot " + slot);
                    }
                }
            }
        }
        require(moves.stream().map(Move::from).distinct().count() == moves.size(), "two moves from one shard");
        require(moves.stream().map(Move::id).distinct().count() == moves.size(), "two moves of one name");
    }

    private static void check(String what, short[] numbers, List<Shard> shards) {
        require(numbers.length == Topology.SLOTS, numbers.length + " slots (expected: " + Topology.SLOTS + ")");
        int shardCount = Math.max(1, shards.size());
        for (int first = 0; first < numbers.length; first = endOfRun(numbers, first)) {
            short number = numbers[first];
            if (number < 0 || number >= shardCount) {
                throw new MalformedException("topology: " + what + " of shard " + number);
            }
        }
    }

    static int index(List<Shard> shards, String id) {
        for (int index = 0; index < shards.size(); index++) {
            if (shards.get(index).id().equals(id)) {
                return index;
            }
        }
        return -1;
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new MalformedException("topology: " + otherwise);
        }
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof SlotMap that
                && Arrays.equals(owners, that.owners)
                && Arrays.equals(goal, that.goal)
                && maxRate == that.maxRate
                && moves.equals(that.moves)
                && rules.equals(that.rules)
                && Objects.equals(change, that.change);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(owners);
    }
}
