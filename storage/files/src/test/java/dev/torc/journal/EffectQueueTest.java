package dev.torc.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.memory.NativeBuffer;
import dev.torc.memory.PageHeap;
import dev.torc.store.Change;
import dev.torc.store.DivergedValueException;
import dev.torc.store.Keyspace;
import dev.torc.store.Record;
import dev.torc.store.hashing.Slots;
import java.util.ArrayDeque;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class EffectQueueTest {
    private static final int UNKNOWN_TYPE = 15;

    private final PageHeap pages = new PageHeap(1L << 30);
    private final Keyspace keyspace = new Keyspace(16, 1, pages, new SplittableRandom(1)::nextLong, 1);

    @AfterEach
    void close() {
        pages.close();
    }

    private static void set(EffectQueue queue, int number, int type, int bytes) {
        try (NativeBuffer key = NativeBuffer.copyOf("key" + number);
                NativeBuffer value = NativeBuffer.confined(bytes);
                NativeBuffer effect = NativeBuffer.confined(bytes + 100)) {
            int length = (int) key.size();
            Change change = new Change()
                    .begin(Change.Effect.SET, Change.Cause.COMMAND, 0, Slots.of(key.address(), length))
                    .key(key.address(), length)
                    .value(type, Record.RAW, value.address(), bytes)
                    .expireAtMs(Record.NEVER);
            Effects.write(change, effect.address());
            queue.add(effect.address(), Effects.size(change), 1);
        }
    }

    @Test
    void theCallerGoesOnWhileEachLaneHasWork() {
        ArrayDeque<Runnable> tasks = new ArrayDeque<>();
        boolean[] runsAtOnce = {false};
        try (EffectQueue queue = new EffectQueue(
                keyspace,
                task -> {
                    if (runsAtOnce[0]) {
                        task.run();
                    } else {
                        tasks.add(task);
                    }
                },
                4)) {
            for (int i = 0; i < 300; i++) {
                set(queue, i, Record.STRING, 10_000);
            }
            int ready = tasks.size();
            long storedByCaller = keyspace.size();
            runsAtOnce[0] = true;
            tasks.forEach(Runnable::run);
            assertThat(ready).as("eight lanes, and pages for five chunks").isEqualTo(8 + 5);
            assertThat(storedByCaller).isZero();
            set(queue, 300, Record.STRING, 2 * Replay.CHUNK_BYTES);
            set(queue, 301, Record.STRING, 1);
        }
        assertThat(keyspace.size()).isEqualTo(302);
    }

    @Test
    void aFailureOfAWorkerReachesTheCaller() {
        EffectQueue queue = new EffectQueue(keyspace, Runnable::run, 2);
        set(queue, 0, UNKNOWN_TYPE, 1);
        assertThatThrownBy(queue::close).isInstanceOf(DivergedValueException.class);
    }
}
