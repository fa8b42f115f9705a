package dev.torc.feed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.journal.Effects;
import dev.torc.journal.EntryPieces;
import dev.torc.links.Buffer;
import dev.torc.memory.NativeBuffer;
import dev.torc.memory.PageHeap;
import dev.torc.store.ChangeReplay;
import dev.torc.store.Keyspace;
import dev.torc.store.Partition;
import dev.torc.store.Record;
import dev.torc.store.hashing.Homes;
import dev.torc.store.hashing.Key;
import dev.torc.store.hashing.SlotSet;
import dev.torc.values.opaque.Patch;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class RangeSourceTest {
    /** Otherwise the slice could bring back marks that the changes before it have removed. */
    @Test
    void noMarksChangeBetweenTheNotesOfACopyAndTheirPosition() {
        SlotSet slots = SlotSet.parse("8192-16383");
        try (PageHeap pages = new PageHeap(1L << 30);
                Buffer slice = new Buffer(pages)) {
            Keyspace keyspace = new Keyspace(16, 1, pages, () -> 7, 0);
            List<Boolean> marksMayChange = new ArrayList<>();
            try (RangeSource source = new RangeSource(keyspace, Homes.NONE.select(slots), HashRange.of(slots))) {
                for (int i = 0; i < 2; i++) {
                    source.next(slice, () -> {
                        marksMayChange.add(isFree(keyspace.partition(0)));
                        return 0;
                    });
                }
            }

            assertThat(marksMayChange).containsExactly(false, true);
        }
    }

    /** The bytes mean nothing to their type: a copy does not look into them. */
    @Test
    void anOpaqueValueArrivesWholeWhateverHappensToItBetweenItsPieces() {
        for (int seed = 0; seed < 20; seed++) {
            Random random = new Random(seed);
            try (PageHeap pages = new PageHeap(1L << 30);
                    Buffer slice = new Buffer(pages);
                    NativeBuffer name = NativeBuffer.copyOf("k")) {
                Keyspace from = new Keyspace(16, 1, pages, () -> 7, 0);
                Keyspace to = new Keyspace(16, 1, pages, () -> 7, 0);
                Key key = new Key().set(name.address(), 1, from.hasher());
                SlotSet slots = SlotSet.parse(Integer.toString(key.slot()));
                from.lockAll();
                to.lockAll();
                store(from, key, Record.FIRST_OPAQUE, 3 * EntryPieces.WHOLE_MAX);
                from.sink(change -> ChangeReplay.applyLocked(to, change, new Key(), 0));
                from.unlockAll();
                try (RangeSource source = new RangeSource(from, Homes.NONE.select(slots), HashRange.of(slots))) {
                    while (!source.isComplete()) {
                        slice.clear();
                        source.next(slice, () -> 0);
                        Effects effects = new Effects()
                                .of(slice.address() + RangeSource.HEADER, slice.length() - RangeSource.HEADER);
                        while (effects.hasNext()) {
                            ChangeReplay.applyLocked(to, effects.next(), new Key(), 0);
                        }
                        change(from, key, random);
                    }
                }
                from.lockAll();
                assertThat(Arrays.mismatch(value(to, key), value(from, key)))
                        .as("seed %d", seed)
                        .isEqualTo(-1);
                from.unlockAll();
                to.unlockAll();
            }
        }
    }

    private static void change(Keyspace keyspace, Key key, Random random) {
        Partition partition = keyspace.partitionOf(key);
        partition.lock();
        long record = partition.findDeadOrAlive(0, key);
        if (random.nextInt(5) == 0 || !Record.isOpaque(record)) {
            store(
                    keyspace,
                    key,
                    random.nextInt(3) == 0 ? Record.STRING : Record.FIRST_OPAQUE,
                    random.nextInt(9, 1 << 20));
        } else {
            try (Patch patch = new Patch(keyspace.pages())) {
                patch.begin(Record.stringLength(record)).grow(random.nextInt(2) * random.nextInt(200_000));
                patch.putLong(random.nextInt(1, patch.valueLength() - 7), random.nextLong());
                partition.strings().patch(0, key, record, patch.address(), patch.length());
            }
        }
        partition.unlock();
    }

    private static void store(Keyspace keyspace, Key key, int type, int length) {
        byte[] bytes = new byte[length];
        Arrays.fill(bytes, (byte) (length | 1));
        bytes[0] = (byte) type;
        try (NativeBuffer value = NativeBuffer.copyOf(bytes)) {
            keyspace.partitionOf(key).set(0, key, type, 0, value.address(), length, Record.NEVER, 0);
        }
    }

    private static byte[] value(Keyspace keyspace, Key key) {
        return Record.valueToArray(keyspace.partitionOf(key).findDeadOrAlive(0, key));
    }

    private static boolean isFree(Partition partition) {
        boolean isFree = partition.tryLock();
        if (isFree) {
            partition.unlock();
        }
        return isFree;
    }
}
