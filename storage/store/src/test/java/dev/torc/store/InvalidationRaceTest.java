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
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Writers, invalidators and sweeps run at once, although an invalidation locks only some partitions or none. */
class InvalidationRaceTest {
    private static final int KEYS = 64;
    private static final int STEPS = 10_000;
    private static final int THREADS = 2;

    /** How often each key's row has changed in the database, and how many of these changes are acknowledged. */
    private final AtomicIntegerArray changed = new AtomicIntegerArray(KEYS);

    private final AtomicIntegerArray acknowledged = new AtomicIntegerArray(KEYS);

    private static long tagOf(int row) {
        return TagHash.unmarked((row + 1) * 0x9E3779B97F4A7C15L);
    }

    @Test
    void noLoadedValueIsReadAfterItsInvalidationWasAcknowledged() {
        try (PageHeap pages = new PageHeap(1L << 30)) {
            race(new Keyspace(32, 1, pages, new SplittableRandom(1)::nextLong, 0));
        }
    }

    @Test
    void aReplicaEndsTheSameEntriesInWhicheverOrderTheThreadsReachTheJournal() {
        try (PageHeap pages = new PageHeap(1L << 30)) {
            Keyspace primary = new Keyspace(64, 1, pages, new SplittableRandom(1)::nextLong, 0);
            Keyspace replica = new Keyspace(16, 1, pages, new SplittableRandom(2)::nextLong, 0);
            primary.sink(change -> {
                synchronized (replica) {
                    ChangeReplay.apply(replica, change, new Key(), 0);
                }
            });

            race(primary);

            assertThat(replica.invalidations().last())
                    .isEqualTo(primary.invalidations().last());
            assertThat(livingRows(replica)).isEqualTo(livingRows(primary));
        }
    }

    private static List<Integer> livingRows(Keyspace keyspace) {
        try (NativeBuffer name = NativeBuffer.confined(4)) {
            return IntStream.range(0, KEYS)
                    .filter(row -> {
                        name.putInt(0, row);
                        return keyspace.valueLength(0, new Key().set(name.address(), 4, keyspace.hasher()), 0) > 0;
                    })
                    .boxed()
                    .toList();
        }
    }

    private void race(Keyspace keyspace) {
        CompletableFuture<?> readers = CompletableFuture.allOf(IntStream.range(0, THREADS)
                .mapToObj(thread -> start(() -> readAndLoad(keyspace, thread)))
                .toArray(CompletableFuture<?>[]::new));
        List<CompletableFuture<?>> all = new ArrayList<>(List.of(readers));
        all.add(start(() -> {
            for (long nowMs = 0; !readers.isDone(); nowMs += 60_000) {
                sweep(keyspace, nowMs);
            }
        }));
        for (int thread = 0; thread < THREADS; thread++) {
            SplittableRandom random = new SplittableRandom(THREADS + thread);
            all.add(start(() -> {
                while (!readers.isDone()) {
                    int row = random.nextInt(KEYS);
                    int version = changed.incrementAndGet(row);
                    keyspace.invalidations().invalidate(_ -> tagOf(row), 1, Change.Cause.COMMAND, 0);
                    acknowledged.accumulateAndGet(row, version, Math::max);
                }
            }));
        }
        all.forEach(CompletableFuture::join);
        keyspace.check();
    }

    private static CompletableFuture<?> start(Runnable work) {
        return CompletableFuture.runAsync(work, task -> Thread.ofPlatform().start(task));
    }

    private static void sweep(Keyspace keyspace, long nowMs) {
        keyspace.invalidations().tidy(nowMs);
        for (int i = 0; i < keyspace.partitions(); i++) {
            keyspace.partition(i).lock();
            keyspace.partition(i).tags().sweep(Integer.MAX_VALUE);
            keyspace.partition(i).unlock();
        }
    }

    /** Each thread has partitions of its own, so that a partition has one lease at a time. */
    private void readAndLoad(Keyspace keyspace, int thread) {
        SplittableRandom random = new SplittableRandom(thread);
        Key key = new Key();
        try (NativeBuffer bytes = NativeBuffer.confined(8 + Extension.BYTES_MAX)) {
            for (int step = 0; step < STEPS; step++) {
                int row = random.nextInt(KEYS);
                bytes.putInt(0, row);
                key.set(bytes.address(), 4, keyspace.hasher());
                Partition partition = keyspace.partitionOf(key);
                if (partition.number() % THREADS != thread) {
                    continue;
                }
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
