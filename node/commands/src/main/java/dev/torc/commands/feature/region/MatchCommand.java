package dev.torc.commands.feature.region;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.environment.Cluster;
import dev.torc.commands.call.state.StateKey;
import dev.torc.commands.feature.caching.PatternInvalidations;
import dev.torc.commands.feature.interest.Leases;
import dev.torc.protocol.text.Glob;
import dev.torc.store.Key;
import dev.torc.store.Keyspace;
import dev.torc.store.Partition;
import dev.torc.store.RangeWalk;
import dev.torc.store.Record;
import dev.torc.store.SlotSet;
import dev.torc.store.Slots;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * REGION MATCH pattern time slot cursor origin: follows another region's INVALIDATE MATCH in a slice of one slot.
 * Replies with the next cursor, or 0 at the slot's end. So the relay knows when the pattern is done, and nothing waits
 * here for a failover to carry it on. Locks as it goes. One per event loop.
 */
final class MatchCommand {
    private static final StateKey<Call, MatchCommand> KEY = new StateKey<>(MatchCommand::new);
    private static final int SLICE_BYTES = 64 << 10;

    private final LocalRegion regions;
    private final MatchedKeys matched;
    private final NativeText names = new NativeText();
    private final Key key = new Key();

    private MatchCommand(Call call) {
        this.regions = LocalRegion.of(call.server());
        this.matched = regions.matched;
    }

    static void match(Call call) {
        call.states().get(KEY).run(call);
    }

    private void run(Call call) {
        if (!regions.config().isOn()) {
            call.reply().error(RegionErrors.NO_REGION);
        } else if (call.length(2) > PatternInvalidations.PATTERN_MAX || !call.isInteger(3) || call.integer(3) < 0) {
            call.reply()
                    .error("ERR pattern or time (expected: at most " + PatternInvalidations.PATTERN_MAX
                            + " bytes, and Unix milliseconds)");
        } else if (!call.isInteger(4) || call.integer(4) < 0 || call.integer(4) >= Slots.COUNT) {
            call.reply().error(RegionErrors.BAD_SLOT);
        } else if (!call.isInteger(5) || call.integer(5) < 0) {
            call.reply().error(RegionErrors.BAD_CURSOR);
        } else {
            long asOfMs = Math.min(call.integer(3), call.nowMs() + RegionClock.MOST_AHEAD_MS - 1);
            remember(call, asOfMs);
            int slot = (int) call.integer(4);
            Partition partition = call.keyspace().partitionOf(SlotSet.firstHash(slot));
            partition.lock();
            try {
                slice(call, partition, slot, asOfMs);
            } finally {
                partition.unlock();
            }
        }
    }

    private void remember(Call call, long asOfMs) {
        int origin = regions.config().numbers().getOrDefault(call.text(6), PastPatterns.OWN);
        if (matched.past().isNew(origin, call.bytes(2), asOfMs, call.nowMs())) {
            call.keyspace().lockAll();
            try {
                matched.past().remember(origin, call.bytes(2), asOfMs, call.nowMs());
                // Loads count as later than the remembered patterns.
                Leases.of(call.server()).outdate(call.keyspace(), RegionCommands.DB, call.bytes(2));
            } finally {
                call.keyspace().unlockAll();
            }
        }
    }

    private void slice(Call call, Partition partition, int slot, long asOfMs) {
        Cluster cluster = call.server().cluster();
        if (cluster != null && !cluster.view().leads(slot)) {
            call.reply().error("TRYAGAIN slot " + slot + " is moving, or is another shard's");
            return;
        }
        byte[] pattern = call.bytes(2);
        regions.clock.saw(MatchedKeys.stampBehind(asOfMs));
        Leases.of(call.server()).outdate(partition, RegionCommands.DB, pattern);
        Set<String> found = new LinkedHashSet<>();
        long first = SlotSet.firstHash(slot);
        long end = SlotSet.lastHash(slot);
        RangeWalk.Visitor finder = (db, _, record) -> {
            long layout = Record.layout(record);
            if ((db == RegionCommands.DB || db == Keyspace.HIDDEN)
                    && Glob.matches(pattern, Record.keyAddress(record, layout), Record.keyLength(layout), false)) {
                found.add(NativeText.latin1(Record.keyToArray(record)));
            }
        };
        long from = first + withinThisProcess(call);
        long done = new RangeWalk(call.keyspace()).slice(from, end, SLICE_BYTES, SLICE_BYTES, finder);
        for (String name : found) {
            key.set(names.of(name), name.length(), call.keyspace().hasher());
            matched.follow(partition, key, asOfMs, call.nowMs());
        }
        call.reply().integer(done == end ? 0 : mark(call) | done + 1 - first);
    }

    /** Returns where the cursor points. Another process orders the keys differently, so its cursor begins anew. */
    private static long withinThisProcess(Call call) {
        long cursor = call.integer(5);
        return (cursor & ~SlotSet.lastHash(0)) == mark(call) ? cursor & SlotSet.lastHash(0) : 0;
    }

    /** Returns the upper bits of this process's cursors. They follow from the seed of its hashes. */
    private static long mark(Call call) {
        long seeded = call.keyspace().hasher().hash(call.address(2), call.length(2)) & SlotSet.lastHash(0);
        return seeded * (Slots.COUNT / 2) & ~SlotSet.lastHash(0);
    }
}
