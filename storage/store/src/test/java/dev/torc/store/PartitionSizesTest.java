package dev.torc.store;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PartitionSizesTest {
    @Test
    void drawsEachPartitionOnceForEachOfItsBytes() {
        int[] bytes = new int[256];
        PartitionSizes sizes = new PartitionSizes(bytes.length);
        for (int partition = 0; partition < bytes.length; partition++) {
            bytes[partition] = partition == 100 ? 5_000 : partition / 16 == 3 ? 0 : partition % 7;
            sizes.set(partition, 40);
            sizes.set(partition, bytes[partition]);
        }

        int[] drawn = new int[bytes.length];
        for (long random = 0; random < sizes.total(); random++) {
            drawn[sizes.draw(random)]++;
        }

        assertThat(drawn).isEqualTo(bytes);
    }

    @Test
    void smallChangesAreWrittenOnlyWhenTheyHaveAddedUp() {
        PartitionSizes sizes = new PartitionSizes(16);
        sizes.set(3, 100_000);
        sizes.set(3, 100_500);
        assertThat(sizes.total()).isEqualTo(100_000);
        sizes.set(3, 101_000);
        assertThat(sizes.total()).isEqualTo(101_000);
    }
}
