package dev.torc.commands.call;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import dev.torc.commands.call.environment.ChangeResult;
import dev.torc.commands.call.environment.Definitions;
import dev.torc.commands.call.environment.Definitions.Kind;
import dev.torc.commands.call.environment.Definitions.Subject;
import dev.torc.store.Keyspace;
import dev.torc.store.notes.Notes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DefinitionStoreTest {
    /** A definition's name is its first letter. */
    private static final DefinitionFormat FORMAT =
            new DefinitionFormat.Text(Kind.USER, Notes.USER, text -> text.substring(0, 1));

    @AutoClose
    private final CommandFixture commands = new CommandFixture();

    private final Keyspace keyspace = commands.keyspace();
    private final List<String> announced = new ArrayList<>();
    private final DefinitionStore store = new DefinitionStore(
            keyspace,
            FORMAT,
            name -> "ERR no room for " + name,
            all -> announced.add(all.values().toString()));

    @BeforeEach
    void openWithOneDefinition() {
        keyspace.lockAll();
        keyspace.note(0, Notes.USER + "a1", 1);
        store.open();
    }

    @AfterEach
    void unlock() {
        keyspace.unlockAll();
    }

    private ChangeResult put(String... texts) {
        return store.changeLocally(changes -> {
            Stream.of(texts).forEach(text -> changes.put(new Subject(Kind.USER, text.substring(0, 1)), text));
            return ChangeResult.ok();
        });
    }

    private Stream<String> journaled() {
        return keyspace.notes().of(Notes.USER).stream().map(FORMAT::text);
    }

    @Test
    void readersSeeNoStepOfAChange() {
        assertThat(put("a2", "b1")).isEqualTo(ChangeResult.ok());

        assertThat(announced).containsExactly("[a1]", "[a2, b1]");
        assertThat(journaled()).containsExactly("a2", "b1");
    }

    @Test
    void aChangeThatDoesNotFitIsRolledBack() {
        assertThat(put("a2", "b".repeat(Notes.TEXT_MAX))).isEqualTo(new ChangeResult.Failure("ERR no room for b"));

        assertThat(announced).containsExactly("[a1]");
        assertThat(journaled()).containsExactly("a1");
    }

    @Test
    void theLaterOfTwoRecordsCountsAndAChangeReplacesBoth() {
        keyspace.note(0, Notes.USER + "a2", 1);
        put("a3");

        assertThat(announced).containsExactly("[a1]", "[a2]", "[a3]");
        assertThat(journaled()).containsExactly("a3");
    }

    @Test
    void aClustersDefinitionsReplaceTheJournaledOnes() {
        store.take(Map.of(new Subject(Kind.USER, "b"), "b1", new Subject(Kind.INDEX, "c"), "c1"));
        keyspace.note(0, Notes.USER + "d1", 1);
        store.take(Map.of(new Subject(Kind.USER, "b"), Definitions.NONE));

        assertThat(announced).containsExactly("[a1]", "[b1]", "[]");
    }
}
