package dev.torc.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import dev.torc.store.eviction.EvictionPolicy;
import dev.torc.store.hashing.Key;
import dev.torc.store.ssd.Place;
import dev.torc.store.types.ValueDigest;
import dev.torc.tier.MemoryDrive;
import dev.torc.tier.MemoryDrive.Fault;
import dev.torc.tier.TierStats;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class OffloadedValuesTest {
    private static final long NOW = 1_800_000_000_000L;
    private static final int SEGMENT = 64 << 10;

    private final StoreFixture store = new StoreFixture(11);
    private final SplittableRandom chance = new SplittableRandom(14);
    private final MemoryDrive drive = new MemoryDrive(64 * SEGMENT, new SplittableRandom(12));
    private final SsdTier tier = store.addSsd(drive, SEGMENT, () -> NOW);

    @AfterEach
    void close() {
        store.close();
    }

    private static byte[] name(int i) {
        return StoreFixture.bytes("key:" + i);
    }

    private static byte[] value(int i) {
        byte[] value = new byte[1_000];
        new SplittableRandom(i).nextBytes(value);
        return value;
    }

    /** Stores values and moves most of them to the SSD. */
    private void fill(int keys) {
        KeyspaceMemory memory = store.keyspace.memory();
        memory.evictionPolicy(EvictionPolicy.ALLKEYS_LRU, 5, 10, 1, NOW);
        for (int i = 0; i < keys; i++) {
            store.set(0, name(i), value(i), i % 2 == 0 ? Record.NEVER : NOW + 1_000_000 + i, NOW);
        }
        memory.maxmemory(memory.usedBytesNow() / 3);
        SplittableRandom random = new SplittableRandom(13);
        while (memory.evictSome(100, NOW, random::nextLong)) {
            while (tier.work()) {}
        }
        assertThat(tier.keys()).isGreaterThan(keys / 2);
        memory.maxmemory(0);
    }

    @Test
    void findsValuesThatEvictionHasMovedToTheSsd() {
        fill(1_000);
        assertThat(store.keyspace.size(0)).isEqualTo(1_000);
        for (int i = 0; i < 1_000; i++) {
            assertThat(store.get(0, name(i), NOW)).isEqualTo(value(i));
        }
        assertThat(tier.keys()).isZero();
        assertThat(tier.recordBytes()).isZero();
        assertThat(tier.valueBytes()).isZero();
        store.keyspace.check();
    }

    /** Regions keep a key whose digest equals that of another region's new value. */
    @Test
    void aValueHasTheSameDigestOnTheSsd() {
        fill(1_000);
        List<Long> offloaded = digests(1_000);
        for (int i = 0; i < 1_000; i++) {
            assertThat(store.get(0, name(i), NOW)).isNotNull();
        }
        assertThat(offloaded).isEqualTo(digests(1_000)).doesNotHaveDuplicates();
    }

    private List<Long> digests(int keys) {
        List<Long> digests = new ArrayList<>();
        ValueDigest digest = new ValueDigest();
        for (int i = 0; i < keys; i++) {
            store.locked(name(i), (p, k) -> digests.add(digest.of(p, p.find(0, k, NOW, Partition.Access.OBSERVE))));
        }
        return digests;
    }

    @Test
    void writesAValueOnceThatIsReadAndLeavesAgain() {
        fill(1_000);
        long stored = tier.log().stats().storedBytes();
        for (int i = 0; i < 1_000; i++) {
            assertThat(store.get(0, name(i), NOW)).isNotNull();
        }
        fill(0);
        assertThat(tier.log().stats().storedBytes() - stored).isLessThan(stored / 2); // those that had not left before
    }

    @Test
    void keepsExpiryOfAValueThatIsOffloaded() {
        fill(1_000);
        for (int i = 0; i < 1_000; i++) {
            long expireAtMs = i % 3 == 0 ? Record.NEVER : NOW + i;
            store.locked(name(i), (p, k) -> p.setExpiry(0, k, p.find(0, k, NOW, Partition.Access.PEEK), expireAtMs));
        }
        store.keyspace.check();
        for (int i = 0; i < 1_000; i++) {
            assertThat(store.get(0, name(i), NOW + 500)).isEqualTo(i % 3 != 0 && i < 500 ? null : value(i));
        }
    }

    @Test
    void evictsKeysWhoseValuesCannotBeRead() {
        List<String> evicted = new ArrayList<>();
        fill(1_000);
        store.keyspace.sink(change -> evicted.add(change.effect() + " " + change.cause()));
        long offloaded = tier.keys();
        drive.fault = Fault.REFUSED;
        int missing = 0;
        for (int i = 0; i < 1_000; i++) {
            byte[] found = store.get(0, name(i), NOW);
            missing += found == null ? 1 : 0;
            assertThat(found == null || Arrays.equals(found, value(i))).isTrue();
        }
        assertThat(missing).isPositive().isLessThanOrEqualTo((int) offloaded); // the newest are still in memory
        assertThat(evicted).hasSize(missing).containsOnly("DELETE EVICTED");
        assertThat(store.keyspace.size(0)).isEqualTo(1_000 - missing);
        store.keyspace.check();
    }

    @Test
    void replicaAppliesNoPartialChangeToALostValue() {
        fill(1_000);
        store.keyspace.hold(Keyspace.Hold.REPLICA, true);
        drive.fault = Fault.REFUSED;
        int lost = 0;
        while (store.get(0, name(lost), NOW) != null) {
            lost++;
        }
        byte[] key = name(lost);
        Change append = new Change();
        append.begin(
                        Change.Effect.SET_RANGE,
                        Change.Cause.COMMAND,
                        0,
                        store.key(key).slot())
                .key(store.key(key).address(), key.length)
                .value(Record.STRING, 0, store.put(new byte[] {1, 2, 3}), 3)
                .offset(1_000);
        ChangeReplay.apply(store.keyspace, append, new Key(), NOW);
        assertThat(store.get(0, key, NOW)).isNull();
        assertThat(store.keyspace.size(0)).isEqualTo(1_000); // its primary decides when it goes
        store.keyspace.hold(Keyspace.Hold.REPLICA, false);
        assertThat(store.get(0, key, NOW)).isNull();
        assertThat(store.keyspace.size(0)).isEqualTo(999);
    }

    /** Gives the keyspace an eighth of the SSD's size as memory. */
    private void limit(EvictionPolicy policy) {
        store.keyspace.memory().evictionPolicy(policy, 5, 10, 1, NOW);
        store.keyspace.memory().maxmemory(drive.bytes() / 8);
    }

    /** Stores a value as a command does. */
    private void set(int i, byte[] value) {
        assertThat(store.keyspace.memory().makeRoom(value.length, NOW, chance::nextLong))
                .isTrue();
        store.set(0, name(i), value, NOW + 1_000_000, NOW);
        while (tier.work()) {}
    }

    @ParameterizedTest
    @EnumSource(names = "NOEVICTION", mode = EnumSource.Mode.EXCLUDE)
    void evictsNoShortValueWhileLongOnesCanLeave(EvictionPolicy policy) {
        limit(policy);
        for (int i = 0; i < 2_000; i++) {
            set(i, new byte[i % 2 == 0 ? 50 : 3_000]);
        }
        assertThat(store.keyspace.size(0)).isEqualTo(2_000);
    }

    @Test
    void evictsNoKeyOfAPartitionWhoseValuesAreAllOffloaded() {
        limit(EvictionPolicy.ALLKEYS_LRU);
        for (int i = 0; i < 200; i++) {
            set(i, new byte[15_000]);
        }
        assertThat(store.keyspace.size(0)).isEqualTo(200);
    }

    @Test
    void evictsShortValuesThatOutgrowTheirShare() {
        limit(EvictionPolicy.ALLKEYS_TINYLFU);
        for (int i = 0; i < 20_000; i++) {
            set(i, new byte[i % 10 == 0 ? 1_000 : 50]);
        }
        assertThat(store.keyspace.memory().usedBytesNow()).isLessThan(drive.bytes() / 8 + 4_096);
        assertThat(store.get(0, name(19_990), NOW)).isNotNull();
        store.keyspace.check();
    }

    @Large
    @ParameterizedTest
    @EnumSource(names = {"ALLKEYS_LRU", "ALLKEYS_TINYLFU"})
    void keepsUnreadValuesWhileTheSsdHasMostlyDeadOnes(EvictionPolicy policy) {
        limit(policy);
        int lasting = 300;
        int passing = 1_000;
        for (int i = 0; i < 15_000; i++) {
            set(i, value(i));
            if (i >= lasting + passing) {
                store.delete(0, name(i - passing));
            }
        }
        assertThat(store.keyspace.size(0)).isEqualTo(lasting + passing);
        assertThat(store.get(0, name(0), NOW)).isEqualTo(value(0));
        TierStats stats = tier.log().stats();
        assertThat(stats.writtenBytes()).isBetween(2 * drive.bytes(), stats.storedBytes() * 13 / 10);
    }

    @Test
    void snapshotLeavesOutALostValueUnlessAPartOfItMayHaveChanged() {
        fill(1_000);
        Place gone = new Place(0, store.key(name(0)).hash(), 8, 1_000);
        tier.hold();
        assertThat(tier.drop(gone)).isTrue();
        store.locked(name(-1), (p, k) -> p.strings().setRange(0, k, 0, 5, store.put(value(0)), 1, NOW));
        assertThat(tier.drop(gone)).isFalse();
    }

    @Test
    void aValueThatASnapshotHasLostIsDeletedInTheDatabaseThatItWasSwappedTo() {
        fill(1_000);
        List<Place> offloaded = new ArrayList<>();
        store.keyspace.lockAll();
        try {
            Partition partition = store.keyspace.partition(0);
            store.keyspace.walks().forEach(partition, 0, NOW, record -> {
                if (Record.isOffloaded(record)) {
                    offloaded.add(SsdTier.place(partition, 0, record));
                }
            });
            tier.hold();
            store.keyspace.swap(0, 1);
        } finally {
            store.keyspace.unlockAll();
        }
        List<String> changes = new ArrayList<>();
        store.keyspace.sink(change -> changes.add(change.effect() + " in " + change.db()));

        assertThat(tier.drop(offloaded.getFirst())).isTrue();

        assertThat(changes).containsExactly("DELETE in 1");
        assertThat(store.keyspace.size(1)).isEqualTo(999);
    }

    @Test
    void clientsShareAReadAndFewValuesAreReadAhead() {
        List<Runnable> reads = new ArrayList<>();
        List<String> done = new ArrayList<>();
        SsdTier slow = new SsdTier(store.keyspace, tier.log(), reads::add, () -> NOW, chance::nextLong);
        slow.threads().fetch(new Place(0, 1, 8, 1_000), true, () -> done.add("first"));
        slow.threads().fetch(new Place(0, 1, 8, 1_000), true, () -> done.add("second"));
        assertThat(reads).hasSize(1);
        reads.removeFirst().run();
        assertThat(done).containsExactlyInAnyOrder("first", "second");
        for (int i = 0; i < 5_000; i++) {
            slow.threads().prefetch(new Place(0, i, 8, 1_000), true);
        }
        assertThat(reads).hasSize(1_024);
    }

    @Large
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void keyspaceWithAnSsdBehavesLikeMaps(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        int step = 0;
        long offloaded = 0;
        try (KeyspaceModel model = new KeyspaceModel(random::nextInt, 1 << random.nextInt(8, 12), true)) {
            try {
                for (; step < 30_000; step++) {
                    model.step();
                    if (step % 5_000 == 4_999) {
                        offloaded += model.offloaded();
                        model.compare();
                    }
                }
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed + ", step " + step, e);
            }
            assertThat(offloaded).isPositive();
        }
    }
}
