package dev.torc.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.TimeUnit;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Misuses memory on purpose, and expects the checked mode to notice. */
class CheckedModeTest {
    private static final int PAGE = PageHeap.PAGE_SIZE;
    private static final int IN_SLAB = 64;
    private static final int IN_POOL = 5000;
    private static final int IN_RUN = 3 * PAGE;

    private final PageHeap pages = new PageHeap(64 << 20);
    private final Heap heap = new Heap(pages);

    @AfterEach
    void close() {
        pages.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {IN_SLAB, IN_POOL, IN_RUN})
    void aReadAfterFreeIsNoticedAtOnce(int size) {
        long freed = freedChunk(size);

        assertNoticed("read after free", () -> Memory.getLong(freed + 32));
        assertNoticed("read after free", () -> Memory.toArray(freed, size));
        try (NativeBuffer copy = NativeBuffer.confined(size)) {
            assertNoticed("read after free", () -> Memory.copy(freed, copy.address(), size));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {IN_SLAB, IN_POOL, IN_RUN})
    void aWriteAfterFreeIsNoticedWhenTheMemoryIsHandedOutAgain(int size) {
        Memory.putByte(freedChunk(size) + 33, 7);

        assertNoticed("write after free", () -> {
            for (int i = 0; i < 100; i++) {
                heap.allocate(size, Heap.RECORDS);
            }
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {IN_SLAB, IN_POOL, IN_RUN})
    void memoryThatIsHandedOutAgainHoldsNoPoison(int size) {
        long freed = freedChunk(size);

        assertThat(heap.allocate(size, Heap.RECORDS)).isEqualTo(freed);
        for (int at = 0; at <= size - Long.BYTES; at += Integer.BYTES) {
            assertThat(Memory.peekLong(freed + at)).isNotEqualTo(Poison.WORD);
        }
    }

    @Test
    void aClearedHeapIsPoisoned() {
        long chunk = filledChunk(IN_SLAB);
        heap.clear();

        assertNoticed("read after free", () -> Memory.getLong(chunk));
    }

    @ParameterizedTest
    @ValueSource(ints = {1001, PAGE - 1, PAGE, 4 * PAGE})
    void oneByteBeyondABufferOfPagesIsNoticed(int size) {
        long buffer = pages.allocateBytes(size);
        Memory.fill(buffer, size, 1);
        pages.check();

        Memory.putByte(buffer + size, 1);

        assertNoticed("beyond the end", pages::check);
        assertNoticed("beyond the end", () -> pages.free(buffer, PageHeap.pages(size)));
    }

    @Test
    void guardWordsCountNeitherAsHeldNorAgainstTheLimit() {
        try (PageHeap small = new PageHeap(4 * PAGE)) {
            long buffer = small.allocateBytes(4 * PAGE);
            assertThat(small.heldBytes()).isEqualTo(4 * PAGE);
            small.free(buffer, 4);
            assertThat(small.heldBytes()).isZero();
            small.check();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 13})
    void oneByteOutsideANativeBufferIsNoticed(int offset) {
        NativeBuffer buffer = NativeBuffer.confined(13);
        Memory.fill(buffer.address(), 13, 1);

        Memory.putByte(buffer.address() + offset, 1);

        String what = offset < 0 ? "before the start" : "beyond the end";
        assertNoticed(what, buffer::address);
        assertNoticed(what, buffer::close);
    }

    @Test
    void oneByteBeyondAPrefixOfABufferIsNoticed() {
        NativeBuffer prefix = NativeBuffer.confined(64).prefix(13);

        Memory.putByte(prefix.address() + 13, 1);

        assertNoticed("beyond the end", prefix::close);
    }

    @Test
    void aNativeBufferKnowsItsBoundsAndThatItIsClosed() {
        NativeBuffer buffer = NativeBuffer.copyOf("abc");
        assertThat(buffer.toArray(1, 2)).containsExactly('b', 'c');
        assertThatThrownBy(() -> buffer.put(1, new byte[3])).isInstanceOf(IndexOutOfBoundsException.class);
        assertThatThrownBy(() -> buffer.toArray(1, 3)).isInstanceOf(IndexOutOfBoundsException.class);

        buffer.close();

        assertThatThrownBy(buffer::address).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> buffer.toArray(0, 1)).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void anAutomaticBufferIsPoisonedOnceNobodyKeepsIt() {
        NativeBuffer kept = NativeBuffer.automatic(64);
        long dropped = NativeBuffer.automatic(64).address();

        long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        while (Memory.peekLong(dropped + 32) == 0 && System.nanoTime() < deadline) {
            System.gc();
        }

        assertThat(Memory.peekLong(dropped + 32)).isNotZero();
        assertThat(Memory.getLong(kept.address() + 32)).isZero();
    }

    /** Returns a chunk that was freed between two live neighbours. */
    private long freedChunk(int size) {
        for (int bytes = 0; bytes <= 2 * Heap.SHARE; bytes += size) {
            filledChunk(size); // a small size gets slabs only after its share of the pool
        }
        long freed = filledChunk(size);
        filledChunk(size);
        heap.free(freed, Heap.RECORDS);
        return freed;
    }

    private long filledChunk(int size) {
        long chunk = heap.allocate(size, Heap.RECORDS);
        Memory.fill(chunk, size, 1);
        return chunk;
    }

    private static void assertNoticed(String what, ThrowingCallable misuse) {
        assertThatThrownBy(misuse).isInstanceOf(AssertionError.class).hasMessageContaining(what);
    }
}
