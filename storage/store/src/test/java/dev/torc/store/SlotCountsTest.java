package dev.torc.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.store.hashing.Homes;
import dev.torc.store.hashing.Slots;
import dev.torc.store.hashing.WholeDatabases;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

class SlotCountsTest {
    private final long[] expected = new long[Slots.COUNT];

    private void set(StoreFixture store, int db, String name) {
        store.set(db, StoreFixture.bytes(name), new byte[1], Record.NEVER, 0);
        expected[store.keyspace.homes().ofLatin1(db, name)]++;
    }

    @Test
    void countsSlotsThatShareASegmentAndSlotsOfManySegments() {
        try (StoreFixture store = new StoreFixture(1)) {
            for (int i = 0; i < 20_000; i++) {
                set(store, i % 2, "key:" + i);
                set(store, 0, "{" + i % 7 + "}" + i);
            }

            assertThat(SlotCounts.of(store.keyspace, 0, Slots.COUNT - 1)).isEqualTo(expected);
            for (int first = 0; first < Slots.COUNT; first += 97) {
                int end = Math.min(Slots.COUNT, first + 1 + first % 2000);
                assertThat(Arrays.copyOfRange(SlotCounts.of(store.keyspace, first, end - 1), first, end))
                        .as("from slot %d", first)
                        .isEqualTo(Arrays.copyOfRange(expected, first, end));
            }
        }
    }

    @Test
    void aWholeDatabaseCountsAndIsWalkedAtItsHomeSlot() {
        try (StoreFixture store = new StoreFixture(1, 17)) {
            store.keyspace.homes(Homes.of(new WholeDatabases(1), ""));
            for (int i = 0; i < 200; i++) {
                set(store, i % 2 * 16, "key:" + i);
            }

            assertThat(SlotCounts.of(store.keyspace, 0, Slots.COUNT - 1)).isEqualTo(expected);
            long[] walked = new long[Slots.COUNT];
            for (int slot = 0; slot < Slots.COUNT; slot++) {
                int home = slot;
                store.keyspace.walks().forEachInSlot(16, slot, 0, _ -> walked[home]++);
            }
            assertThat(walked[WholeDatabases.homeOf(16)])
                    .isEqualTo(100)
                    .isEqualTo(Arrays.stream(walked).sum());
        }
    }
}
