package dev.torc.slots;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.feature.scripting.Libraries;
import dev.torc.server.TestClient;
import dev.torc.store.Keyspace;
import dev.torc.store.hashing.SlotSet;
import dev.torc.store.notes.Notes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SharedNotesTest {
    private static final SlotSet SOME = SlotSet.range(0, 100);

    private static void note(TwoShards shards, int shard, String text) {
        Keyspace keyspace = shards.server(shard).state().keyspace();
        keyspace.lockAll();
        try {
            assertThat(keyspace.note(0, text, 1)).isTrue();
        } finally {
            keyspace.unlockAll();
        }
    }

    private static String ask(TwoShards shards, int shard, String command) throws IOException {
        try (TestClient client = shards.connect(shard)) {
            return client.ask(command);
        }
    }

    /** A shard that joins during an upgrade finds its users and functions nowhere else. */
    @Test
    void aNewShardGetsUsersAndFunctionsWithItsFirstSlots(@TempDir Path directory) throws Exception {
        try (TwoShards shards = new TwoShards(directory)) {
            note(shards, 0, Notes.USER + "ann on nopass ~a* +get");
            note(shards, 0, Notes.USER + "ben on nopass ~* +get");
            note(shards, 0, Notes.FUNCTION + "#!lua name=lib\nredis.register_function('one', function() return 1 end)");
            note(shards, 0, "work for the source alone");
            note(shards, 1, Notes.USER + "ben on nopass ~old* +get");

            shards.move(SOME, 1);

            assertThat(ask(shards, 1, "fcall one 0")).isEqualTo(":1");
            assertThat(shards.server(1).state().keyspace().notes().all())
                    .extracting(Notes.Note::text)
                    .noneMatch(text -> text.startsWith("work"))
                    .contains(Notes.USER + "ann on nopass ~a* +get", Notes.USER + "ben on nopass ~* +get")
                    .hasSize(3);
        }
    }

    @Test
    void noNotesAreCopiedOnceTheManagersHaveUsersAndFunctions(@TempDir Path directory) throws Exception {
        try (TwoShards shards = new TwoShards(directory)) {
            note(shards, 0, Notes.FUNCTION + "#!lua name=lib\nredis.register_function('one', function() return 1 end)");
            Libraries.of(shards.server(1).state()).take(Map.of());

            shards.move(SOME, 1);

            assertThat(shards.server(1).state().keyspace().notes().all()).isEmpty();
        }
    }
}
