package dev.torc.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import dev.torc.memory.PageHeap;
import dev.torc.store.hashing.Key;
import dev.torc.store.hashing.TagHash;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicIntegerArray;
import org.junit.jupiter.api.Test;

/** Writers, an invalidator and sweeps run at once, although an invalidation locks only some partitions. */
class InvalidationRaceTest {
    private static final int KEYS = 64;
    private static final int STEPS = 10_000;

    /** How often each key's row has changed in the database, and how many of these changes are acknowledged. */
    private final AtomicIntegerArray changed = new AtomicIntegerArray(KEYS);

    private final AtomicIntegerArray acknowledged = new AtomicIntegerArray(KEYS);

    private static long tagOf(int row) {
        return TagHash.unmarked((row + 1) * 0x9E3779B97F4A7C15L);
    }

    @Test
    void noLoadedValueIsReadAfterItsInvalidationWasAcknowledged() {
        try (PageHeap pages = new PageHeap(1L << 30)) {
            Keyspace keyspace = new Keyspace(32, 1, pages, new SplittableRandom(1)::nextLong, 0);
            CompletableFuture<?> reader = start(() -> readAndLoad(keyspace));
            List<CompletableFuture<?>> all = new ArrayList<>(List.of(reader));
            all.add(start(() -> {
                for (long nowMs = 0; !reader.isDone(); nowMs += 60_000) {
                    sweep(keyspace, nowMs);
                }
            }));
            SplittableRandom random = new SplittableRandom(2);
            while (!reader.isDone()) {
                int row = random.nextInt(KEYS);
                int version = changed.incrementAndGet(row);
                keyspace.invalidations().invalidate(_ -> tagOf(row), 1, Change.Cause.COMMAND, 0);
                acknowledged.set(row, version);
            }
            all.forEach(CompletableFuture::join);
            keyspace.check();
        }
    }

    private static CompletableFuture<?> start(Runnable work) {
        return CompletableFuture.runAsync(work, task -> Thread.ofPlatform().start(task));
    }

    private static void sweep(Keyspace keyspace, long nowMs) {
        keyspace.invalidations().tidy(nowMs);
        for (int i = 0; i < keyspace.partitions(); i++) {
            keyspace.partition(i).lock();
            keyspace.partition(i).sweepDead(Integer.MAX_VALUE);
            keyspace.partition(i).unlock();
        }
    }

    private void readAndLoad(Keyspace keyspace) {
        SplittableRandom random = new SplittableRandom(3);
        Key key = new Key();
        try (NativeBuffer bytes = NativeBuffer.confined(8 + Extension.BYTES_MAX)) {
            for (int step = 0; step < STEPS; step++) {
                int row = random.nextInt(KEYS);
                bytes.putInt(0, row);
                key.set(bytes.address(), 4, keyspace.hasher());
                Partition partition = keyspace.partitionOf(key);
                long since = readAndLease(keyspace, key, row);
                bytes.putInt(4, changed.get(row));
                partition.lock();
                try {
                    Extension tags =
                            new Extension().beginTags(keyspace.invalidations().last());
                    tags.addTagHash(tagOf(row));
                    if (partition.tags().admits(key, tags, since)) {
                        long extension = tags.write(bytes.address() + 8);
                        partition.setExtended(
                                0, key, Record.STRING, 0, bytes.address() + 4, 4, Record.NEVER, extension, 0);
                    }
                    partition.tags().loadsSince(PartitionTags.NO_LOADS);
                } finally {
                    partition.unlock();
                }
            }
        }
    }

    /** Checks a key's value, and returns the number of a new lease. */
    private long readAndLease(Keyspace keyspace, Key key, int row) {
        int least = acknowledged.get(row);
        Partition partition = keyspace.partitionOf(key);
        partition.lock();
        try {
            long record = partition.find(0, key, 0, Partition.Access.READ);
            if (record != 0) {
                assertThat(Memory.getInt(Record.valueAddress(record, Record.layout(record))))
                        .isGreaterThanOrEqualTo(least);
            }
            long since = keyspace.invalidations().last();
            partition.tags().loadsSince(since);
            return since;
        } finally {
            partition.unlock();
        }
    }
}
