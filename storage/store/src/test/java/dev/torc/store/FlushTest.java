package dev.torc.store;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** FLUSHALL and FLUSHDB: the keys go at once, their memory in slices. */
class FlushTest {
    private static final long NOW = 1_700_000_000_000L;
    private static final int KEYS = 40_000;

    private final StoreFixture store = new StoreFixture(3);
    private final KeyspaceMemory memory = store.keyspace.memory();

    @AfterEach
    void close() {
        store.close();
    }

    private void fill(int db) {
        byte[] value = new byte[100];
        for (int i = 0; i < KEYS; i++) {
            store.set(db, StoreFixture.bytes("key:" + i), value, Record.NEVER, NOW);
        }
    }

    private void flush(int db) {
        store.keyspace.lockAll();
        store.keyspace.flush(db);
        store.keyspace.unlockAll();
    }

    private long discardedKeys() {
        long keys = 0;
        for (int i = 0; i < store.keyspace.partitions(); i++) {
            keys += store.keyspace.partition(i).discardedKeys();
        }
        return keys;
    }

    private void freeAll() {
        store.keyspace.lockAll();
        store.keyspace.freeDiscarded();
        store.keyspace.unlockAll();
    }

    @Test
    void freesNoKeyItselfAndHasRoomForNewOnesAtOnce() {
        fill(0);
        long full = memory.usedBytesNow();
        flush(0);
        assertThat(store.keyspace.size(0)).isZero();
        assertThat(discardedKeys()).isEqualTo(KEYS);
        assertThat(memory.usedBytes()).isLessThan(full / 100);

        fill(0);
        assertThat(memory.usedBytesNow()).isBetween(full * 9 / 10, full * 11 / 10);
        freeAll();
        assertThat(discardedKeys()).isZero();
        assertThat(memory.usedBytesNow()).isBetween(full * 9 / 10, full * 11 / 10);
        store.keyspace.check();
    }

    @Test
    void oneOfTwoEqualDatabasesLeavesHalf() {
        fill(0);
        fill(1);
        long full = memory.usedBytesNow();
        flush(1);
        assertThat(memory.usedBytesNow()).isBetween(full * 45 / 100, full * 55 / 100);
        freeAll();
        assertThat(memory.usedBytesNow()).isBetween(full * 45 / 100, full * 55 / 100);
        flush(0);
        assertThat(memory.usedBytesNow()).isLessThan(full / 100);
        store.keyspace.check();
        freeAll();
        assertThat(memory.heldBytes()).isLessThan(full / 8);
    }
}
