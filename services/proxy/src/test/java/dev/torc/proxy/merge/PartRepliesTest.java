package dev.torc.proxy.merge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.memory.NativeBuffer;
import dev.torc.memory.PageHeap;
import dev.torc.protocol.reply.Bytes;
import dev.torc.server.session.NetworkMemory;
import org.junit.jupiter.api.Test;

class PartRepliesTest {
    @Test
    void aMergeThatRunsOutOfMemoryKeepsNone() {
        NetworkMemory.Budget budget = new NetworkMemory.Budget(4_096);
        try (PageHeap pages = new PageHeap(1L << 30);
                NativeBuffer reply = NativeBuffer.confined(8_192)) {
            NetworkMemory pool = new NetworkMemory(pages, budget);
            Bytes output = new Bytes(pool);
            PartReplies replies = new PartReplies(pool, 3, (_, _) -> true);
            assertThat(replies.add(reply.address(), 10, output)).isTrue();
            assertThat(replies.add(reply.address(), 8_192, output)).isFalse();
            replies.add(reply.address(), 10, output);
            assertThat(budget.used()).isZero();
        }
    }
}
