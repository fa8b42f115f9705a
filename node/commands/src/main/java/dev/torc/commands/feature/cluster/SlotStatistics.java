package dev.torc.commands.feature.cluster;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.Options;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.feature.stats.CommandStats;
import dev.torc.commands.feature.stats.LoopStats;
import dev.torc.commands.feature.stats.SlotCosts;
import dev.torc.protocol.reply.Errors;
import dev.torc.protocol.reply.Reply;
import dev.torc.settings.SlotStatsSetting;
import dev.torc.store.SlotCounts;
import dev.torc.store.hashing.Slots;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;

/** CLUSTER SLOT-STATS: the keys of this node's slots in all databases, and on request their memory, time and bytes. */
final class SlotStatistics {
    private final Call call;
    private final ClusterView view;

    /** The figures that the settings allow, by their names and in the order of the reply. */
    private final Map<String, IntToLongFunction> figures = new LinkedHashMap<>();

    private long[] keys = {};

    private SlotStatistics(Call call, ClusterView view) {
        this.call = call;
        this.view = view;
        SlotStatsSetting setting = call.server().settings().cluster.slotStats;
        figures.put("key-count", slot -> keys[slot]);
        if (setting.shows("mem")) {
            figures.put(
                    "memory-bytes",
                    slot -> keys[slot] == 0 ? 0 : call.keyspace().walks().bytesInSlot(slot, call.nowMs()));
        }
        if (setting.shows("cpu")) {
            figures.put("cpu-usec", slot -> overLoops(slot, SlotCosts.Kind.NANOSECONDS) / 1000);
        }
        if (setting.shows("net")) {
            figures.put("network-bytes-in", slot -> overLoops(slot, SlotCosts.Kind.REQUEST_BYTES));
            figures.put("network-bytes-out", slot -> overLoops(slot, SlotCosts.Kind.REPLY_BYTES));
        }
    }

    static void reply(Call call, ClusterView view) {
        if (call.count() == 5 && call.is(2, "slotsrange")) {
            new SlotStatistics(call, view).range();
        } else if (call.is(2, "orderby")) {
            new SlotStatistics(call, view).ordered();
        } else {
            call.reply().error(Errors.wrongSubcommandArity(call.text(1), "CLUSTER"));
        }
    }

    private void range() {
        int first = SlotKeys.requireSlot(call, 3);
        int last = SlotKeys.requireSlot(call, 4);
        if (first > last) {
            call.reply().error("ERR Start slot number " + first + " is greater than end slot number " + last);
        } else {
            keys = SlotCounts.of(call.keyspace(), first, last);
            show(IntStream.rangeClosed(first, last).filter(view::has).boxed().toList());
        }
    }

    private void ordered() {
        String name = call.text(3).toLowerCase(Locale.ROOT);
        IntToLongFunction figure = figures.get(name);
        if (figure == null) {
            throw new CommandException(ClusterErrors.UNKNOWN_METRIC);
        }
        long limit = Slots.COUNT;
        int limits = 0;
        int orders = 0;
        boolean ascending = false;
        for (int i = 4; i < call.count(); i++) {
            if (call.is(i, "limit") && i + 1 < call.count()) {
                limits++;
                limit = Options.between(call, ++i, 1, Slots.COUNT, ClusterErrors.BAD_LIMIT);
            } else if (call.is(i, "asc") || call.is(i, "desc")) {
                orders++;
                ascending = call.is(i, "asc");
            } else {
                throw new CommandException(Errors.SYNTAX);
            }
            if (limits > 1 || orders > 1) {
                throw new CommandException(ClusterErrors.REPEATED_FILTER);
            }
        }
        showSorted(name, figure, ascending ? 1 : -1, limit);
    }

    /**
     * Reads the figure once for order and reply, as commands go on changing it. Equal slots come in ascending order.
     */
    private void showSorted(String name, IntToLongFunction figure, int sign, long limit) {
        keys = SlotCounts.of(call.keyspace(), 0, Slots.COUNT - 1);
        long[] values = new long[Slots.COUNT];
        Arrays.setAll(values, slot -> view.has(slot) ? figure.applyAsLong(slot) : 0);
        figures.put(name, slot -> values[slot]);
        show(IntStream.range(0, Slots.COUNT)
                .filter(view::has)
                .boxed()
                .sorted(Comparator.comparingLong(slot -> sign * values[slot]))
                .limit(limit)
                .toList());
    }

    private void show(List<Integer> slots) {
        Reply reply = call.reply();
        reply.array(slots.size());
        for (int slot : slots) {
            reply.array(2);
            reply.integer(slot);
            reply.map(figures.size());
            figures.forEach((name, figure) -> reply.field(name, figure.applyAsLong(slot)));
        }
    }

    private long overLoops(int slot, SlotCosts.Kind kind) {
        long sum = 0;
        for (CommandStats loop : LoopStats.of(call.server()).all()) {
            sum += loop.slots().of(slot, kind);
        }
        return sum;
    }
}
