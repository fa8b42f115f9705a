package dev.torc.commands.data.set;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.Options;
import dev.torc.commands.data.collection.Difference;
import dev.torc.commands.data.collection.Elements;
import dev.torc.commands.data.collection.SetOrder;
import dev.torc.commands.data.collection.Stores;
import dev.torc.protocol.reply.Errors;
import dev.torc.store.CollectionBuffer;
import dev.torc.store.Partition.Access;
import dev.torc.store.Record;
import dev.torc.values.Collection;
import dev.torc.values.CollectionBuilder;
import java.util.Arrays;

/** Intersections, unions and differences of sets. A missing key is an empty set. */
final class SetOperations {
    enum Operation {
        INTERSECTION,
        UNION,
        DIFFERENCE
    }

    private SetOperations() {}

    static void reply(Call call, Operation operation) {
        Collection[] sets = open(call, 1, call.count() - 1);
        call.finish(sets, visited(operation, sets), copies -> {
            Collection set = result(call, operation, copies).collection();
            call.reply().set(set.count());
            SetOrder.forEach(set, entry -> Elements.replyName(call.reply(), set, entry));
        });
    }

    /** Returns how many members the operation visits. */
    private static long visited(Operation operation, Collection[] sets) {
        return switch (operation) {
            case INTERSECTION -> least(sets).count();
            case UNION -> Arrays.stream(sets).mapToLong(Collection::count).sum();
            case DIFFERENCE -> Difference.work(sets);
        };
    }

    static void store(Call call, Operation operation) {
        Collection[] sets = open(call, 2, call.count() - 2);
        Stores.build(call, 1, sets, visited(operation, sets), inputs -> result(call, operation, inputs));
    }

    /** SINTERCARD. */
    static void count(Call call) {
        long keys = Options.atLeast(call, 1, 1, Errors.NUMKEYS_NOT_POSITIVE);
        if (keys > call.count() - 2) {
            throw new CommandException(Errors.TOO_MANY_NUMKEYS);
        }
        long limit = 0;
        for (int i = (int) keys + 2; i < call.count(); i += 2) {
            if (!call.is(i, "limit") || i + 1 == call.count()) {
                throw new CommandException(Errors.SYNTAX);
            }
            limit = Options.atLeast(call, i + 1, 0, Errors.LIMIT_NEGATIVE);
        }
        Collection[] sets = open(call, 2, (int) keys);
        long most = limit == 0 ? Long.MAX_VALUE : limit;
        call.finish(sets, Math.min(most, least(sets).count()), copies -> {
            int[] found = new int[1];
            intersect(copies, (set, entry) -> ++found[0] < most);
            call.reply().integer(found[0]);
        });
    }

    /** Opens the sets among the arguments. */
    private static Collection[] open(Call call, int first, int keys) {
        Collection[] sets = new Collection[keys];
        for (int i = 0; i < keys; i++) {
            sets[i] = call.open(call.key(first + i), Record.SET, Access.READ);
        }
        return sets;
    }

    private static CollectionBuffer result(Call call, Operation operation, Collection[] sets) {
        CollectionBuffer buffer = call.newCollection();
        buffer.begin(Record.SET);
        CollectionBuilder result = buffer.builder();
        switch (operation) {
            case INTERSECTION ->
                intersect(sets, (set, entry) -> {
                    result.add(set, entry, 0);
                    return true;
                });
            case UNION -> {
                for (Collection set : sets) {
                    for (int i = set.next(0); i >= 0; i = set.next(i + 1)) {
                        result.add(set, set.entry(i), 0);
                    }
                }
            }
            case DIFFERENCE -> Difference.collect(sets, result, entry -> result.add(sets[0], entry, 0));
        }
        result.end();
        return buffer;
    }

    private static Collection least(Collection[] sets) {
        Collection least = sets[0];
        for (Collection set : sets) {
            least = set.count() < least.count() ? set : least;
        }
        return least;
    }

    private interface Visitor {
        /** Visits a member that all sets have. Returns false if no more are wanted. */
        boolean visit(Collection set, long entry);
    }

    /** Visits each member of the smallest set that all other sets have too. */
    private static void intersect(Collection[] sets, Visitor to) {
        Collection least = least(sets);
        for (int i = least.next(0); i >= 0; i = least.next(i + 1)) {
            long entry = least.entry(i);
            boolean common = true;
            for (int s = 0; s < sets.length && common; s++) {
                common = sets[s] == least || sets[s].contains(least.name(entry), least.nameLength(entry));
            }
            if (common && !to.visit(least, entry)) {
                return;
            }
        }
    }
}
