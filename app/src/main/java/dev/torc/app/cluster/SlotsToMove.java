package dev.torc.app.cluster;

import dev.torc.terminal.Json;
import dev.torc.terminal.TextTable;
import dev.torc.topology.Topology;
import dev.torc.topology.Topology.SlotRange;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The slots that a cluster still has to move, by source and target shard. */
final class SlotsToMove {
    private record Pair(int from, int to) {}

    private final Topology topology;
    private final Map<Pair, List<SlotRange>> slots = new LinkedHashMap<>();

    SlotsToMove(Topology topology) {
        this.topology = topology;
        for (int slot = 0; slot < Topology.SLOTS && !topology.isBalanced(); slot++) {
            if (topology.owner(slot) != topology.goal(slot)) {
                add(
                        slots.computeIfAbsent(
                                new Pair(topology.owner(slot), topology.goal(slot)), pair -> new ArrayList<>()),
                        slot);
            }
        }
    }

    private static void add(List<SlotRange> ranges, int slot) {
        if (!ranges.isEmpty() && ranges.getLast().last() == slot - 1) {
            ranges.set(ranges.size() - 1, new SlotRange(ranges.getLast().first(), slot));
        } else {
            ranges.add(new SlotRange(slot, slot));
        }
    }

    int count() {
        return slots.values().stream().mapToInt(SlotRange::count).sum();
    }

    private String id(int shard) {
        return topology.shards().get(shard).id();
    }

    List<String> lines() {
        TextTable table = TextTable.ofWords().row("from", "to", "slots");
        slots.forEach(
                (pair, ranges) -> table.row(id(pair.from), id(pair.to), Integer.toString(SlotRange.count(ranges))));
        return slots.isEmpty() ? List.of("No slot has to move.") : table.lines();
    }

    List<Object> data() {
        List<Object> moves = new ArrayList<>();
        slots.forEach((pair, ranges) -> moves.add(new Json()
                .put("from", id(pair.from))
                .put("to", id(pair.to))
                .put("count", SlotRange.count(ranges))
                .put("slots", ReportData.ranges(ranges))));
        return moves;
    }
}
