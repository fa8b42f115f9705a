package dev.torc.commands.feature.region;

import dev.torc.commands.call.Call;
import dev.torc.commands.feature.blocking.Leases;
import dev.torc.memory.NativeBuffer;
import dev.torc.store.Change;
import dev.torc.store.Extension;
import dev.torc.store.Invalidations;
import dev.torc.store.Keyspace;
import dev.torc.store.RangeWalk;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;
import dev.torc.store.hashing.SlotSet;
import dev.torc.store.hashing.Slots;
import java.util.ArrayList;
import java.util.List;

/** REGION FORGET: drops values of which only their tag or their slot is known. All partitions are locked. */
final class ForgetCommand {
    private static final int TAGS_AT_ONCE = Call.SCRATCH_BYTES / Integer.BYTES;
    private static final int MOST_SLOTS = 256;
    private static final long SLICE_BYTES = 1 << 20;

    private ForgetCommand() {}

    static void forget(Call call) {
        if (call.is(2, "tag")) {
            tags(call);
        } else if (call.is(2, "slots") && (call.count() == 5 || call.count() == 6 && call.is(5, "tagged"))) {
            slots(call);
        } else {
            call.reply().error(RegionErrors.BAD_FORGET);
        }
    }

    private static void tags(Call call) {
        for (int i = 3; i < call.count(); i++) {
            if (!call.isInt(i)) {
                call.reply().error(RegionErrors.BAD_TAG);
                return;
            }
        }
        Invalidations invalidations = call.keyspace().invalidations();
        long number = invalidations.next(call.nowMs());
        int count = 0;
        try (NativeBuffer tags = NativeBuffer.confined(TAGS_AT_ONCE * (long) Integer.BYTES)) {
            for (int i = 3; i < call.count(); i++) {
                tags.putInt((long) count * Integer.BYTES, (int) call.integer(i));
                if (++count == TAGS_AT_ONCE || i == call.count() - 1) {
                    call.keyspace().invalidate(tags.address(), count, number, Change.Cause.REGION);
                    count = 0;
                }
            }
        }
        call.reply().ok();
    }

    private static void slots(Call call) {
        if (!isRange(call, 3, MOST_SLOTS)) {
            call.reply().error(RegionErrors.BAD_SLOTS);
            return;
        }
        LocalRegion regions = LocalRegion.of(call.server());
        RegionConfig config = regions.config();
        boolean alsoTagged = call.count() == 6;
        Extension extension = new Extension();
        List<byte[]> names = new ArrayList<>();
        Keyspace keyspace = call.keyspace();
        forEach(keyspace, (int) call.integer(3), (int) call.integer(4), (db, hash, record) -> {
            long layout = Record.layout(record);
            long name = Record.keyAddress(record, layout);
            int length = Record.keyLength(layout);
            boolean mayBeInvalidated = alsoTagged
                    && extension.read(Record.extension(record, layout)).tagCount() > 0;
            if (db == RegionCommands.DB && (mayBeInvalidated || !config.isReplicated(name, length))) {
                names.add(Record.keyToArray(record));
            }
        });
        Key key = new Key();
        ReplicateMode mode = new ReplicateMode(regions, keyspace);
        for (byte[] name : names) {
            try (NativeBuffer copy = NativeBuffer.copyOf(name)) {
                key.set(copy.address(), name.length, keyspace.hasher());
                if (config.isReplicated(key.address(), key.length())) {
                    mode.forget(keyspace.partitionOf(key), key, call.nowMs());
                } else {
                    keyspace.partitionOf(key).forget(RegionCommands.DB, key);
                }
            }
        }
        for (int i = 0; i < keyspace.partitions(); i++) { // clients may be loading old values, of missing keys too
            Leases.of(call.server())
                    .outdate(keyspace.partition(i), RegionCommands.DB, (int) call.integer(3), (int) call.integer(4));
        }
        call.reply().ok();
    }

    /** Whether two arguments from {@code i} on are the first and last of a number of slots. */
    static boolean isRange(Call call, int i, int most) {
        if (!call.isInteger(i) || !call.isInteger(i + 1)) {
            return false;
        }
        long first = call.integer(i);
        long last = call.integer(i + 1);
        return first >= 0 && first <= last && last < Slots.COUNT && last - first < most;
    }

    /** Visits all records of these slots, in all databases. Their partitions are locked. */
    static void forEach(Keyspace keyspace, int firstSlot, int lastSlot, RangeWalk.Visitor visitor) {
        RangeWalk walk = new RangeWalk(keyspace);
        long next = SlotSet.firstHash(firstSlot);
        long end = SlotSet.lastHash(lastSlot);
        long done;
        do {
            done = walk.slice(next, end, SLICE_BYTES, (int) SLICE_BYTES, visitor);
            next = done + 1;
        } while (done != end);
    }
}
