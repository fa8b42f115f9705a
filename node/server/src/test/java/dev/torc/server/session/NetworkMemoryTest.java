package dev.torc.server.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.memory.Heap;
import dev.torc.memory.Memory;
import dev.torc.memory.PageHeap;
import org.junit.jupiter.api.AfterEach;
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
