package dev.torc.memory;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class OffersTest {
    private static final long SIZE = 300_000;

    private final PageHeap pages = new PageHeap(16 << 20);
    private final Heap heap = new Heap(pages);
    private final long chunk = Offers.begin(pages, SIZE);

    @AfterEach
    void close() {
        heap.check();
        pages.close();
    }

    @Test
    void onlyTheVeryChunkIsOnOffer() {
        assertThat(heap.isOffered(chunk, SIZE)).isTrue();
        assertThat(heap.isOffered(chunk, SIZE - 1)).isFalse();
        assertThat(heap.isOffered(chunk + 1, SIZE)).isFalse();
        assertThat(heap.isOffered(heap.allocate(SIZE, Heap.RECORDS), SIZE)).isFalse();
        try (PageHeap others = new PageHeap(16 << 20)) {
            assertThat(new Heap(others).isOffered(chunk, SIZE)).isFalse();
        }
    }

    @Test
    void aChunkThatNobodyTakesIsFreed() {
        assertThat(Offers.end(pages, chunk)).isEqualTo(Heap.roundUp(SIZE));

        assertThat(heap.isOffered(chunk, SIZE)).isFalse();
        assertThat(pages.heldBytes()).isZero();
    }

    @Test
    void anAdoptedChunkBelongsToItsHeap() {
        heap.adopt(chunk, Heap.RECORDS);
        assertThat(heap.isOffered(chunk, SIZE)).isFalse();
        assertThat(Loans.isLent(chunk)).isTrue();

        Offers.end(pages, chunk);

        assertThat(Loans.isLent(chunk)).isFalse();
        assertThat(heap.usedBytes()).isEqualTo(Heap.roundUp(SIZE));
        heap.free(chunk, Heap.RECORDS);
        assertThat(pages.heldBytes()).isZero();
    }

    @Test
    void aChunkThatItsHeapFreesStaysUntilTheOfferEnds() {
        heap.free(heap.adopt(chunk, Heap.RECORDS), Heap.RECORDS);
        assertThat(pages.heldBytes()).isGreaterThan(SIZE);

        Offers.end(pages, chunk);

        assertThat(pages.heldBytes()).isZero();
    }
}
