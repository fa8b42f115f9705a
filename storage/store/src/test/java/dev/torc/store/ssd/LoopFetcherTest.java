package dev.torc.store.ssd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.store.KeyspaceMemory;
import dev.torc.store.Record;
import dev.torc.store.SsdTier;
import dev.torc.store.StoreFixture;
import dev.torc.store.eviction.EvictionPolicy;
import dev.torc.tier.HeldReads;
import dev.torc.tier.MemoryDrive;
import dev.torc.tier.MemoryDrive.Fault;
import dev.torc.tier.ReadQueue;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LoopFetcherTest {
    private static final long NOW = 1_800_000_000_000L;
    private static final int SEGMENT = 512 << 10;
    private static final int KEYS = 2_000;

    /** The keys below this one have left the log's memory. */
    private static final int ON_DRIVE = KEYS / 2;

    /** Key of a value that is too long for a loop. */
    private static final int LONG = 500;

    private final StoreFixture store = new StoreFixture(11);
    private final KeyspaceMemory memory = store.keyspace.memory();
    private final MemoryDrive drive = new MemoryDrive(32 * SEGMENT, new SplittableRandom(12));
    private final SsdTier tier = store.addSsd(drive, SEGMENT, () -> NOW);
    private final HeldReads reads = new HeldReads(drive);
    private final List<Runnable> tasks = new ArrayList<>();
    private final LoopFetcher fetcher = new LoopFetcher(tier, reads, tasks::add);
    private final List<Integer> done = new ArrayList<>();

    @BeforeEach
    void moveAllValuesToTheSsd() {
        memory.evictionPolicy(EvictionPolicy.ALLKEYS_LRU, 5, 10, 1, NOW);
        for (int i = 0; i < KEYS; i++) {
            store.set(0, name(i), value(i), Record.NEVER, NOW);
            assertThat(store.offload(name(i))).isTrue();
            while (tier.work()) {}
        }
    }

    @AfterEach
    void close() {
        fetcher.close();
        store.close();
    }

    private static byte[] name(int i) {
        return StoreFixture.bytes("key:" + i);
    }

    private static byte[] value(int i) {
        byte[] value = new byte[i == LONG ? LoopFetcher.LENGTH_MAX + 1 : 3_000 + i];
        new SplittableRandom(i).nextBytes(value);
        return value;
    }

    private Place place(int i) {
        return store.locked(
                name(i), (partition, key) -> SsdTier.place(0, key.hash(), partition.findDeadOrAlive(0, key)));
    }

    private void fetch(int from, int to) {
        IntStream.range(from, to).forEach(i -> fetcher.fetch(place(i), true, () -> done.add(i)));
    }

    private void endTurn() {
        List<Runnable> due = List.copyOf(tasks);
        tasks.clear();
        due.forEach(Runnable::run);
    }

    private void finish() {
        while (!tasks.isEmpty()) {
            endTurn();
            fetcher.collect();
        }
    }

    private void assertInMemory(int from, int to) {
        IntStream.range(from, to)
                .forEach(i -> assertThat(store.get(0, name(i), NOW)).isEqualTo(value(i)));
        assertThat(tier.blockingReads()).isZero();
        store.keyspace.check();
    }

    @Test
    void submitsTheReadsOfATurnTogetherAndWaitsForNone() {
        fetch(0, ReadQueue.DEPTH + 5);
        endTurn();
        assertThat(done).isEmpty();
        assertThat(tasks).as("nothing to do until a read ends").isEmpty();
        fetcher.collect();
        finish();
        assertThat(reads.submissions).containsExactly(ReadQueue.DEPTH, 5);
        assertThat(done).hasSize(ReadQueue.DEPTH + 5).doesNotHaveDuplicates();
        assertThat(tier.threadReads()).isZero();
        assertInMemory(0, ReadQueue.DEPTH + 5);
    }

    @Test
    void recentValuesNeedNoDriveAndComeInSlices() {
        fetch(KEYS - 100, KEYS);
        endTurn();
        assertThat(done).hasSize(ReadQueue.DEPTH);
        finish();
        assertThat(reads.submissions).isEmpty();
        assertInMemory(KEYS - 100, KEYS);
    }

    @Test
    void clientsShareAReadAndFewValuesAreReadAhead() {
        fetch(0, 1);
        fetch(0, 1);
        IntStream.range(LONG + 1, KEYS).forEach(i -> fetcher.prefetch(place(i), true));
        finish();
        assertThat(done).containsExactly(0, 0);
        assertThat(tier.log().stats().reads()).isEqualTo(Fetcher.PREFETCHES_MAX);
    }

    @Test
    void aWriteDuringTheReadWins() {
        fetch(0, 2);
        endTurn();
        store.set(0, name(0), value(7), Record.NEVER, NOW);
        store.delete(0, name(1));
        fetcher.collect();
        assertThat(done).containsExactlyInAnyOrder(0, 1);
        assertThat(store.get(0, name(0), NOW)).isEqualTo(value(7));
        assertThat(store.get(0, name(1), NOW)).isNull();
    }

    @Test
    void threadsTakeOverLongValuesAndRefusedReads() {
        fetch(LONG, LONG + 1);
        reads.refuses = true;
        fetch(LONG + 1, LONG + 10);
        finish();
        assertThat(done).hasSize(10);
        assertThat(tier.threadReads()).isEqualTo(10);
        assertThat(tier.log().stats().errors()).isZero();
        assertInMemory(LONG, LONG + 10);
    }

    @Test
    void valuesOfAFailingDriveAreEvictedAndEachErrorCountsOnce() {
        drive.fault = Fault.REFUSED;
        fetch(0, 10);
        finish();
        assertThat(done).hasSize(10);
        assertThat(tier.log().stats().errors()).isEqualTo(10);
        assertThat(store.keyspace.size(0)).isEqualTo(KEYS - 10);
    }

    @Test
    void staysWithinTheMemoryLimit() {
        long limit = memory.usedBytesNow() + 1_000_000;
        memory.maxmemory(limit);
        List<Long> usedBytes = new ArrayList<>();
        IntStream.range(0, ON_DRIVE)
                .forEach(i -> fetcher.fetch(place(i), true, () -> usedBytes.add(memory.usedBytesNow())));
        finish();
        assertThat(usedBytes).hasSize(ON_DRIVE).allMatch(used -> used < limit * 1.01);
        assertThat(store.keyspace.size(0)).isEqualTo(KEYS);
    }

    private boolean isOffloaded(int i) {
        return store.locked(name(i), (partition, key) -> Record.isOffloaded(partition.findDeadOrAlive(0, key)));
    }

    private long countOffloaded(int from, int to) {
        return IntStream.range(from, to).filter(this::isOffloaded).count();
    }

    /** Fills memory with the values of the first 200 keys. */
    private void fillMemory() {
        IntStream.range(0, 200).forEach(i -> fetcher.fetch(place(i), false, () -> {}));
        finish();
        memory.maxmemory(memory.usedBytesNow());
    }

    @Test
    void valuesThatAreReadOnceMakeRoomForEachOther() {
        fillMemory();
        fetch(LONG + 1, ON_DRIVE);
        finish();
        assertThat(countOffloaded(0, 200)).isLessThan(40);
        assertThat(store.keyspace.size(0)).isEqualTo(KEYS);
        store.keyspace.check();
    }

    @Test
    void valuesThatAreReadAgainStay() {
        fillMemory();
        fetch(600, 660);
        finish();
        assertThat(countOffloaded(600, 620)).isEqualTo(20);
        fetch(600, 620);
        fetch(700, ON_DRIVE);
        finish();
        assertThat(countOffloaded(600, 620)).isLessThan(10);
    }

    @Test
    void readOnceValueThatWasChangedKeepsItsChange() {
        memory.maxmemory(memory.usedBytesNow() + 1_000_000);
        fetch(0, 1);
        finish();
        store.set(0, name(0), value(7), Record.NEVER, NOW);
        fetch(LONG + 1, ON_DRIVE);
        finish();
        assertThat(store.get(0, name(0), NOW)).isEqualTo(value(7));
    }

    @Test
    void valuesOfALargeCommandDoNotPass() {
        memory.maxmemory(1_000_000);
        assertThat(tier.mayOffloadSoon(List.of(place(0), place(1)))).isTrue();
        assertThat(tier.mayOffloadSoon(
                        IntStream.range(0, 20).mapToObj(this::place).toList()))
                .isFalse();
    }
}
