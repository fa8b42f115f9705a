package dev.torc.heap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.lang.ref.WeakReference;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class SharedHeapTest implements SharedHeap.Jvm {
    private static final long MB = 1 << 20;
    private static final long PAUSE_NS = 1_000_000_000;

    private final SharedHeap heap = new SharedHeap(this);
    private long live;
    private long garbage;
    private long nowNs;
    private int collections;

    @Test
    void garbageDoesNotCount() {
        garbage = 500 * MB;

        assertThat(heap.hasRoom(300 * MB, 0)).isTrue();
    }

    @Test
    void smallConsumersStillGetRoomWhenLargeOnesAreRefused() {
        live = 400 * MB;

        assertThat(heap.hasRoom(100, 2 * MB)).isFalse();
        assertThat(heap.hasRoom(100, 0)).isTrue();
        live = 450 * MB;
        assertThat(heap.hasRoom(100, 0)).isFalse();
        assertThat(heap.refusals()).isEqualTo(2);
    }

    @Test
    void twoThreadsDoNotBothGetTheLastRoom() {
        assertThat(CompletableFuture.supplyAsync(() -> heap.hasRoom(200 * MB, 0), Thread::startVirtualThread)
                        .join())
                .isTrue();

        assertThat(heap.hasRoom(200 * MB, 0)).isFalse();
        nowNs += PAUSE_NS;
        assertThat(heap.hasRoom(200 * MB, 0)).isTrue();
    }

    @Test
    void aGrantDoesNotRetainItsThread() {
        WeakReference<Thread> thread = new WeakReference<>(Thread.ofPlatform().start(() -> heap.require(200 * MB, 0)));

        await().until(() -> {
            System.gc();
            return thread.refersTo(null);
        });
        assertThat(heap.hasRoom(200 * MB, 0)).isFalse();
    }

    @Test
    void collectionsThatFreeLittleTakeAFifthOfTheTime() {
        live = 400 * MB;

        while (nowNs < 50 * PAUSE_NS) {
            assertThat(heap.hasRoom(MB, 0)).isFalse();
            nowNs += PAUSE_NS / 100;
        }

        assertThat(collections).isEqualTo(10);
    }

    @Test
    void theMemoryOfARefusedCommandIsAvailableImmediately() {
        live = 400 * MB;
        assertThatThrownBy(() -> heap.require(MB, 300 * MB)).isInstanceOf(HeapExhaustedException.class);
        live -= 300 * MB;
        garbage += 300 * MB;

        assertThat(heap.hasRoom(MB, 0)).isTrue();
    }

    @Test
    void onlyLiveObjectsExhaustTheHeap() {
        garbage = 510 * MB;
        assertThat(heap.isExhausted()).isFalse();
        live = 510 * MB;
        assertThat(heap.isExhausted()).isTrue();
    }

    @Override
    public long maxBytes() {
        return 512 * MB;
    }

    @Override
    public long usedBytes() {
        return live + garbage;
    }

    @Override
    public void collect() {
        garbage = 0;
        nowNs += PAUSE_NS;
        collections++;
    }

    @Override
    public long nanoTime() {
        return nowNs;
    }
}
