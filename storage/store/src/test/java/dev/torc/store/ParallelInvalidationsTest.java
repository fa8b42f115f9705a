package dev.torc.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.memory.NativeBuffer;
import dev.torc.memory.PageHeap;
import dev.torc.store.hashing.Key;
import dev.torc.store.hashing.TagHash;
import dev.torc.store.tags.RecentTags;
import dev.torc.store.tags.TagReach;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What an invalidation shares with others on a server with many partitions, and what still stops it. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ParallelInvalidationsTest {
    private static final int PARTITIONS = 256;
    private static final long NOW_MS = 1_800_000_000_000L;
    private static final long TAG = TagHash.unmarked(0x9E3779B97F4A7C15L);
    private static final long OTHER = TagHash.unmarked(0xBF58476D1CE4E5B9L);

    private final PageHeap pages = new PageHeap(1L << 30);
    private final Keyspace keyspace = new Keyspace(PARTITIONS, 1, pages, new SplittableRandom(1)::nextLong, NOW_MS);
    private final Invalidations invalidations = keyspace.invalidations();
    private final NativeBuffer bytes = NativeBuffer.automatic(8 + Extension.BYTES_MAX);
    private final List<String> journal = new CopyOnWriteArrayList<>();

    @AfterEach
    void close() {
        pages.close();
    }

    @Test
    void aTagWithoutEntriesVisitsNoPartitionEvenWhileALeaseIsOpen() throws ReflectiveOperationException {
        Partition leasing = keyspace.partitionOf(key(1));
        long since = invalidations.last();
        leasing.tags().loadsSince(since);
        keyspace.sink(change -> journal.add(change.effect().name()));
        Field field = Keyspace.class.getDeclaredField("partitions");
        field.setAccessible(true);
        Partition[] all = (Partition[]) field.get(keyspace);
        Partition[] kept = all.clone();

        Arrays.fill(all, null);
        invalidate(TAG);
        System.arraycopy(kept, 0, all, 0, PARTITIONS);

        assertThat(journal).containsExactly("INVALIDATE");
        assertThat(keyspace.changes()).isOne();
        assertThat(leasing.tags().admits(key(1), tagged(TAG), since)).isFalse();
    }

    @Test
    void twoThreadsAreInTheSinkAtOnceWithNumbersOfTheirOwn() {
        Semaphore mayGo = new Semaphore(0);
        keyspace.sink(change -> {
            journal.add(Long.toString(change.number()));
            mayGo.acquireUninterruptibly();
        });

        List<CompletableFuture<?>> both = List.of(start(() -> invalidate(TAG)), start(() -> invalidate(OTHER)));
        await(() -> journal.size() == 2);
        mayGo.release(2);

        both.forEach(CompletableFuture::join);
        assertThat(journal).doesNotHaveDuplicates();
        assertThat(invalidations.figures().invalidated()).isEqualTo(2);
    }

    @Test
    void lockingAllWaitsForAnInvalidationThatHoldsNoPartition() {
        Semaphore mayGo = new Semaphore(0);
        keyspace.sink(_ -> {
            journal.add("begun");
            mayGo.acquireUninterruptibly();
            journal.add("ended");
        });
        CompletableFuture<?> invalidation = start(() -> invalidate(TAG));
        await(() -> !journal.isEmpty());

        CompletableFuture<?> cut = startUntilItWaits(() -> {
            keyspace.lockAll();
            journal.add("cut");
            keyspace.unlockAll();
        });
        mayGo.release();

        invalidation.join();
        cut.join();
        assertThat(journal).containsExactly("begun", "ended", "cut");
    }

    @Test
    void anInvalidationWaitsWhileTheSinkIsChanged() {
        keyspace.sink(_ -> journal.add("old sink"));
        keyspace.lockAll();

        CompletableFuture<?> invalidation = startUntilItWaits(() -> invalidate(TAG));
        keyspace.sink(_ -> journal.add("new sink"));
        keyspace.unlockAll();

        invalidation.join();
        assertThat(journal).containsExactly("new sink");
    }

    @Test
    void aThreadThatKeepsAllPartitionsMayInvalidate() {
        set(1, TAG);
        keyspace.lockAll();
        forEachPartition(partition -> partition.keep(true));

        invalidate(OTHER);
        invalidate(TAG);

        forEachPartition(partition -> partition.keep(false));
        keyspace.unlockAll();
        assertThat(lives(1)).isFalse();
    }

    @Test
    void anEntryThatGetsAFurtherTagDoesNotOutliveAnotherRegionsInvalidation() {
        int number = IntStream.range(0, 99)
                .filter(i -> keyspace.partitionOf(key(i)).number() > 0)
                .findFirst()
                .orElseThrow();
        set(number, TAG);
        Partition partition = keyspace.partitionOf(key(number));
        partition.lock();

        CompletableFuture<?> arrival =
                startUntilItWaits(() -> invalidations.follow(7, new long[] {TAG}, new long[] {5}, NOW_MS));
        Extension both = tagged(TAG);
        both.addTagHash(OTHER);
        store(number, both);
        partition.unlock();

        arrival.join();
        assertThat(lives(number)).isFalse();
    }

    @Test
    void thePartitionsOfAnAreaShareOneRowAndTheLastOfThemFreesIt() {
        set(1, TAG);
        long bytesBefore = keyspace.memory().tags().usedBytes();

        invalidate(TAG);

        assertThat(deadRows()).isOne();
        beginRound();
        Partition home = keyspace.partitionOf(key(1));
        forEachPartition(partition -> sweepUnless(partition, home));
        assertThat(lives(1)).isFalse();
        sweep(home);
        assertThat(deadRows()).isZero();
        invalidations.tidy(NOW_MS + 2 * RecentTags.KEPT_MS);
        assertThat(keyspace.memory().tags().usedBytes()).isLessThan(bytesBefore);
    }

    @Test
    void aRowThatComesDuringARoundOutlivesIt() {
        IntStream.range(0, 1_000).forEach(i -> set(i, i % 2 == 0 ? TAG : OTHER));
        beginRound();
        invalidate(TAG);
        forEachPartition(partition -> {
            partition.lock();
            assertThat(partition.tags().sweep(1)).as("the sweep is not over").isTrue();
            partition.unlock();
        });

        invalidate(OTHER);
        forEachPartition(this::sweep);

        assertThat(deadRows()).isEqualTo(2 * TagReach.AREAS);
        assertThat(IntStream.range(0, 1_000).filter(this::lives)).isEmpty();
    }

    @Test
    void aSnapshotKeepsTheSharedRowsOfItsCut() {
        IntStream.range(0, 1_000).forEach(i -> set(i, i % 2 == 0 ? TAG : OTHER));
        invalidate(TAG);
        keyspace.lockAll();
        Cut cut = new Cut(keyspace);
        keyspace.unlockAll();

        invalidate(OTHER);
        beginRound();
        forEachPartition(this::sweep);

        List<Long> saved = new ArrayList<>();
        forEachPartition(partition -> {
            partition.lock();
            while (cut.step(partition.number(), 1 << 20, (_, _, record, _) -> saved.add(record)) != Cut.Step.DONE) {}
            partition.unlock();
        });
        assertThat(saved).hasSize(500);
        assertThat(keyspace.size()).isZero();
    }

    private Key key(int number) {
        bytes.putInt(0, number);
        return new Key().set(bytes.address(), Integer.BYTES, keyspace.hasher());
    }

    private Extension tagged(long tag) {
        Extension extension = new Extension().beginTags(invalidations.last());
        extension.addTagHash(tag);
        return extension;
    }

    private void set(int number, long tag) {
        Partition partition = keyspace.partitionOf(key(number));
        partition.lock();
        store(number, tagged(tag));
        partition.unlock();
    }

    private void store(int number, Extension tags) {
        Key key = key(number);
        long extension = tags.write(bytes.address() + 8);
        keyspace.partitionOf(key)
                .setExtended(0, key, Record.STRING, 0, bytes.address(), 4, Record.NEVER, extension, NOW_MS);
    }

    private boolean lives(int number) {
        return keyspace.valueLength(0, key(number), NOW_MS) > 0;
    }

    private void invalidate(long tag) {
        invalidations.invalidate(_ -> tag, 1, Change.Cause.COMMAND, NOW_MS);
    }

    private long deadRows() {
        return keyspace.sum(partition -> partition.tags().dead().rows());
    }

    private void beginRound() {
        invalidations.sweeps().sweepSoon();
        invalidations.tidy(NOW_MS);
    }

    private void sweepUnless(Partition partition, Partition spared) {
        if (!partition.equals(spared)) {
            sweep(partition);
        }
    }

    private void sweep(Partition partition) {
        partition.lock();
        partition.tags().sweep(Integer.MAX_VALUE);
        partition.unlock();
    }

    private void forEachPartition(Consumer<Partition> action) {
        IntStream.range(0, PARTITIONS).mapToObj(keyspace::partition).forEach(action);
    }

    private static CompletableFuture<?> start(Runnable work) {
        return CompletableFuture.runAsync(
                work, task -> Thread.ofPlatform().daemon().start(task));
    }

    /** Starts work, and returns when it has ended or sleeps for a lock. */
    private static CompletableFuture<?> startUntilItWaits(Runnable work) {
        Thread[] thread = new Thread[1];
        CompletableFuture<?> ended = CompletableFuture.runAsync(
                work, task -> thread[0] = Thread.ofPlatform().daemon().start(task));
        await(() -> ended.isDone() || thread[0].getState() == Thread.State.TIMED_WAITING);
        return ended;
    }

    private static void await(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            assertThat(Thread.interrupted()).as("the test's time is over").isFalse();
            Thread.yield();
        }
    }
}
