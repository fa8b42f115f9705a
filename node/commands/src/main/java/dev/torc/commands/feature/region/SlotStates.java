package dev.torc.commands.feature.region;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.Options;
import dev.torc.commands.call.TurnWrites;
import dev.torc.commands.feature.region.state.KeyState;
import dev.torc.commands.feature.region.state.Stamp;
import dev.torc.store.Keyspace;
import dev.torc.store.Partition;
import dev.torc.store.RangeWalk;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;
import dev.torc.store.hashing.SlotSet;
import dev.torc.store.hashing.Slots;
import dev.torc.store.hashing.Xxh3;
import dev.torc.store.types.ValueDigest;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * REGION DIGEST and EVENTS: all replicated keys of a hash slot, for regions that have missed something of each other.
 * Locks as it goes.
 */
final class SlotStates {
    private static final int MOST_SLOTS = 256;

    /** Bytes of records that one reply of REGION EVENTS has, more or less. */
    private static final int SLICE_BYTES = 256 << 10;

    private final LocalRegion regions;
    private final ReplicateMode mode;
    private final ValueDigest digests = new ValueDigest();
    private final NativeText names = new NativeText();
    private final Key key = new Key();

    SlotStates(LocalRegion regions, ReplicateMode mode) {
        this.regions = regions;
        this.mode = mode;
    }

    void digest(Call call) {
        if (!ForgetCommand.isRange(call, 2, MOST_SLOTS)) {
            throw new CommandException(RegionErrors.BAD_SLOTS);
        }
        int first = (int) call.integer(2);
        int last = (int) call.integer(3);
        KeyShare share = new KeyShare(call, 4);
        List<String> sums = new ArrayList<>();
        for (int slot = first; slot <= last; slot++) {
            long digest = 0;
            long next = SlotSet.firstHash(slot);
            do {
                Slice slice = new Slice(call, share, slot, next);
                digest += slice.digest;
                next = slice.next;
            } while (next != 0);
            sums.add(String.format("%016x", digest));
        }
        call.reply().texts(sums);
    }

    void events(Call call) {
        int slot = (int) Options.between(call, 2, 0, Slots.COUNT - 1, RegionErrors.BAD_SLOT);
        long first = SlotSet.firstHash(slot);
        boolean wantsTagged = call.count() > 4 && call.is(4, "tagged");
        KeyShare share = new KeyShare(call, wantsTagged ? 5 : 4);
        Slice slice = new Slice(call, share, slot, first + SlotWalk.offset(call, 3));
        TurnWrites.of(call).addTelling();
        call.reply().array(wantsTagged ? 3 : 2);
        call.reply().bulk(Long.toString(SlotWalk.cursor(call, slice.next == 0 ? 0 : slice.next - first)));
        call.reply().bulks(slice.events);
        if (wantsTagged) {
            call.reply().array(slice.tagged.size());
            slice.tagged.forEach(call.reply()::integer);
        }
    }

    /** The replicated keys of a slot from a hash on, as many as fit under one lock. */
    private final class Slice {
        /** Names and events by turns. */
        final List<byte[]> events = new ArrayList<>();

        /** The fingerprints of the values with tags, for {@link RetainCommand}. */
        final List<Long> tagged = new ArrayList<>();

        long digest;

        /** The hash at which the next slice begins, or 0 at the slot's end. */
        long next;

        Slice(Call call, KeyShare share, int slot, long from) {
            Keyspace keyspace = call.keyspace();
            Partition partition = keyspace.partitionOf(from);
            boolean wantsEvents = call.spec().fullName().equals("region|events");
            partition.runLocked(() -> {
                if (wantsEvents || keyspace.homes().hasRules(RegionCommands.DB)) {
                    share.requireHere(slot);
                }
                Set<String> found = new LinkedHashSet<>();
                long end = SlotSet.lastHash(slot);
                long done = new RangeWalk(keyspace).slice(from, end, SLICE_BYTES, SLICE_BYTES, (db, _, record) -> {
                    long layout = Record.layout(record);
                    long name = Record.keyAddress(record, layout);
                    int length = Record.keyLength(layout);
                    boolean isWanted = db == RegionCommands.DB || db == Keyspace.HIDDEN && wantsEvents;
                    if (isWanted && regions.config().isReplicated(name, length) && share.has(record)) {
                        found.add(NativeText.latin1(Record.keyToArray(record)));
                    }
                });
                next = done == end ? 0 : done + 1;
                for (String name : found) {
                    key.set(names.of(name), name.length(), keyspace.hasher());
                    if (wantsEvents) {
                        addEvent(partition, name, call.nowMs());
                    } else {
                        addDigest(partition, call.nowMs());
                    }
                }
            });
        }

        private void addEvent(Partition partition, String name, long nowMs) {
            StateEvent told = mode.toResend(partition, key, nowMs);
            if (told != null && !told.state().equals(KeyState.UNKNOWN)) {
                events.add(name.getBytes(StandardCharsets.ISO_8859_1));
                events.add(told.toEvent());
            }
            long record = mode.values().find(partition, key, nowMs);
            if (record != 0 && mode.values().hasTags(record)) {
                tagged.add(RetainCommand.fingerprint(
                        key, told == null ? Stamp.NONE : told.state().base()));
            }
        }

        private void addDigest(Partition partition, long nowMs) {
            long record = mode.values().find(partition, key, nowMs);
            if (record == 0) {
                return;
            }
            KeyState stamps = mode.stamps().read(partition, key, nowMs, Set.of());
            long digestOfKey = Xxh3.hash(key.address(), key.length());
            digestOfKey = ValueDigest.mix(digestOfKey, stamps == null ? Stamp.NONE : stamps.base());
            digestOfKey = ValueDigest.mix(digestOfKey, Record.expireAtMs(record, Record.layout(record)));
            digest += ValueDigest.mix(digestOfKey, digests.of(partition, record));
        }
    }
}
