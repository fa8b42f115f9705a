package dev.torc.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.memory.NativeBuffer;
import dev.torc.snapshot.rdb.RdbReader;
import org.junit.jupiter.api.Test;

class ShardNotesTest {
    @Test
    void countsEveryFieldOfADumpedHashAtItsPlainLength() {
        String fiftyBytesInLzf = "\303\5\62\0x\340\50\0";
        String hash = "\4\1h\2" + "\4data" + fiftyBytesInLzf + "\1n\1y";
        ShardNotes notes = new ShardNotes(_ -> true);
        try (NativeBuffer dump = NativeBuffer.copyOf("REDIS0009" + hash + hash)) {
            RdbReader reader = new RdbReader();
            reader.window(dump.address(), dump.size(), 0, false);
            while (reader.next() == RdbReader.Item.ENTRY) {
                notes.entry(reader);
            }
        }

        assertThat(notes.plainBytes()).isEqualTo(2L * (1 + 4 + 50 + 1 + 1));
    }
}
