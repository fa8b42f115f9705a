package dev.torc.store;

import static dev.torc.store.StoreFixture.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.store.eviction.EvictionPolicy;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SharedUsesTest {
    private static final long STORED_MS = 1_700_000_000_000L;
    private static final long NOW_MS = STORED_MS + 600_000;
    private static final int KEYS = 3 * ReadAhead.KEYS_MAX;

    private final StoreFixture store = new StoreFixture(1);
    private final SharedUses.Peer sender = store.keyspace.sharedUses().newPeer();
    private final SharedUses.Peer third = store.keyspace.sharedUses().newPeer();

    @BeforeEach
    void fill() {
        store.keyspace.memory().evictionPolicy(EvictionPolicy.ALLKEYS_LRU, 5, 10, 1, STORED_MS);
        for (int i = 0; i < KEYS; i++) {
            store.set(0, bytes("key" + i), bytes("value"), Record.NEVER, STORED_MS);
        }
        assertThat(third.take()).isEmpty();
    }

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void aBatchIsAppliedAndPassedOn() {
        byte[] batch = reportsOfAllKeys(0);
        receive(batch);
        assertThat(usedKeys()).hasSize(KEYS);
        assertThat(third.take()).isEqualTo(batch);
    }

    @Test
    void aTruncatedBatchIsAppliedUpToTheCutAndNotPassedOn() {
        byte[] batch = reportsOfAllKeys(0);
        receive(Arrays.copyOf(batch, batch.length - 1));
        assertThat(usedKeys()).hasSize(KEYS - 1).doesNotContain(KEYS - 1);
        assertThat(third.take()).isEmpty();
    }

    @Test
    void reportsForADatabaseThatThisNodeLacksAreOnlyPassedOn() {
        byte[] batch = reportsOfAllKeys(store.keyspace.databases());
        receive(batch);
        assertThat(usedKeys()).isEmpty();
        assertThat(third.take()).isEqualTo(batch);
    }

    @Test
    void corruptBatchesChangeNoValue() {
        SplittableRandom random = new SplittableRandom(1);
        for (int round = 0; round < 2_000; round++) {
            byte[] batch = reportsOfAllKeys(0);
            batch[random.nextInt(batch.length)] = (byte) random.nextInt(256);
            receive(batch);
        }
        for (int i = 0; i < KEYS; i++) {
            assertThat(store.get(0, bytes("key" + i), NOW_MS)).isEqualTo(bytes("value"));
        }
    }

    private static byte[] reportsOfAllKeys(int db) {
        ByteBuffer batch = ByteBuffer.allocate(16 * KEYS);
        for (int i = 0; i < KEYS; i++) {
            byte[] name = bytes("key" + i);
            batch.putChar((char) db).putChar((char) name.length).put(name);
        }
        return Arrays.copyOf(batch.array(), batch.position());
    }

    private void receive(byte[] batch) {
        sender.receive(store.put(batch), batch.length, NOW_MS);
    }

    private List<Integer> usedKeys() {
        return IntStream.range(0, KEYS)
                .filter(i -> idleMs("key" + i) < (NOW_MS - STORED_MS) / 2)
                .boxed()
                .toList();
    }

    private long idleMs(String name) {
        return store.locked(
                bytes(name), (partition, key) -> partition.evictor().idleMs(partition.evictionState(0, key), NOW_MS));
    }
}
