package dev.torc.links;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.journal.EpochTable;
import dev.torc.memory.PageHeap;
import org.junit.jupiter.api.Test;

class StartTest {
    /** A replica continues its own journal from there, and the next frames' positions would overflow. */
    @Test
    void aPositionNearTheLastNumberIsRefused() {
        long position = Long.MAX_VALUE - 7;
        try (PageHeap pages = new PageHeap(PageHeap.RANGE);
                Buffer buffer = new Buffer(pages)) {
            new Start(Start.Mode.COPY, 3, 4, position, 5, EpochTable.EMPTY).write(buffer);

            assertThatThrownBy(() -> Start.read(buffer.address(), buffer.length()))
                    .isInstanceOf(LinkException.class)
                    .hasMessageContaining("at position " + position);
        }
    }
}
