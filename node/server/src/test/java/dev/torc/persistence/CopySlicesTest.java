package dev.torc.persistence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.memory.Memory;
import dev.torc.memory.PageHeap;
import dev.torc.snapshot.Snapshot;
import dev.torc.store.Keyspace;
import dev.torc.store.Partition;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Event loops copy the records of a snapshot while they come; otherwise the saving thread does. */
@Timeout(60)
class CopySlicesTest {
    private static final int KEYS = 5_000;
    private static final long NOW_MS = 1;

    private final PageHeap pages = new PageHeap(1L << 30);
    private final Set<String> copiers = ConcurrentHashMap.newKeySet();

    @AfterEach
    void close() {
        pages.close();
    }

    private Snapshot begin() {
        Keyspace keyspace = new Keyspace(16, 1, pages, new SplittableRandom(1)::nextLong, NOW_MS);
        long address = pages.allocate(1);
        Key key = new Key();
        for (int i = 0; i < KEYS; i++) {
            Memory.putLong(address, i);
            key.set(address, 8, keyspace.hasher());
            Partition partition = keyspace.partitionOf(key);
            partition.lock();
            try {
                partition.set(0, key, Record.STRING, 0, address, 1_000, Record.NEVER, NOW_MS);
            } finally {
                partition.unlock();
            }
        }
        keyspace.lockAll();
        try {
            return Snapshot.begin(keyspace, new Snapshot.Options(false, false, Map.of()), NOW_MS);
        } finally {
            keyspace.unlockAll();
        }
    }

    /** Saves as {@link SnapshotJob} does. */
    private static void save(Snapshot snapshot, CopySlices slices) throws IOException {
        Snapshot.Written written;
        do {
            boolean serialised = snapshot.serialise();
            slices.wish();
            written = snapshot.write((address, bytes) -> {});
            if (!serialised && written == Snapshot.Written.NOTHING_YET) {
                slices.await();
            }
        } while (written != Snapshot.Written.ALL);
        assertThat(snapshot.keysSaved()).isEqualTo(KEYS);
    }

    private void noteCopier() {
        copiers.add(Thread.currentThread().getName());
    }

    @Test
    void loopsCopyAsLongAsTheyCome() throws Exception {
        Snapshot snapshot = begin();
        try (ExecutorService loop = Executors.newSingleThreadExecutor(task -> new Thread(task, "loop"))) {
            CopySlices[] slices = new CopySlices[1];
            Runnable call = () -> loop.execute(() -> {
                boolean more = true;
                while (more) {
                    more = slices[0].copyOne();
                }
            });
            slices[0] = new CopySlices(snapshot, call, this::noteCopier, TimeUnit.MINUTES.toNanos(1));
            save(snapshot, slices[0]);
        }
        assertThat(copiers).containsExactly("loop");
    }

    @Test
    void whoSavesCopiesIfNoLoopComes() throws IOException {
        int[] calls = new int[1];
        Snapshot snapshot = begin();
        save(snapshot, new CopySlices(snapshot, () -> calls[0]++, this::noteCopier));
        assertThat(copiers).containsExactly(Thread.currentThread().getName());
        assertThat(calls[0]).isPositive();
    }

    @Test
    void serialisersDoAllButTheWriting() throws IOException {
        Snapshot snapshot = begin();
        try (EncoderThreads serialisers = new EncoderThreads(3)) {
            serialisers.start(snapshot, new CopySlices(snapshot, null, this::noteCopier));
            while (snapshot.write((address, bytes) -> {}) != Snapshot.Written.ALL) {
                serialisers.requireIntact();
                serialisers.wake();
                Thread.yield();
            }
        }
        assertThat(snapshot.keysSaved()).isEqualTo(KEYS);
        assertThat(copiers).isNotEmpty().allMatch(name -> name.startsWith("torc-save-"));
    }

    @Test
    void aSmallMachineHasNoSerialisersInTheBackground() {
        assertThat(EncoderThreads.countFor(2, true, 1L << 30)).isZero();
        assertThat(EncoderThreads.countFor(2, false, 1L << 30)).isEqualTo(1);
        assertThat(EncoderThreads.countFor(64, true, 1L << 30)).isEqualTo(8);
        assertThat(EncoderThreads.countFor(64, false, 1L << 20)).isZero();
    }

    @Test
    void whoSavesCopiesAtOnceIfThatIsALoop() throws IOException {
        Snapshot snapshot = begin();
        save(snapshot, new CopySlices(snapshot, null, this::noteCopier));
        assertThat(copiers).containsExactly(Thread.currentThread().getName());
    }
}
