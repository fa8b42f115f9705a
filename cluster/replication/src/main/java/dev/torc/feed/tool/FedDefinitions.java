package dev.torc.feed.tool;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.feature.scripting.Libraries;
import dev.torc.commands.feature.users.User;
import dev.torc.commands.feature.users.Users;
import dev.torc.feed.RangeSource;
import dev.torc.links.Buffer;
import dev.torc.store.Change;
import dev.torc.store.notes.Notes;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Tells a tool the server's functions and users as notes: first all, then what changes. The journal cannot do that,
 * because it has neither a server's users nor a cluster's definitions. Not thread-safe.
 */
final class FedDefinitions {
    private final ServerState server;
    private final boolean withUsers;
    private List<String> libraries = List.of();
    private List<User> users = List.of();

    /** The notes that the tool has, by what they define. A user's new note replaces the old one. */
    private Map<String, String> told = Map.of();

    FedDefinitions(ServerState server, boolean withUsers) {
        this.server = server;
        this.withUsers = withUsers;
    }

    /** Returns whether a change is a note of a function or a user, which a tool gets only from this class. */
    static boolean isDefinition(Change change) {
        if (change.effect() != Change.Effect.NOTE) {
            return false;
        }
        String text = new String(change.valueToArray(), StandardCharsets.ISO_8859_1);
        return text.startsWith(Notes.FUNCTION) || text.startsWith(Notes.USER);
    }

    /** Appends the notes that have changed since the last call. */
    void addChanges(Buffer to) {
        List<String> librariesNow = Libraries.of(server).sources();
        List<User> usersNow = withUsers ? Users.of(server).all() : List.of();
        if (librariesNow.equals(libraries) && usersNow.equals(users)) {
            return;
        }
        libraries = librariesNow;
        users = usersNow;
        Map<String, String> now = new LinkedHashMap<>();
        libraries.forEach(source -> now.put(Notes.FUNCTION + source, Notes.FUNCTION + source));
        users.forEach(user -> now.put(Notes.USER + user.name(), Notes.USER + user.name() + " " + user.rules()));
        told.forEach((name, text) -> {
            if (!now.containsKey(name)) {
                RangeSource.write(to, new Notes.Note(0, text, 0));
            }
        });
        now.forEach((name, text) -> {
            if (!text.equals(told.get(name))) {
                RangeSource.write(to, new Notes.Note(0, text, 1));
            }
        });
        told = now;
    }
}
