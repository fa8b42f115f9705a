package dev.torc.journal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.storage.MemoryStorage;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class LargeFrameRoomTest {
    private static final int VALUE_BYTES = 40_000;

    @Test
    void aWaitingWriterGetsRoomEvenIfThePolicyNeverSyncs() throws IOException {
        JournalSettings settings = new JournalSettings(4 << 20, VALUE_BYTES, 1 << 20, 0, 1, FsyncPolicy.NO);
        try (JournalFixture f = new JournalFixture(new MemoryStorage(), settings)) {
            f.appender.changed(f.changes.set(0, "key", "x".repeat(VALUE_BYTES), -1));
            f.journal.runOnce(0);
            assertThat(f.journal.hasRoomFor(VALUE_BYTES)).isFalse();

            f.journal.runOnce(0);

            assertThat(f.journal.hasRoomFor(VALUE_BYTES)).isTrue();
        }
    }
}
