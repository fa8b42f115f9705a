package dev.torc.slots;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.memory.NativeBuffer;
import dev.torc.server.RunningServer;
import dev.torc.store.Change;
import dev.torc.store.Keyspace;
import dev.torc.store.notes.Notes;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class SourcePatternsTest {
    @Test
    void anEarlierInvalidationWithoutRoomIsRefusedAndNotDropped() throws IOException {
        SourcePatterns patterns = new SourcePatterns();
        try (RunningServer server = new RunningServer();
                NativeBuffer text = NativeBuffer.copyOf(Notes.PAST_TAGS)) {
            patterns.follow(new Change().ofNote(new Notes.Note(0, Notes.PAST_TAGS, 7), text));
            Keyspace keyspace = server.server().state().keyspace();
            keyspace.lockAll();
            try {
                for (int i = 0; i < Notes.COUNT_MAX; i++) {
                    keyspace.note(0, "filler " + i, 1);
                }
                assertThat(patterns.takeOverPast(keyspace)).isFalse();

                keyspace.note(0, "filler 0", 0);
                assertThat(patterns.takeOverPast(keyspace)).isTrue();
                assertThat(keyspace.notes().numberOf(0, Notes.PAST_TAGS)).isEqualTo(7);
            } finally {
                keyspace.unlockAll();
            }
        }
    }
}
