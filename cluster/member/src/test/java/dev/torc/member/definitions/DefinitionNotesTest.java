package dev.torc.member.definitions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.memory.PageHeap;
import dev.torc.store.Keyspace;
import dev.torc.store.notes.Notes;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.slf4j.helpers.NOPLogger;

class DefinitionNotesTest {
    @Test
    void newMarksLockNoPartitionButAStrayDefinitionIsRemoved() throws Exception {
        try (PageHeap pages = new PageHeap(1L << 30)) {
            Keyspace keyspace = new Keyspace(16, 1, pages, () -> 7, 0);
            DefinitionNotes notes = new DefinitionNotes(keyspace, NOPLogger.NOP_LOGGER);
            Edition edition = Edition.of(Map.of());
            notes.repeat(edition);

            keyspace.lockAll();
            keyspace.note(0, Notes.HEARD + "source db:shop", 1);
            CompletableFuture.runAsync(() -> notes.repeat(edition)).get(60, TimeUnit.SECONDS);
            keyspace.note(0, Notes.SHIELD + "user:*", 1);
            keyspace.unlockAll();
            notes.repeat(edition);

            assertThat(keyspace.notes().all()).extracting(Notes.Note::text).containsExactly("heard source db:shop");
        }
    }
}
