package dev.torc.feed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.memory.MemoryRange;
import dev.torc.memory.PageHeap;
import dev.torc.store.Keyspace;
import dev.torc.store.hashing.Slots;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;

class StripedSourceTest {
    @Test
    void workersReadAllButTheFirstAndTheLastSlotAndSlicesComeByPosition() throws Exception {
        Thread sender = Thread.currentThread();
        AtomicLong readBySender = new AtomicLong();
        AtomicLong end = new AtomicLong();
        LongSupplier position = () -> {
            readBySender.addAndGet(Thread.currentThread().equals(sender) ? 1 : 0);
            return end.incrementAndGet();
        };
        List<Long> positions = new ArrayList<>();
        List<Long> lastHashes = new ArrayList<>();
        try (PageHeap pages = new PageHeap(1L << 30);
                ExecutorService workers = Executors.newFixedThreadPool(4);
                StripedSource source = new StripedSource(
                        new Keyspace(16, 1, pages, () -> 7, 0), position, workers, (at, address, length, _) -> {
                            positions.add(at);
                            lastHashes.add(
                                    new MemoryRange().set(address, length).getLong(address));
                        })) {
            source.copy(CopyOrder.SPREAD, CopyOrder.SPREAD.ranges());
        }

        assertThat(readBySender).hasValue(2);
        assertThat(positions).hasSize(Slots.COUNT).isSorted();
        assertThat(lastHashes).doesNotHaveDuplicates();
    }
}
