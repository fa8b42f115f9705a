package dev.torc.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.CachedRecords;
import dev.torc.store.compression.Dictionary;
import dev.torc.store.eviction.EvictionPolicy;
import dev.torc.store.notes.Notes;
import dev.torc.store.ssd.Place;
import dev.torc.tier.MemoryDrive;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CompressionTest {
    private static final long NOW = 1_700_000_000_000L;
    private static final int KEYS = 2_000;

    @AutoClose
    private final StoreFixture store = new StoreFixture(1);

    private final Keyspace keyspace = store.keyspace;
    private final Compression compression = keyspace.compressionStarter().prepare();
    private final SplittableRandom random = new SplittableRandom(1);
    private long ssdNowMs = NOW;

    @BeforeEach
    void turnOn() {
        keyspace.memory().maxmemory(16 << 20);
        compression.mode(Compression.Mode.YES);
    }

    @AfterEach
    void checkStructure() {
        keyspace.check();
    }

    private static byte[] key(int number) {
        return StoreFixture.bytes("key:" + number);
    }

    private void write(int schema, int from, int to) {
        for (int i = from; i < to; i++) {
            store.set(0, key(i), StoreFixture.bytes(CachedRecords.json(schema, i)), Record.NEVER, NOW);
        }
    }

    private void writeNoise(int from, int to) {
        byte[] noise = new byte[200];
        for (int i = from; i < to; i++) {
            random.nextBytes(noise);
            store.set(0, key(i), noise, Record.NEVER, NOW);
        }
    }

    private void settle() {
        for (int steps = 0; compression.work(random::nextLong); steps++) {
            assertThat(steps).isLessThan(1_000_000);
        }
        compression.tick();
    }

    /** Reads a key as GET does, and returns whether it is compressed afterwards. */
    private boolean read(int number) {
        return store.locked(key(number), (partition, key) -> {
            ValueLookup values = new ValueLookup(keyspace, () -> false);
            long view = values.view(0, key, NOW, Partition.Access.READ);
            values.endCommand();
            return Record.isCompressed(view);
        });
    }

    @Test
    void compressingIsNotAWrite() {
        write(1, 0, KEYS);
        long plain = keyspace.memory().usedBytesNow();
        long changes = keyspace.changes();
        List<Change.Effect> journal = new ArrayList<>();
        keyspace.sink(change -> journal.add(change.effect()));
        settle();
        assertThat(keyspace.memory().usedBytesNow()).isLessThan(plain / 3);
        assertThat(journal).isEmpty();
        assertThat(keyspace.changes()).isEqualTo(changes);
        assertThat(store.get(0, key(7), NOW)).asString().isEqualTo(CachedRecords.json(1, 7));
    }

    @Test
    void repeatedReadsMakeAValuePlainUntilItCoolsButScansDoNot() {
        write(1, 0, KEYS);
        settle();
        for (int i = 0; i < 2 * KEYS; i++) {
            assertThat(read(i % KEYS)).isTrue();
        }
        for (int i = 0; i < 100; i++) {
            read(7);
        }
        write(1, 7, 8);
        settle();
        assertThat(read(7)).isFalse();
        for (int second = 0; second < 60; second++) {
            settle();
        }
        assertThat(read(7)).isTrue();
    }

    @Test
    void hotValuesTakeABoundedShareOfTheMemory() {
        write(1, 0, 4 * KEYS);
        settle();
        long cold = keyspace.memory().usedBytesNow();
        for (int i = 0; i < 200 * KEYS; i++) {
            read(i % (4 * KEYS));
        }
        assertThat(keyspace.memory().usedBytesNow() - cold).isBetween(512L << 10, 1L << 20);
    }

    @Test
    void newDataGetsANewDictionaryAndTheOldOneIsFreed() {
        write(1, 0, KEYS);
        settle();
        Dictionary first = compression.dictionaries().current();
        write(2, KEYS, 2 * KEYS);
        settle();
        assertThat(compression.dictionaries().current()).isNotSameAs(first);
        assertThat(compression.dictionaries().count()).isEqualTo(1);
        assertThat(compression.stats().keys()).isEqualTo(2 * KEYS);
        assertThat(compression.stats().ratio()).isGreaterThan(4);
    }

    @Test
    void incompressibleDataIsHardlyTriedUntilCompressibleDataFollows() {
        writeNoise(0, 10_000);
        settle();
        long tried = compression.stats().incompressible();
        writeNoise(10_000, 30_000);
        settle();
        assertThat(compression.stats().incompressible() - tried).isLessThan(200);
        assertThat(compression.dictionaries().count()).isZero();
        for (int i = 0; i < KEYS; i++) {
            store.set(1, key(i), new byte[500], Record.NEVER, NOW);
        }
        settle();
        assertThat(compression.stats().keys()).isEqualTo(KEYS);
    }

    @Test
    void aScanFindsTheKeysForWhichTheQueueHadNoRoom() {
        settle();
        for (int i = 0; i < 20_000; i++) {
            store.set(i % 3, StoreFixture.bytes("{one partition}" + i), new byte[128], Record.NEVER, NOW);
        }
        settle();
        assertThat(compression.stats().keys()).isEqualTo(20_000);
    }

    @Test
    void flushingEverythingFreesTheDictionaries() {
        write(1, 0, KEYS);
        settle();
        assertThat(keyspace.memory().dictionaryBytes()).isPositive();
        keyspace.lockAll();
        keyspace.flush(0);
        keyspace.freeDiscarded();
        keyspace.unlockAll();
        settle();
        assertThat(keyspace.memory().dictionaryBytes()).isZero();
        assertThat(compression.stats().storedBytes()).isZero();
    }

    @Test
    void dataThatJustFailsToFitOnAReplicaIsSqueezed() {
        for (int i = 0; i < KEYS; i++) {
            String words = random.ints(100, 0, 500)
                    .mapToObj(word -> Integer.toBinaryString(word * 7919))
                    .collect(Collectors.joining(" "));
            store.set(0, key(i), StoreFixture.bytes(words), Record.NEVER, NOW);
        }
        settle();
        keyspace.hold(Keyspace.Hold.REPLICA, true);
        keyspace.memory().maxmemory(keyspace.memory().usedBytesNow() * 98 / 100);
        keyspace.moveSurplus();
        settle();
        assertThat(keyspace.memory().isShortOf(0)).isFalse();
    }

    @Test
    void aWriteDuringCompressionIsNeverUndone() {
        compression.mode(Compression.Mode.FORCED);
        AtomicBoolean isDone = new AtomicBoolean();
        CompletableFuture<Void> background = CompletableFuture.runAsync(() -> {
            while (!isDone.get()) {
                compression.drain();
            }
        });
        try {
            byte[] value = new byte[2_000];
            for (int i = 0; i < 30_000; i++) {
                value[i % value.length]++;
                store.set(0, key(0), value, Record.NEVER, NOW);
                byte[] found = store.locked(
                        key(0), (partition, key) -> store.string(0, key, partition.findDeadOrAlive(0, key)));
                assertThat(found).isEqualTo(value);
            }
        } finally {
            isDone.set(true);
            background.join();
        }
    }

    @Test
    void writersDoNotWaitForTrainingOnceInflatedValuesAreCompressed() {
        store.set(1, key(0), new byte[500_000], Record.NEVER, NOW);
        write(1, 0, KEYS);
        compression.drain();
        keyspace.memory().maxmemory(keyspace.memory().usedBytesNow() + 1_000);
        store.locked(
                key(0), (partition, key) -> partition.compressed().inflate(1, key, partition.findDeadOrAlive(1, key)));
        assertThat(compression.delaysWrite(100)).isTrue();

        while (compression.delaysWrite(100)) {
            compression.work(random::nextLong);
        }

        assertThat(compression.stats().trainings()).isZero();
        assertThat(compression.hasBacklog()).isTrue();
    }

    private void writePage(int number) {
        store.set(
                1, key(number), StoreFixture.bytes(CachedRecords.json(1, number).repeat(200)), Record.NEVER, NOW);
    }

    @Test
    void aFewLongPagesAreCompressedAmongManyShortIncompressibleValues() {
        writeNoise(0, 10_000);
        settle();
        for (int page = 0; page < 40; page++) {
            writeNoise(10_000 + 400 * page, 10_000 + 400 * (page + 1));
            writePage(page);
            compression.drain();
        }
        assertThat(compression.stats().keys()).isEqualTo(40);
    }

    @Test
    void aLoadCompressesSkippedAndHotValuesBeforeItEvicts() {
        KeyspaceMemory memory = keyspace.memory();
        memory.evictionPolicy(EvictionPolicy.ALLKEYS_LRU, 5, 10, 1, NOW);
        keyspace.hold(Keyspace.Hold.LOADING, true);
        for (int i = 0; i < 100; i++) {
            store.set(1, key(0), new byte[50_000], Record.NEVER, NOW);
        }
        writeNoise(0, 10_000);
        settle();
        writeNoise(10_000, 11_000);
        store.set(1, key(1), new byte[2_000], Record.NEVER, NOW);
        compression.drain();
        assertThat(compression.stats().keys()).isZero();

        memory.maxmemory(memory.usedBytesNow() - 30_000);
        keyspace.hold(Keyspace.Hold.LOADING, false);
        do {
            memory.evictSome(100, NOW, random::nextLong);
        } while (compression.work(random::nextLong));

        assertThat(compression.stats().keys()).isEqualTo(2);
        assertThat(keyspace.size()).isEqualTo(11_002);
        assertThat(memory.isShortOf(0)).isFalse();
    }

    @Test
    void aDictionaryThatIsTrainedFarAboveTheLimitEvictsNothing() {
        KeyspaceMemory memory = keyspace.memory();
        compression.mode(Compression.Mode.NO);
        write(1, 0, 3 * KEYS);
        memory.evictionPolicy(EvictionPolicy.ALLKEYS_LRU, 5, 10, 1, NOW);
        memory.maxmemory(memory.usedBytesNow() / 3);
        compression.mode(Compression.Mode.YES);
        do {
            memory.evictSome(100, NOW, random::nextLong);
        } while (compression.work(random::nextLong));

        assertThat(memory.dictionaryBytes()).isPositive();
        assertThat(keyspace.size()).isEqualTo(3 * KEYS);
        assertThat(memory.isShortOf(0)).isFalse();
    }

    @Test
    void aPromotedReplicaCompressesOnlyAsLongAsItsDataNeedsIt() {
        compression.mode(Compression.Mode.NO);
        keyspace.memory().maxmemory(1 << 20);
        keyspace.hold(Keyspace.Hold.REPLICA, true);
        keyspace.runAllLocked(() -> keyspace.note(0, Notes.COMPRESSION, CompressionNote.ON));
        write(1, 0, KEYS);
        keyspace.hold(Keyspace.Hold.REPLICA, false);
        settle();
        write(1, 0, KEYS);
        settle();
        compression.updateNote();
        assertThat(compression.stats().keys()).isEqualTo(KEYS);
        assertThat(keyspace.notes().numberOf(0, Notes.COMPRESSION)).isEqualTo(CompressionNote.ON);

        keyspace.memory().maxmemory(16 << 20);
        settle();
        compression.updateNote();
        assertThat(compression.isOn()).isFalse();
        assertThat(keyspace.notes().numberOf(0, Notes.COMPRESSION))
                .as("the data may grow again")
                .isEqualTo(CompressionNote.ON);

        compression.mode(Compression.Mode.NO);
        compression.updateNote();
        assertThat(keyspace.notes().numberOf(0, Notes.COMPRESSION)).isEqualTo(CompressionNote.LEFT_OVER);

        write(1, 0, KEYS);
        settle();
        compression.updateNote();
        assertThat(compression.stats().keys()).isZero();
        assertThat(keyspace.notes().all()).isEmpty();
    }

    @Test
    void aReplicaThatIsPromotedWithRoomCompressesOnceItFillsUp() {
        compression.mode(Compression.Mode.NO);
        keyspace.memory().maxmemory(1 << 20);
        keyspace.hold(Keyspace.Hold.REPLICA, true);
        keyspace.runAllLocked(() -> keyspace.note(0, Notes.COMPRESSION, CompressionNote.ON));
        keyspace.hold(Keyspace.Hold.REPLICA, false);
        compression.updateNote();

        write(1, 0, KEYS);
        compression.tick();
        settle();

        assertThat(compression.stats().keys()).isEqualTo(KEYS);
    }

    private SsdTier offloadedRecords(int count) {
        SsdTier tier = store.addSsd(new MemoryDrive(4 << 20, random), 64 << 10, () -> ssdNowMs);
        keyspace.memory().evictionPolicy(EvictionPolicy.ALLKEYS_LRU, 5, 10, 1, NOW);
        write(1, 0, count);
        settle();
        for (int i = 0; i < count; i++) {
            assertThat(store.offload(key(i))).isTrue();
            tier.work();
        }
        return tier;
    }

    private void awaitFetch(SsdTier tier, int number) {
        Place place = store.locked(
                key(number), (partition, key) -> SsdTier.place(partition, 0, partition.findDeadOrAlive(0, key)));
        tier.threads().fetch(place, true, () -> {});
    }

    private void fetch(SsdTier tier, int number, boolean blocks) {
        if (!blocks) {
            awaitFetch(tier, number);
        }
        assertThat(store.get(0, key(number), NOW)).asString().isEqualTo(CachedRecords.json(1, number));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void valuesThatReturnFromTheSsdAreCompressedAgain(boolean blocks) {
        SsdTier tier = offloadedRecords(200);
        for (int i = 0; i < 200; i++) {
            fetch(tier, i, blocks);
        }
        settle();

        assertThat(compression.stats().keys()).isEqualTo(200);
    }

    private SsdTier offloadedRecordsInAFullCache() {
        SsdTier tier = offloadedRecords(200);
        writeNoise(200, KEYS); // too short for the SSD
        settle();
        keyspace.memory().maxmemory(keyspace.memory().usedBytesNow() + 300);
        settle();
        return tier;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void readingFromTheSsdEvictsNothing(boolean blocks) {
        SsdTier tier = offloadedRecordsInAFullCache();
        KeyspaceMemory memory = keyspace.memory();
        for (int i = 0; i < 200; i++) {
            fetch(tier, i, blocks);
            memory.makeRoom(0, NOW, random::nextLong); // as the next command does
            assertThat(memory.isShortOf(0)).isFalse();
        }

        assertThat(keyspace.size()).isEqualTo(KEYS);
    }

    @Test
    void fetchedValuesStayUntilTheirCommandsHaveRun() {
        SsdTier tier = offloadedRecordsInAFullCache();
        for (int i = 0; i < 50; i++) {
            awaitFetch(tier, i);
        }
        for (int i = 0; i < 50; i++) {
            keyspace.memory().makeRoom(0, NOW, random::nextLong);
            assertThat(store.get(0, key(i), NOW)).asString().isEqualTo(CachedRecords.json(1, i));
        }

        assertThat(tier.blockingReads()).isZero();
        assertThat(keyspace.size()).isEqualTo(KEYS);
    }

    @Test
    void fetchedValuesThatNobodyReadsReturnToTheSsd() {
        SsdTier tier = offloadedRecordsInAFullCache();
        for (int i = 0; i < 50; i++) {
            awaitFetch(tier, i);
        }
        compression.mode(Compression.Mode.YES); // scans for plain values
        settle();
        ssdNowMs += 2_000;
        keyspace.memory().evictSome(100, NOW, random::nextLong);

        assertThat(keyspace.memory().isShortOf(0)).isFalse();
        assertThat(keyspace.size()).isEqualTo(KEYS);
    }

    @Test
    void aFetchedValueReturnsToTheSsdEvenIfThePolicyNowSparesIt() {
        SsdTier tier = offloadedRecordsInAFullCache();
        keyspace.memory().evictionPolicy(EvictionPolicy.VOLATILE_LRU, 5, 10, 1, NOW);
        fetch(tier, 0, true);

        assertThat(keyspace.memory().makeRoom(0, NOW, random::nextLong)).isTrue();
        assertThat(tier.keys()).isEqualTo(200);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLargeValueBecomesHotOnASmallNode(boolean isFoundBySearch) {
        store.set(0, key(0), new byte[500_000], Record.NEVER, NOW);
        writeNoise(1, KEYS);
        settle();
        assertThat(compression.stats().keys()).isOne();
        for (int i = 0; i < 100; i++) {
            if (isFoundBySearch) {
                assertThat(store.<Boolean>locked(
                                key(0), (partition, key) -> IndexedRecords.touch(partition, key, NOW) == null))
                        .isTrue();
            } else {
                read(0);
            }
        }
        settle();

        assertThat(compression.stats().keys()).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void decompressedMemoryIsReclaimedAsASnapshotProceeds(boolean areHashes) {
        keyspace.memory().maxmemory(64 << 20);
        byte[] value = new byte[200_000];
        for (int round = 0; round < 2; round++) { // the second one leaves them plain
            settle();
            value[1]++;
            for (int i = 0; i < 200; i++) {
                store.locked(key(i), (partition, key) -> {
                    long record = partition.findDeadOrAlive(0, key);
                    long bytes = store.put(value);
                    if (!areHashes) {
                        return partition.strings().setRange(0, key, record, value.length, bytes, 2, NOW);
                    }
                    try (CollectionEditor editor = store.editor) {
                        return editor.open(0, key, Record.HASH, record, NOW)
                                .put(bytes, 1, bytes, value.length - value[1]);
                    }
                });
            }
        }
        keyspace.lockAll();
        keyspace.freeDiscarded();
        Cut cut = new Cut(keyspace);
        keyspace.unlockAll();

        for (int number = 0; compression.delaysWrite(55 << 20); number++) {
            settle();
            Partition partition = keyspace.partition(number);
            partition.runLocked(() -> {
                while (cut.step(partition.number(), 1 << 20, (_, _, _, _) -> true) != Cut.Step.DONE) {
                    cut.settle(partition.number());
                }
            });
        }
        cut.abandon();

        assertThat(keyspace.memory().isShortOf(55 << 20)).isFalse();
        assertThat(cut.heldBytesMax()).isBetween(1L << 20, 17L << 20);
    }
}
