package dev.torc.commands.data.sortedset;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.Options;
import dev.torc.commands.data.collection.Difference;
import dev.torc.commands.data.collection.EntriesReply;
import dev.torc.commands.data.collection.Stores;
import dev.torc.protocol.reply.Errors;
import dev.torc.protocol.reply.Reply;
import dev.torc.protocol.text.Numbers;
import dev.torc.store.CollectionBuffer;
import dev.torc.store.Record;
import dev.torc.values.Collection;
import dev.torc.values.CollectionBuilder;
import dev.torc.values.Kind;
import java.util.Arrays;
import java.util.Comparator;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** ZUNION, ZINTER, ZDIFF, their STORE forms and ZINTERCARD. Members of plain sets count with the score 1. */
final class Combination {
    enum Operation {
        UNION,
        INTERSECTION,
        DIFFERENCE
    }

    private enum Aggregate {
        SUM,
        MIN,
        MAX,

        /** Sums the weights of the sets that have the member, whatever its scores are. */
        COUNT;

        double of(double a, double b) {
            return switch (this) {
                case SUM, COUNT -> orZero(a + b);
                case MIN -> b < a ? b : a;
                case MAX -> b > a ? b : a;
            };
        }
    }

    private record Input(Collection set, double weight) {}

    private final Call call;
    private final Operation operation;
    private final int numkeys;
    private final boolean onlyCounts;
    private Input[] inputs = new Input[0];
    private Aggregate aggregate = Aggregate.SUM;
    private boolean withScores;
    private long limit;

    private Combination(Call call, Operation operation, int numkeys, boolean onlyCounts) {
        this.call = call;
        this.operation = operation;
        this.numkeys = numkeys;
        this.onlyCounts = onlyCounts;
    }

    static void reply(Call call, Operation operation) {
        Combination combination = new Combination(call, operation, 1, false);
        combination.read();
        combination.finish(combination::reply);
    }

    /** Returns the inputs' collections in the order of the arguments. */
    private Collection[] sets() {
        return Arrays.stream(inputs).map(Input::set).toArray(Collection[]::new);
    }

    /** Returns how many members the operation visits. */
    private long visited() {
        LongStream counts = Arrays.stream(inputs).mapToLong(input -> input.set.count());
        long visited = switch (operation) {
            case UNION -> counts.sum();
            case INTERSECTION -> counts.min().orElseThrow();
            case DIFFERENCE -> Difference.work(sets());
        };
        return limit > 0 ? Math.min(limit, visited) : visited;
    }

    /** Passes on the result, now or after the partitions are unlocked. */
    private void finish(Consumer<Collection> to) {
        call.finish(sets(), visited(), sets -> to.accept(result(sets).collection()));
    }

    private void reply(Collection result) {
        Reply reply = call.reply();
        EntriesReply.EntryWriter writer = RangeCommand.beginReply(reply, result.count(), withScores);
        for (int i = 0; i < result.count(); i++) {
            writer.write(reply, result, result.entry(i));
        }
    }

    static void store(Call call, Operation operation) {
        Combination combination = new Combination(call, operation, 2, false);
        combination.read();
        Stores.build(call, 1, combination.sets(), combination.visited(), combination::result);
    }

    static void count(Call call) {
        Combination combination = new Combination(call, Operation.INTERSECTION, 1, true);
        combination.read();
        call.finish(combination.sets(), combination.visited(), sets -> {
            combination.use(sets);
            call.reply().integer(combination.intersect(null));
        });
    }

    // ---- arguments

    private void read() {
        long keys = call.requireInteger(numkeys);
        if (keys < 1) {
            throw new CommandException(SortedSetErrors.noInputKey(call.spec().fullName()));
        }
        if (keys > call.count() - numkeys - 1) {
            throw new CommandException(Errors.SYNTAX);
        }
        inputs = new Input[(int) keys];
        for (int i = 0; i < keys; i++) {
            inputs[i] = new Input(open(numkeys + 1 + i), 1);
        }
        for (int i = numkeys + 1 + (int) keys; i < call.count(); ) {
            i = readOption(i);
        }
    }

    private Collection open(int i) {
        long record = call.findView(call.key(i));
        int type = record == 0 ? Record.SORTED_SET : Record.type(record);
        if (type != Record.SORTED_SET && type != Record.SET) {
            throw new CommandException(Errors.WRONG_TYPE);
        }
        return call.open(call.key(i), type, record);
    }

    /** Reads the option that starts at argument {@code i}. Returns where the next one starts. */
    private int readOption(int i) {
        int left = call.count() - i;
        boolean weighs = operation != Operation.DIFFERENCE && !onlyCounts;
        if (weighs && left > inputs.length && call.is(i, "weights")) {
            for (int k = 0; k < inputs.length; k++) {
                double weight = Numbers.parseDouble(call.address(i + 1 + k), call.length(i + 1 + k));
                if (Double.isNaN(weight)) {
                    throw new CommandException(SortedSetErrors.WEIGHT_NOT_A_FLOAT);
                }
                inputs[k] = new Input(inputs[k].set, weight);
            }
            return i + 1 + inputs.length;
        }
        if (weighs && left >= 2 && call.is(i, "aggregate")) {
            aggregate = Options.oneOf(call, i + 1, Aggregate.values(), Errors.SYNTAX);
            return i + 2;
        } else if (numkeys == 1 && !onlyCounts && call.is(i, "withscores")) {
            withScores = true;
            return i + 1;
        } else if (onlyCounts && left >= 2 && call.is(i, "limit")) {
            limit = Options.atLeast(call, i + 1, 0, Errors.LIMIT_NEGATIVE);
            return i + 2;
        }
        throw new CommandException(Errors.SYNTAX);
    }

    // ---- the result

    /** @param sets {@link #sets}, or copies of them */
    private void use(Collection[] sets) {
        Arrays.setAll(inputs, i -> new Input(sets[i], inputs[i].weight));
        if (operation != Operation.DIFFERENCE) {
            // As Redis does: sums of fractions depend on their order.
            Arrays.sort(inputs, Comparator.comparingInt(input -> input.set.count()));
        }
    }

    private CollectionBuffer result(Collection[] sets) {
        use(sets);
        CollectionBuffer buffer = call.newCollection();
        buffer.begin(Record.SORTED_SET);
        collect(buffer.builder());
        Collection to = buffer.builder().end();
        if (numkeys == 2) {
            storeNoNegativeZeros(to);
        }
        return buffer;
    }

    /** Turns scores of -0, which weights may cause, into 0. Replies show -0, but keys never store it. */
    private static void storeNoNegativeZeros(Collection to) {
        for (int i = to.countBelow(0, false); i < to.count() && to.score(to.entry(i)) == 0; i++) {
            to.clearSign(i);
        }
    }

    private void collect(CollectionBuilder to) {
        switch (operation) {
            case UNION -> {
                to.mergeScores(aggregate::of);
                for (Input input : inputs) {
                    Collection set = input.set;
                    for (int i = set.next(0); i >= 0; i = set.next(i + 1)) {
                        long entry = set.entry(i);
                        to.add(set, entry, orZero(score(input, entry)));
                    }
                }
            }
            case INTERSECTION -> intersect(to);
            case DIFFERENCE ->
                Difference.collect(sets(), to, entry -> to.add(inputs[0].set, entry, score(inputs[0], entry)));
        }
    }

    /** Returns the number of common members, and adds them to a collection if there is one. */
    private int intersect(@Nullable CollectionBuilder to) {
        Collection least = inputs[0].set;
        int count = 0;
        for (int i = least.next(0); i >= 0; i = least.next(i + 1)) {
            long entry = least.entry(i);
            double score = orZero(score(inputs[0], entry));
            boolean common = true;
            for (int k = 1; k < inputs.length && common; k++) {
                long found = inputs[k].set.find(least.name(entry), least.nameLength(entry));
                common = found != 0;
                if (common) {
                    score = aggregate.of(score, score(inputs[k], found));
                }
            }
            if (common && to != null) {
                to.add(least, entry, score);
            }
            if (common && ++count == limit) {
                break;
            }
        }
        return count;
    }

    private double score(Input input, long entry) {
        boolean isScored = input.set.kind() == Kind.SORTED_SET && aggregate != Aggregate.COUNT;
        return input.weight * (isScored ? input.set.score(entry) : 1);
    }

    /** Returns 0 for NaN: infinity times 0, and infinities of both signs added, count as 0. */
    private static double orZero(double score) {
        return Double.isNaN(score) ? 0 : score;
    }
}
