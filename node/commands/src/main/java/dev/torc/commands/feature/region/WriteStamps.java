package dev.torc.commands.feature.region;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandHandler;
import dev.torc.commands.call.spec.Trait;
import dev.torc.commands.call.state.StateKey;
import dev.torc.commands.feature.region.state.Element;
import dev.torc.commands.feature.region.state.KeyState;
import dev.torc.commands.feature.region.state.Stamp;
import dev.torc.protocol.text.Numbers;
import dev.torc.store.Key;
import dev.torc.store.Partition;
import dev.torc.store.Record;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Runs commands, and gives a stamp to what they have written to keys in replicate mode. One per event loop.
 *
 * <p>INCR and its kin add to this region's part of a counter. Changes of sets, sorted sets and hashes concern the
 * changed elements. All other writes replace the value as a whole.
 */
public final class WriteStamps {
    private static final StateKey<Call, WriteStamps> KEY =
            new StateKey<>(call -> new WriteStamps(LocalRegion.of(call.server()), call));

    private final LocalRegion regions;
    private final ReplicateMode mode;
    private final HomeRegions homes;
    private final NativeText name = new NativeText();
    private final Key key = new Key();

    private WriteStamps(LocalRegion regions, Call call) {
        this.regions = regions;
        this.mode = new ReplicateMode(regions, call.keyspace());
        this.homes = new HomeRegions(regions);
    }

    /** Runs a command that writes, under its locks. */
    public static void run(Call call, CommandHandler handler) {
        call.states().get(KEY).runAndStamp(call, handler);
    }

    private void runAndStamp(Call call, CommandHandler handler) {
        String refusal = homes.refusal(call);
        if (refusal != null) {
            call.reply().error(refusal);
            return;
        }
        OwnWrites.OfThread noted = regions.writes.ofThread();
        boolean isInner = noted.isOpen;
        noted.isOpen = true;
        try {
            handler.run(call);
        } finally {
            noted.isOpen = false; // what follows are no commands
            try {
                noted.take().forEach(write -> stamp(call, write));
            } finally {

                noted.isOpen = isInner;
            }
        }
    }

    private void stamp(Call call, UnstampedWrite write) {
        key.set(name.of(write.key), write.key.length, call.keyspace().hasher());
        stamp(call, call.partition(key), write);
    }

    private void stamp(Call call, Partition partition, UnstampedWrite write) {
        long nowMs = call.nowMs();
        long record = mode.values().find(partition, key, nowMs);
        int type = record == 0 ? write.type : Record.plainType(record);
        KeyState before = before(partition, record, write, nowMs);
        long stamp = regions.clock.next(nowMs, regions.config().number(), before.newest());
        boolean mayGrow = before.type() == type || before.type() == KeyState.DELETED;
        boolean isTagged = write.isExtension && call.spec().has(Trait.RETAGS);
        if (record != 0 && write.isWhole && mayGrow && isSum(call)) {
            add(call, partition, record, before, stamp);
        } else if (write.isWhole || isTagged || !mayGrow) {
            KeyState stored = record == 0
                    ? KeyState.deleted(stamp)
                    : KeyState.stored(stamp, type, null, "", Record.expireAtMs(record, Record.layout(record)));
            write(partition, stored, nowMs);
        } else if (!write.elements.isEmpty()) {
            Map<String, Element> changes = elements(partition, record, write.elements, stamp);
            KeyState after = withExpiry(before.changed(type, changes), record, stamp);
            if (before.type() == type) {
                mode.stamps().change(partition, key, after, mode.forgetAtMs(partition, key, after, nowMs), nowMs);
            } else {
                write(partition, after, nowMs);
            }
        } else if (write.isExpiry) {
            KeyState after = withExpiry(before, record, stamp);
            if (StampRecords.hasElements(type)) {
                mode.stamps().change(partition, key, after, mode.forgetAtMs(partition, key, after, nowMs), nowMs);
            } else {
                write(partition, after, nowMs);
            }
        }
    }

    /** Returns what was known of the key, without its value. */
    private KeyState before(Partition partition, long record, UnstampedWrite write, long nowMs) {
        KeyState known = mode.stamps().read(partition, key, nowMs, write.elements);
        if (known != null) {
            return mode.stamps().hasLostTaggedString(partition, key, record, nowMs)
                    ? KeyState.deleted(known.base() + 1) // all regions find the same stamp, so new counts add up
                    : known.current(nowMs);
        }
        return record == 0
                ? KeyState.UNKNOWN
                : KeyState.stored(Stamp.NONE, Record.plainType(record), null, "", Record.NEVER);
    }

    private void write(Partition partition, KeyState state, long nowMs) {
        mode.stamps().write(partition, key, state, mode.forgetAtMs(partition, key, state, nowMs), nowMs);
    }

    /** Notes the key's expiry time, if that is another one than before. */
    private static KeyState withExpiry(KeyState state, long record, long stamp) {
        long expireAtMs = record == 0 ? Record.NEVER : Record.expireAtMs(record, Record.layout(record));
        return record == 0 || expireAtMs == state.expiry().atMs() ? state : state.expiring(stamp, expireAtMs);
    }

    private static boolean isSum(Call call) {
        return call.spec().has(Trait.ADDS) || call.spec().has(Trait.SUBTRACTS);
    }

    private void add(Call call, Partition partition, long record, KeyState before, long stamp) {
        long by = call.count() == 2 ? 1 : Numbers.parseLong(call.address(2), call.length(2));
        by = call.spec().has(Trait.SUBTRACTS) ? -by : by;
        long after = Long.parseLong(mode.values().text(partition, record));
        KeyState added =
                withExpiry(before.added(Record.STRING, Stamp.region(stamp), stamp, by, after - by), record, stamp);
        String total = added.text();
        if (total != null && !total.equals(Long.toString(after))) {
            // The value had been evicted. Other regions still know it.
            mode.values().storeText(partition, key, total, "", added.expiry().atMs(), call.nowMs());
        }
        write(partition, added, call.nowMs());
    }

    private Map<String, Element> elements(Partition partition, long record, Set<String> names, long stamp) {
        Map<String, Element> there = record == 0 ? Map.of() : mode.values().elements(partition, record, names);
        Map<String, Element> changes = new HashMap<>();
        for (String each : names) {
            Element element = there.get(each);
            changes.put(each, element == null ? Element.removed(stamp) : new Element(stamp, true, element.score(), ""));
        }
        return changes;
    }
}
