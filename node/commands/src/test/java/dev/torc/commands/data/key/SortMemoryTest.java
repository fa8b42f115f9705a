package dev.torc.commands.data.key;

import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.torc.commands.CommandFixture;
import dev.torc.peers.Large;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.util.Collections;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** SORT copies the digits of members that are stored as numbers, and must free them. */
@Large
class SortMemoryTest {
    /** Enough members for SORT to do its work after it has released its locks. */
    private static final int MEMBERS = 11_000;

    /** Each run takes 220 KB for digits, so all together take 330 MB. */
    private static final int RUNS = 1_500;

    // The fields of glibc's struct mallinfo2.
    private static final int FIELDS = 10;
    private static final int MAPPED = 4;
    private static final int IN_USE = 7;

    @Test
    void aSortWithoutLocksFreesItsDigits() throws Throwable {
        Optional<MemorySegment> mallinfo = Linker.nativeLinker().defaultLookup().find("mallinfo2");
        assumeTrue(mallinfo.isPresent(), "only glibc tells how much is allocated");
        try (CommandFixture commands = new CommandFixture()) {
            String members =
                    LongStream.range(0, MEMBERS).mapToObj(Long::toString).collect(Collectors.joining(" "));
            commands.run(("sadd s " + members).split(" "));
            long before = allocatedBytes(mallinfo.get());

            for (int i = 0; i < RUNS; i++) {
                assertThat(commands.run("sort", "s", "by", "nosort", "limit", "0", "1"))
                        .startsWith("*1\r\n");
            }

            assertThat(allocatedBytes(mallinfo.get()) - before).isLessThan(200L << 20);
        }
    }

    @SuppressWarnings("restricted")
    private static long allocatedBytes(MemorySegment mallinfo) throws Throwable {
        MemoryLayout layout =
                MemoryLayout.structLayout(Collections.nCopies(FIELDS, JAVA_LONG).toArray(MemoryLayout[]::new));
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment info = (MemorySegment) Linker.nativeLinker()
                    .downcallHandle(mallinfo, FunctionDescriptor.of(layout))
                    .invoke(arena);
            return info.getAtIndex(JAVA_LONG, MAPPED) + info.getAtIndex(JAVA_LONG, IN_USE);
        }
    }
}
