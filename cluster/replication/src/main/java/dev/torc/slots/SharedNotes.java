package dev.torc.slots;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.feature.scripting.Libraries;
import dev.torc.store.Change;
import dev.torc.store.Keyspace;
import dev.torc.store.notes.Notes;
import java.nio.charset.StandardCharsets;

/**
 * Copies users and functions from the source of slots while a cluster is upgraded. Until the managers have them, they
 * are notes of each shard, and a new shard has none.
 */
final class SharedNotes {
    private SharedNotes() {}

    /** Applies a source's change of a note. Notes about work that the source still has to do are not copied. */
    static void take(ServerState server, Change change) {
        if (Libraries.of(server).areShared()) {
            return;
        }
        Keyspace keyspace = server.keyspace();
        String text = new String(change.valueToArray(), StandardCharsets.ISO_8859_1);
        boolean isUser = text.startsWith(Notes.USER);
        if (!isUser && !text.startsWith(Notes.FUNCTION)) {
            return;
        }
        keyspace.runAllLocked(() -> {
            if (isUser && change.number() != 0) {
                String name = text.substring(0, text.indexOf(' ', Notes.USER.length()) + 1);
                keyspace.notes().of(name).stream()
                        .filter(old -> !old.text().equals(text))
                        .forEach(old -> keyspace.note(old.db(), old.text(), 0));
            }
            keyspace.note(change.db(), text, change.number());
        });
    }
}
