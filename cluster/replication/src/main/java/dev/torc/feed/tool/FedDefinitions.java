package dev.torc.feed.tool;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.feature.scripting.Libraries;
import dev.torc.commands.feature.search.StoredIndexes;
import dev.torc.commands.feature.shield.Shield;
import dev.torc.commands.feature.users.User;
import dev.torc.commands.feature.users.Users;
import dev.torc.feed.RangeSource;
import dev.torc.links.Buffer;
import dev.torc.settings.ShieldRule;
import dev.torc.store.Change;
import dev.torc.store.notes.Notes;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Tells a tool the server's functions, users, stored rules and indexes as notes: first all, then what changes. The
 * journal cannot do that, because it has neither a server's users nor a cluster's definitions. Not thread-safe.
 */
final class FedDefinitions {
    private final ServerState server;
    private final boolean withUsers;
    private List<String> libraries = List.of();
    private List<User> users = List.of();
    private List<ShieldRule> rules = List.of();
    private Map<String, String> indexes = Map.of();

    /** The notes that the tool has, by what they define. A user's new note replaces the old one. */
    private Map<String, Notes.Note> told = Map.of();

    FedDefinitions(ServerState server, boolean withUsers) {
        this.server = server;
        this.withUsers = withUsers;
    }

    /**
     * Returns whether a change is a note of a function, a user, a rule or an index, which a tool gets only from this
     * class.
     */
    static boolean isDefinition(Change change) {
        return change.effect() == Change.Effect.NOTE
                && Notes.isShared(new String(change.valueToArray(), StandardCharsets.ISO_8859_1));
    }

    /** Appends the notes that have changed since the last call. */
    void addChanges(Buffer to) {
        List<String> librariesNow = Libraries.of(server).sources();
        List<User> usersNow = withUsers ? Users.of(server).all() : List.of();
        List<ShieldRule> rulesNow = Shield.of(server).store().all();
        Map<String, String> indexesNow = StoredIndexes.of(server).all();
        if (librariesNow.equals(libraries)
                && usersNow.equals(users)
                && rulesNow.equals(rules)
                && indexesNow.equals(indexes)) {
            return;
        }
        libraries = librariesNow;
        users = usersNow;
        rules = rulesNow;
        indexes = indexesNow;
        Map<String, Notes.Note> now = notes();
        told.forEach((name, note) -> {
            if (!now.containsKey(name)) {
                RangeSource.write(to, new Notes.Note(0, note.text(), 0));
            }
        });
        now.forEach((name, note) -> {
            if (!note.equals(told.get(name))) {
                RangeSource.write(to, note);
            }
        });
        told = now;
    }

    private Map<String, Notes.Note> notes() {
        Map<String, Notes.Note> notes = new LinkedHashMap<>();
        for (String source : libraries) {
            notes.put(Notes.FUNCTION + source, new Notes.Note(0, Notes.FUNCTION + source, 1));
        }
        for (User user : users) {
            notes.put(Notes.USER + user.name(), new Notes.Note(0, Notes.USER + user.name() + " " + user.rules(), 1));
        }
        for (ShieldRule rule : rules) {
            notes.put(Notes.SHIELD + rule.pattern(), new Notes.Note(0, Notes.SHIELD + rule.pattern(), rule.options()));
        }
        for (String text : indexes.values()) {
            notes.put(Notes.INDEX + text, new Notes.Note(0, Notes.INDEX + text, 1));
        }
        return notes;
    }
}
