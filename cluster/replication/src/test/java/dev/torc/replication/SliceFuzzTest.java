package dev.torc.replication;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.torc.feed.RangeTarget;
import dev.torc.journal.BadFrameException;
import dev.torc.memory.Memory;
import dev.torc.memory.PageHeap;
import dev.torc.store.Keyspace;
import java.lang.foreign.Arena;

/** Arbitrary bytes are applied as a slice of a full copy, or refused with the exception that is made for that. */
class SliceFuzzTest {
    private static final Keyspace KEYSPACE = new Keyspace(16, 16, new PageHeap(4L << 30), () -> 7, 0);

    @FuzzTest(maxDuration = "1m")
    void arbitraryBytesAreASliceOrRefused(byte[] input) {
        try (Arena arena = Arena.ofConfined()) {
            long at = arena.allocate(input.length + 1L, 8).address();
            Memory.copy(input, 0, at, input.length);
            new RangeTarget(KEYSPACE, 3).slice(at, input.length, 1);
        } catch (BadFrameException e) {
            assertThat(e.getMessage()).isNotEmpty();
        }
    }
}
