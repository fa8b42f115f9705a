package dev.torc.commands.feature.region;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.feature.region.state.KeyState;
import dev.torc.commands.feature.region.state.Stamp;
import dev.torc.store.Invalidations;
import dev.torc.store.Partition;
import dev.torc.store.Record;
import dev.torc.store.TagHistory;
import dev.torc.store.hashing.Key;
import dev.torc.store.hashing.Xxh3;
import dev.torc.store.types.ValueDigest;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Set;

/**
 * REGION RETAIN floor slots cursor list origin: ends the tagged values that another region may have invalidated, in a
 * {@link SlotWalk}.
 *
 * <p>That region no longer knows its invalidations up to the number {@code floor}. But a value that lives there has
 * outlived them all, and the list has the {@link #fingerprint}s of these. Any other value from before the floor must
 * end. The list has 8 bytes for each: first the lowest and the highest fingerprint that it speaks of, then the others
 * in ascending order.
 */
final class RetainCommand implements SlotWalk.Work {
    private static final int BOUNDS = 2;

    private final Call call;
    private final LocalRegion regions;
    private final ReplicateMode mode;
    private final long floor;
    private final long[] list;

    private RetainCommand(Call call, ReplicateMode mode) {
        this.call = call;
        this.regions = LocalRegion.of(call.server());
        this.mode = mode;
        this.floor = Math.min(call.integer(2), TagHistory.numberAt(call.nowMs() + RegionClock.MOST_AHEAD_MS));
        this.list = new long[call.length(5) / Long.BYTES];
        ByteBuffer.wrap(call.bytes(5)).asLongBuffer().get(list);
    }

    static void run(Call call, ReplicateMode mode) {
        if (!call.isInteger(2)
                || !Invalidations.isNumber(call.integer(2))
                || call.length(5) < BOUNDS * Long.BYTES
                || call.length(5) % Long.BYTES != 0) {
            throw new CommandException("ERR floor or list (expected: the number of an invalidation, and 8 bytes for"
                    + " each of two bounds and for each fingerprint)");
        }
        SlotWalk walk = new SlotWalk(call, 3, new KeyShare(call, 7));
        RetainCommand retain = new RetainCommand(call, mode);
        int origin = retain.regions.config().numbers().getOrDefault(call.text(6), 0);
        retain.regions.thirds.remember(origin, walk.slots(), retain.floor);
        walk.run(retain);
        walk.reply();
    }

    /** Returns what tells a value from all others, in every region. */
    static long fingerprint(Key key, long base) {
        return ValueDigest.mix(Xxh3.hash(key.address(), key.length()), base);
    }

    @Override
    public boolean wants(int db, long record) {
        long layout = Record.layout(record);
        return db == RegionCommands.DB
                && mode.values().hasTags(record)
                && TagHistory.numberOf(Record.extension(record, layout)) < floor
                && regions.config().isReplicated(Record.keyAddress(record, layout), Record.keyLength(layout));
    }

    @Override
    public void visit(Partition partition, Key key) {
        long nowMs = call.nowMs();
        KeyState head = mode.stamps().read(partition, key, nowMs, Set.of());
        long base = head == null ? Stamp.NONE : head.base();
        if (Stamp.ms(base) > TagHistory.timeMs(floor) || !isMissing(fingerprint(key, base))) {
            return;
        }
        regions.figures().inDoubt.increment();
        if (Stamp.region(base) == regions.config().number()) {
            mode.end(partition, key, base, nowMs); // it may be on its way to a third region
        } else {
            mode.forget(partition, key, nowMs);
        }
    }

    private boolean isMissing(long fingerprint) {
        return fingerprint >= list[0]
                && fingerprint <= list[1]
                && Arrays.binarySearch(list, BOUNDS, list.length, fingerprint) < 0;
    }
}
