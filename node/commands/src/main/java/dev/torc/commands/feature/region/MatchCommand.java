package dev.torc.commands.feature.region;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.feature.blocking.Leases;
import dev.torc.commands.feature.caching.PatternInvalidations;
import dev.torc.protocol.text.Glob;
import dev.torc.store.Keyspace;
import dev.torc.store.Partition;
import dev.torc.store.Record;
import dev.torc.store.hashing.Homes;
import dev.torc.store.hashing.Key;
import dev.torc.store.hashing.KeySelection;
import dev.torc.store.hashing.Slots;
import dev.torc.store.hashing.WholeDatabases;

/**
 * REGION MATCH pattern time slots cursor origin: follows another region's INVALIDATE MATCH, in a {@link SlotWalk}. For
 * a single slot the reply is only the cursor, which is 0 at the end.
 *
 * <p>The option {@code HOMES slots rules} limits the walk to the keys that a shard of the origin has under its rules.
 */
final class MatchCommand implements SlotWalk.Work {
    private static final int OPTIONS = 7;
    private static final int HOMES_WORDS = 3;

    private final Call call;
    private final LocalRegion regions;
    private final byte[] pattern;
    private final long asOfMs;
    private final KeySelection keys;

    private MatchCommand(Call call, LocalRegion regions, KeySelection keys) {
        this.call = call;
        this.keys = keys;
        this.regions = regions;
        this.pattern = call.bytes(2);
        this.asOfMs = Math.min(call.integer(3), call.nowMs() + RegionClock.MOST_AHEAD_MS - 1);
    }

    static void match(Call call) {
        LocalRegion regions = LocalRegion.of(call.server());
        if (!regions.config().isOn()) {
            throw new CommandException(RegionErrors.NO_REGION);
        }
        if (call.length(2) > PatternInvalidations.PATTERN_MAX || !call.isInteger(3) || call.integer(3) < 0) {
            throw new CommandException("ERR pattern or time (expected: at most " + PatternInvalidations.PATTERN_MAX
                    + " bytes, and Unix milliseconds)");
        }
        boolean hasHomes = call.count() >= OPTIONS + HOMES_WORDS && call.is(OPTIONS, "homes");
        SlotWalk walk = new SlotWalk(call, 4, new KeyShare(call, hasHomes ? OPTIONS + HOMES_WORDS : OPTIONS));
        MatchCommand match = new MatchCommand(call, regions, hasHomes ? keysOfOrigin(call) : KeySelection.ALL);
        match.remember();
        walk.run(match);
        if (call.isInteger(4)) {
            call.reply().integer(walk.cursor());
        } else {
            walk.reply();
        }
    }

    private static KeySelection keysOfOrigin(Call call) {
        try {
            return Homes.of(WholeDatabases.NONE, call.text(OPTIONS + 2)).select(KeyShare.slotsIn(call, OPTIONS + 1));
        } catch (IllegalArgumentException e) {
            throw new CommandException("ERR " + e.getMessage());
        }
    }

    private void remember() {
        PastPatterns past = regions.matched.past();
        int origin = regions.config().numbers().getOrDefault(call.text(6), PastPatterns.OWN);
        if (past.isNew(origin, pattern, asOfMs, call.nowMs())) {
            call.keyspace().runAllLocked(() -> {
                past.remember(origin, pattern, asOfMs, call.nowMs());
                // Loads count as later than the remembered patterns.
                Leases.of(call.server()).outdate(call.keyspace(), RegionCommands.DB, pattern);
            });
        }
    }

    @Override
    public void enter(Partition partition) {
        regions.clock.saw(MatchedKeys.stampBehind(asOfMs));
        Leases.of(call.server()).outdate(partition, RegionCommands.DB, pattern);
    }

    @Override
    public boolean wants(int db, long record) {
        long layout = Record.layout(record);
        long key = Record.keyAddress(record, layout);
        int length = Record.keyLength(layout);
        return (db == RegionCommands.DB || db == Keyspace.HIDDEN)
                && Glob.matches(pattern, key, length, false)
                && keys.has(db, Slots.of(key, length), key, length);
    }

    @Override
    public void visit(Partition partition, Key key) {
        regions.matched.follow(partition, key, asOfMs, call.nowMs());
    }
}
