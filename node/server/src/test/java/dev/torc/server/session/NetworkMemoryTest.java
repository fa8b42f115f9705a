package dev.torc.server.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.memory.Heap;
import dev.torc.memory.Memory;
import dev.torc.memory.PageHeap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NetworkMemoryTest {
    private final PageHeap pages = new PageHeap(16 << 20);
    private final NetworkMemory.Budget budget = new NetworkMemory.Budget(1 << 20);
    private final NetworkMemory memory = new NetworkMemory(pages, budget);

    @AfterEach
    void close() {
        pages.close();
    }

    @Test
    void twoLoopsExceedTheBudgetByNoMoreThanOneHasNotTold() {
        NetworkMemory other = new NetworkMemory(pages, budget);
        long taken = 0;
        for (int i = 0; i < 1_000; i++) {
            taken += (i % 3 == 0 ? other : memory).acquire(4_000) == 0 ? 0 : Heap.roundUp(4_000);
        }

        assertThat(budget.used()).isEqualTo(taken);
        assertThat(taken).isBetween(budget.limit() - 4_096, budget.limit() + NetworkMemory.UNTOLD_MAX);
    }

    @ParameterizedTest
    @ValueSource(ints = {512, 16 << 10, 128 << 10})
    void theBudgetCountsAChunkWithoutItsGuards(int bytes) {
        long chunk = memory.acquire(bytes);
        Memory.fill(chunk, memory.capacity(chunk), 1);
        assertThat(budget.used()).isEqualTo(Heap.roundUp(bytes));

        memory.release(chunk);

        assertThat(budget.used()).isZero();
        assertThatThrownBy(() -> memory.release(chunk)).isInstanceOf(AssertionError.class);
    }

    @ParameterizedTest
    @ValueSource(ints = {512, 16 << 10, 128 << 10})
    void theCheckedModeNoticesOneByteBeyondAChunk(int bytes) {
        long chunk = memory.acquire(bytes);

        Memory.putByte(chunk + memory.capacity(chunk), 1);

        assertThatThrownBy(() -> memory.release(chunk)).hasMessageContaining("beyond the end");
    }
}
