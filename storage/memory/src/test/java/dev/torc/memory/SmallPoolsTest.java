package dev.torc.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Values of 5 to 60 KB, of which each partition has so few that the gaps between them weigh most. */
class SmallPoolsTest {
    private static final int HEAPS = 64;

    private final SplittableRandom random = new SplittableRandom(23);

    private static int size(int r) {
        return 5_000 + r % 55_000;
    }

    @Test
    void closesTheGapsThatDeletionsLeave() {
        try (PageHeap pages = new PageHeap(1L << 30)) {
            Owner[] owners = IntStream.range(0, HEAPS)
                    .mapToObj(i -> new Owner(new Heap(pages), Heap.RECORDS))
                    .toArray(Owner[]::new);
            for (int i = 0; i < 59 * HEAPS; i++) {
                Owner owner = owners[random.nextInt(HEAPS)];
                owner.add(size(random.nextInt(1 << 20)));
                owner.heap.compact(16, owner::relocate); // as housekeeping does between commands
            }
            for (Owner owner : owners) {
                owner.thinOut(random, 5);
                owner.compactFully();
                owner.verify();
            }
            pages.check();
            long used = 0;
            long held = 0;
            for (Owner owner : owners) {
                used += owner.heap.usedBytes();
                held += owner.heap.heldBytes();
            }
            assertThat((double) held / used).isLessThan(1.3);
        }
    }

    @Test
    void movesLittleInASteadyPopulation() {
        try (PageHeap pages = new PageHeap(1L << 30)) {
            Owner owner = new Owner(new Heap(pages), Heap.RECORDS);
            for (int i = 0; i < 59; i++) {
                owner.add(size(random.nextInt(1 << 20)));
            }
            int moves = 0;
            int operations = 20_000;
            for (int i = 0; i < operations; i++) {
                owner.replace(random.nextInt(owner.count()), size(random.nextInt(1 << 20)));
                moves += owner.heap.compact(16, owner::relocate);
            }
            owner.verify();
            assertThat(moves).isLessThan(operations * 3 / 4);
        }
    }
}
