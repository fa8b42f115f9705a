package dev.torc.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.store.hashing.Key;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

/** Walks through many keys while other threads are at them. */
class KeyspaceWalksTest {
    private static final int KEYS = 20_000;

    @Test
    void whoWaitsForThePartitionIsLetInBeforeTheEnd() throws InterruptedException {
        try (StoreFixture store = new StoreFixture(1)) {
            for (int i = 0; i < KEYS; i++) {
                store.set(0, StoreFixture.bytes("{tag}" + i), new byte[1], Record.NEVER, 0);
            }
            Key key = store.key(StoreFixture.bytes("{tag}"));
            Partition partition = store.keyspace.partitionOf(key);
            AtomicBoolean letIn = new AtomicBoolean();
            AtomicBoolean letInBeforeTheEnd = new AtomicBoolean();
            Thread other = Thread.ofPlatform().unstarted(() -> {
                partition.lock();
                letIn.set(true);
                partition.unlock();
            });
            store.keyspace.walks().forEachInSlot(0, key.slot(), 0, record -> {
                if (other.getState() == Thread.State.NEW) {
                    other.start();
                    while (other.getState() != Thread.State.TIMED_WAITING) {
                        LockSupport.parkNanos(10_000);
                    }
                }
                letInBeforeTheEnd.compareAndSet(false, letIn.get());
                if (!letIn.get()) {
                    LockSupport.parkNanos(100_000); // on a busy machine a fast walk ends before the other thread runs
                }
            });
            other.join();
            assertThat(letInBeforeTheEnd).isTrue();
        }
    }

    @Test
    void aKeyThatStaysIsVisitedOnceWhateverComesAndGoes() throws InterruptedException {
        try (StoreFixture store = new StoreFixture(2)) {
            for (int i = 0; i < KEYS; i++) {
                store.set(0, StoreFixture.bytes("stay:" + i), new byte[1], Record.NEVER, 0);
            }
            AtomicBoolean walking = new AtomicBoolean(true);
            Thread other = Thread.ofPlatform().start(() -> {
                int last = 0;
                while (walking.get()) {
                    for (int i = 0; i < 2 * KEYS && walking.get(); i++, last++) {
                        store.set(0, StoreFixture.bytes("extra:" + last), new byte[1], Record.NEVER, 0);
                    }
                    while (last > 0) {
                        store.delete(0, StoreFixture.bytes("extra:" + --last));
                    }
                }
            });
            for (int round = 0; round < 5; round++) {
                Map<String, Integer> met = new HashMap<>();
                store.keyspace.walks().forEach(0, 0, record -> met.merge(StoreFixture.name(record), 1, Integer::sum));
                met.keySet().removeIf(name -> name.startsWith("extra:"));
                assertThat(met).hasSize(KEYS);
                assertThat(met.values()).containsOnly(1);
            }
            walking.set(false);
            other.join();
            store.keyspace.check();
        }
    }
}
