package dev.torc.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.memory.Memory;
import dev.torc.memory.PageHeap;
import java.util.Arrays;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class BlockFinisherTest {
    private static final int BYTES = 64_000;

    /** Returns the length before compression that a block of entries has, of which a part is zeros. */
    private static int plainLength(int zeros) {
        byte[] bytes = new byte[BYTES];
        new Random(1).nextBytes(bytes);
        Arrays.fill(bytes, 0, zeros, (byte) 0);
        try (PageHeap pages = new PageHeap(1L << 30);
                BlockFinisher finisher = new BlockFinisher(pages, new Snapshot.Options(true, true, true, Map.of()))) {
            Block block = new Block(pages.allocateBytes(Block.BYTES));
            Memory.copy(bytes, 0, block.address, BYTES);
            block.used = BYTES;
            finisher.finish(block);
            finisher.finish(block);
            return block.plain;
        }
    }

    @Test
    void aBlockIsCompressedOnceAndOnlyIfThatSavesAnEighth() {
        assertThat(plainLength(BYTES / 10)).isZero();
        assertThat(plainLength(BYTES / 2)).isEqualTo(BYTES);
    }
}
