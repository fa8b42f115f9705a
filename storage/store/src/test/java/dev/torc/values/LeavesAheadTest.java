package dev.torc.values;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.memory.Memory;
import dev.torc.memory.PageHeap;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LeavesAheadTest {
    private static final int SEARCHES = 16;

    private final PageHeap pages = new PageHeap(1 << 30);
    private final LeavesAhead ahead = new LeavesAhead(SEARCHES);
    private final SplittableRandom random = new SplittableRandom(1);

    @AfterEach
    void free() {
        pages.close();
    }

    /** Every second name is a number, which sets keep in another form. */
    private static Text name(int i) {
        return Text.of(i % 2 == 0 ? "" + i : "name" + i);
    }

    private Collection filled(Kind kind, int entries) {
        Collection collection = new Collection(new BufferSpace(pages), entries).open(kind, null);
        for (int i = 0; i < entries; i++) {
            Text name = name(i);
            collection.addEntry(name.address(), name.length(), 0, name.address(), name.length());
        }
        return collection;
    }

    private void add(Collection in, Text name) {
        ahead.add(in.space.nodes(), in.kind(), in.space.base(), name.address(), name.length());
    }

    @Test
    void reachesTheLeavesThatSearchesReadInTreesOfDifferentHeights() {
        Collection[] collections = {filled(Kind.SET, 5_000), filled(Kind.HASH, 20_000)};
        assertThat(collections[0].tree.height).isLessThan(collections[1].tree.height);
        long[] expected = new long[SEARCHES];
        for (int round = 0; round < 100; round++) {
            for (int i = 0; i < SEARCHES; i++) {
                Collection in = collections[random.nextInt(2)];
                Text name = name(random.nextInt(30_000));
                in.find(name.address(), name.length());
                expected[i] = in.tree.node();
                add(in, name);
            }
            assertThat(ahead.run()).isEqualTo(SEARCHES);
            for (int i = 0; i < SEARCHES; i++) {
                assertThat(ahead.leaf(i)).isEqualTo(expected[i]);
            }
        }
    }

    /** Another thread may free and reuse the head, the nodes and their table while they are read. */
    @Test
    void followsOnlyReadableAddressesInGarbage() {
        Collection hash = filled(Kind.HASH, 20_000);
        Nodes nodes = hash.space.nodes();
        long[] addresses = new long[nodes.last()];
        Arrays.setAll(addresses, i -> nodes.address(i + 1));
        long root = nodes.address(hash.tree.root);
        for (int round = 0; round < 3_000; round++) {
            long node = round % 50 == 49 ? root : addresses[random.nextInt(addresses.length)];
            for (int i = 0; i < 20; i++) {
                Memory.putInt(node + 4L * random.nextInt(16), random.nextInt() >> random.nextInt(Integer.SIZE));
            }
            if (round > 2_000) {
                Memory.putInt(
                        hash.space.base() + 4L * random.nextInt(4), random.nextInt() >> random.nextInt(Integer.SIZE));
            }
            for (int i = 0; i < SEARCHES; i++) {
                add(hash, name(random.nextInt(20_000)));
            }
            ahead.run();
            for (int i = 0; i < SEARCHES; i++) {
                assertThat(ahead.leaf(i) == 0
                                || ahead.leaf(i) >= PageHeap.BASE && ahead.leaf(i) < PageHeap.readableEnd())
                        .isTrue();
            }
        }
    }
}
