package dev.torc.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.memory.Memory;
import dev.torc.peers.Large;
import dev.torc.store.Change.Cause;
import dev.torc.store.hashing.Key;
import dev.torc.store.lock.LongWait;
import dev.torc.values.Collection;
import dev.torc.values.Kind;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Fields of hashes expire whether somebody asks for them or not, and readers never see one that has. */
class FieldExpiryTest {
    private static final long NOW = 1_700_000_000_000L;

    private final StoreFixture store = new StoreFixture(5);

    @AfterEach
    void free() {
        store.close();
    }

    /** Gives a hash so many fields, of which field n expires at NOW + n, and some that never do. */
    private void make(String name, int expiring, int staying) {
        store.locked(StoreFixture.bytes(name), (partition, key) -> {
            try (CollectionEditor editor = store.editor) {
                Collection hash = editor.open(0, key, Record.EXPIRING_HASH, 0, NOW);
                for (int i = 0; i < expiring + staying; i++) {
                    byte[] field = StoreFixture.bytes("f" + i);
                    long at = store.put(field);
                    hash.put(at, field.length, i < expiring ? NOW + i : Kind.NEVER, at, field.length);
                }
            }
            return 0;
        });
    }

    private int count(String name, long nowMs, Partition.Access access) {
        return store.locked(StoreFixture.bytes(name), (partition, key) -> {
            long record = partition.find(0, key, nowMs, access);
            return record == 0
                    ? 0
                    : new CollectionView().open(partition, record).count();
        });
    }

    private void crawl(long nowMs) {
        for (int p = 0; p < store.keyspace.partitions(); p++) {
            while (store.keyspace.expireSome(p, nowMs, 1000)) {}
        }
    }

    @Large
    @ParameterizedTest
    @ValueSource(ints = {1, 10, 400, 30_000})
    void areFreedThoughNobodyAsks(int fields) {
        make("goes", fields, 0);
        make("stays", fields, 3);
        make("later", 3, 0);
        crawl(NOW);
        assertThat(count("goes", NOW - 1, Partition.Access.OBSERVE)).isEqualTo(fields);

        crawl(NOW + fields / 2);
        assertThat(count("goes", NOW - 1, Partition.Access.OBSERVE)).isEqualTo(fields - fields / 2);
        assertThat(count("stays", NOW - 1, Partition.Access.OBSERVE)).isEqualTo(fields - fields / 2 + 3);

        crawl(NOW + fields + 3);
        assertThat(store.keyspace.size(0)).isEqualTo(1);
        assertThat(count("stays", NOW - 1, Partition.Access.OBSERVE)).isEqualTo(3);
        store.keyspace.check();
    }

    @Test
    void readersSeeNoneThatHasExpired() {
        make("hash", 10, 1);
        assertThat(count("hash", NOW + 5, Partition.Access.READ)).isEqualTo(6);
        make("whole", 10, 0);
        assertThat(count("whole", NOW + 10, Partition.Access.READ)).isZero();
        assertThat(store.keyspace.size(0)).isEqualTo(1);
        store.keyspace.check();
    }

    @Test
    void stayWhereNothingMayBeDeletedButAHashWithoutLivingOnesIsAbsent() {
        make("hash", 10, 1);
        make("whole", 10, 0);
        store.keyspace.hold(Keyspace.Hold.values()[0], true);
        crawl(NOW + 100);
        assertThat(count("hash", NOW + 100, Partition.Access.READ)).isEqualTo(11);
        assertThat(count("whole", NOW + 100, Partition.Access.READ)).isZero();
        assertThat(store.keyspace.size(0)).isEqualTo(2);

        store.keyspace.hold(Keyspace.Hold.values()[0], false);
        crawl(NOW + 100);
        assertThat(store.keyspace.size(0)).isEqualTo(1);
    }

    /** A file has a hash without any such field as a plain one. Who has loaded it gets changes of the other type. */
    @ParameterizedTest
    @ValueSource(ints = {10, 5_000})
    void changesReachAHashThatWasLoadedAsAPlainOne(int first) {
        int fields = first;
        Keyspace other = new Keyspace(16, 16, store.pages, () -> 7, NOW);
        Key key = new Key();
        ChangeSink replay = change -> ChangeReplay.apply(other, change, key, NOW);
        store.keyspace.sink(replay);
        put("hash", Record.HASH, fields);
        for (int type : new int[] {Record.EXPIRING_HASH, Record.HASH}) {
            store.keyspace.sink(null); // the other one does not hear of the new type
            store.locked(StoreFixture.bytes("hash"), (partition, name) -> {
                long record = partition.find(0, name, NOW, Partition.Access.PEEK);
                return ChangeReplay.convertHash(partition, 0, name, record, type, NOW);
            });
            store.keyspace.sink(replay);
            put("hash", type, ++fields);
        }
        store.keyspace.check();
        other.check();
        key.set(store.put(StoreFixture.bytes("hash")), 4, other.hasher());
        Partition partition = other.partitionOf(key);
        partition.lock();
        long record = partition.find(0, key, NOW, Partition.Access.READ);
        assertThat(new CollectionView().open(partition, record).count()).isEqualTo(fields);
        partition.unlock();
        assertThat(count("hash", NOW, Partition.Access.READ)).isEqualTo(fields);
    }

    private void put(String name, int type, int fields) {
        store.locked(StoreFixture.bytes(name), (partition, key) -> {
            long record = partition.find(0, key, NOW, Partition.Access.PEEK);
            try (CollectionEditor editor = store.editor) {
                Collection hash = editor.open(0, key, type, record, NOW);
                for (int i = 0; i < fields; i++) {
                    byte[] field = StoreFixture.bytes("f" + i);
                    long at = store.put(field);
                    hash.put(at, field.length, at, field.length);
                }
            }
            return 0;
        });
    }

    @Test
    void areReportedSoThatReplicasRemoveTheSame() {
        Keyspace replica = new Keyspace(16, 16, store.pages, () -> 7, NOW);
        Key key = new Key();
        store.keyspace.sink(change -> ChangeReplay.apply(replica, change, key, NOW));
        make("hash", 700, 1);
        make("whole", 700, 0);
        List<String> heard = new ArrayList<>();
        for (int p = 0; p < store.keyspace.partitions(); p++) {
            store.keyspace.partition(p).listener(new KeyListener() {
                @Override
                public void changed(int db, long hash, long name, int length, Cause cause) {
                    heard.add(Memory.toLatin1(name, length) + " " + cause);
                }

                @Override
                public void replacing(int db, int by) {}

                @Override
                public void replaced(int db, int by) {}
            });
        }
        crawl(NOW + 800);

        assertThat(heard).containsExactlyInAnyOrder("hash FIELDS_EXPIRED", "whole ALL_FIELDS_EXPIRED");
        assertThat(replica.size(0)).isEqualTo(1);
        replica.check();
    }

    @Test
    void areFreedOnceWhileExpiredKeysLeaveTheSameSegment() {
        for (int i = 0; i < 3_000; i++) {
            store.set(0, StoreFixture.bytes("string" + i), new byte[1], NOW, NOW);
        }
        for (int i = 0; i < 3_000; i++) {
            make("hash" + i, 1, 0);
        }
        crawl(NOW + 1);
        assertThat(store.keyspace.size(0)).isZero();
        store.keyspace.check();
    }

    @Test
    void areFreedAfterALoadThatExpectedMoreKeys() {
        store.keyspace.bulkLoad().begin();
        store.keyspace.bulkLoad().expect(0, 1_000);
        make("hash", 3, 0);
        store.keyspace.bulkLoad().end();
        crawl(NOW + 3);
        assertThat(store.keyspace.size(0)).isZero();
    }

    @Test
    void stayIfAHoldBeginsWhileTheCrawlerWaitsForTheLock() {
        make("hash", 1, 0);
        Partition partition = store.keyspace.partitionOf(store.key(StoreFixture.bytes("hash")));
        store.keyspace.longWait(new LongWait() {
            @Override
            public boolean begins() {
                store.keyspace.hold(Keyspace.Hold.HANDOVER, true);
                partition.unlock();
                return true;
            }

            @Override
            public void ends() {}
        });
        partition.lock();
        store.keyspace.expireSome(partition.number(), NOW + 1, 1_000);
        assertThat(store.keyspace.size(0)).isEqualTo(1);
    }
}
