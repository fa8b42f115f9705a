package dev.torc.member;

import dev.torc.slots.LeavingSlots;
import dev.torc.slots.MovingSlots;
import dev.torc.store.hashing.SlotSet;
import dev.torc.topology.Move;
import dev.torc.topology.SlotTransfers;
import dev.torc.topology.Topology;
import dev.torc.topology.Topology.SlotRange;
import java.util.BitSet;
import java.util.List;
import java.util.function.Supplier;

/**
 * Applies the cluster's decisions to the data of moving slots.
 *
 * @param encrypted whether links to primaries use TLS
 * @param topology returns the topology that the decisions were made by
 */
record ShardSlots(MovingSlots slots, boolean encrypted, Supplier<Topology> topology) implements SlotTransfers {
    static SlotSet set(List<SlotRange> ranges) {
        BitSet set = new BitSet();
        ranges.forEach(range -> set.set(range.first(), range.last() + 1));
        return SlotSet.of(set);
    }

    @Override
    public void own(List<SlotRange> owned, List<Fetch> fetches) {
        slots.place(topology.get().placement());
        slots.own(set(owned), fetches.stream().map(this::fetch).toList());
    }

    private MovingSlots.Fetch fetch(Fetch fetch) {
        Move move = fetch.move();
        return new MovingSlots.Fetch(
                move.id(),
                set(move.slots()),
                fetch.source().host(),
                fetch.source().linkPort(encrypted),
                fetch.sourceEpoch(),
                move.maxRate(),
                topology.get().placementOf(move));
    }

    @Override
    public void rest() {
        slots.rest();
    }

    @Override
    public void confirmWith(List<String> processes) {
        slots.confirmWith(processes);
    }

    @Override
    public Progress progress(Move move) {
        LeavingSlots.Progress now = slots.leaving().progress(move.id());
        Stage stage = switch (now.stage()) {
            case WAITING -> Stage.WAITING;
            case COPYING -> Stage.COPYING;
            case READY -> Stage.READY;
            case SEALED -> Stage.SEALED;
        };
        return new Progress(stage, now.targetEpoch(), now.keys(), now.bytes(), now.totalBytes());
    }

    @Override
    public void hold(Move move) {
        slots.leaving().hold(move.id(), set(move.slots()));
    }

    @Override
    public void release(Move move) {
        slots.leaving().release(move.id());
    }
}
