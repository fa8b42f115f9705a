package dev.torc.member.definitions;

import dev.torc.commands.call.DefinitionFormat;
import dev.torc.commands.call.environment.Definitions;
import dev.torc.commands.call.environment.Definitions.Kind;
import dev.torc.commands.call.environment.Definitions.Subject;
import dev.torc.commands.feature.scripting.Libraries;
import dev.torc.commands.feature.search.StoredIndexes;
import dev.torc.commands.feature.shield.StoredRules;
import dev.torc.commands.feature.users.ClusterUsers;
import dev.torc.commands.feature.users.User;
import dev.torc.store.Keyspace;
import dev.torc.store.notes.Notes;
import dev.torc.text.Plural;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;

/**
 * Definitions as {@link Notes} of a shard, which is where older versions keep them.
 *
 * <p>Once the managers have the definitions, a primary's notes only repeat some. Snapshots and backups find the
 * libraries, the shield's stored rules and the indexes there. An older version finds the default user, so that it does
 * not let everybody in. Not thread-safe.
 */
final class DefinitionNotes {
    private static final Subject DEFAULT_USER = new Subject(Kind.USER, User.DEFAULT);
    private static final Map<Kind, DefinitionFormat> REPEATED =
            Map.of(Kind.LIBRARY, Libraries.FORMAT, Kind.RULE, StoredRules.FORMAT, Kind.INDEX, StoredIndexes.FORMAT);

    private final Keyspace keyspace;
    private final Logger log;

    /** The notes that the shard shall have. */
    private final Map<Subject, Notes.Note> wanted = new LinkedHashMap<>();

    /** The notes when they last agreed with {@link #wanted}. */
    private List<Notes.Note> agreed = List.of();

    private boolean isWantedNew;
    private boolean lacksRoom;

    DefinitionNotes(Keyspace keyspace, Logger log) {
        this.keyspace = keyspace;
        this.log = log;
    }

    /** Returns the definitions among some notes. Of two with the same name, the later one counts. */
    static Map<Subject, String> read(List<Notes.Note> notes) {
        Map<Subject, String> found = new LinkedHashMap<>();
        for (Notes.Note note : notes) {
            String text = note.text();
            for (DefinitionFormat format : REPEATED.values()) {
                if (text.startsWith(format.prefix())) {
                    found.put(new Subject(format.kind(), format.name(note)), format.text(note));
                }
            }
            if (text.startsWith(Notes.USER)) {
                String[] parts = text.split(" ", 3);
                found.put(
                        new Subject(Kind.USER, parts[1]),
                        parts.length < 3 ? ClusterUsers.DELETED : ClusterUsers.textOf(parts[2]));
            }
        }
        return found;
    }

    /** Takes over the definitions that have changed. */
    void take(Map<Subject, String> changes) {
        changes.forEach((key, text) -> {
            if (REPEATED.containsKey(key.kind()) || key.equals(DEFAULT_USER)) {
                isWantedNew = true;
                wanted.compute(key, (_, _) -> text.equals(Definitions.NONE) ? null : note(key, text));
            }
        });
    }

    private static Notes.Note note(Subject key, String text) {
        DefinitionFormat format = REPEATED.get(key.kind());
        return format != null
                ? format.note(key.name(), text)
                : new Notes.Note(0, Notes.USER + key.name() + " " + ClusterUsers.rulesIn(text), 1);
    }

    /** Brings a primary's notes up to date, unless it may not write just now. */
    void repeat(Edition edition) {
        List<Notes.Note> now = keyspace.notes().all();
        if (!isWantedNew && agrees(now)) {
            agreed = now;
            return;
        }
        keyspace.runAllLocked(() -> {
            if (keyspace.mayDelete()) {
                replace(edition);
                agreed = keyspace.notes().all();
                isWantedNew = false;
            }
        });
    }

    /** Returns whether there is nothing to do. Marks change all the time, but matter only if room was lacking. */
    @SuppressWarnings("ReferenceEquality") // each change of the notes makes another list
    private boolean agrees(List<Notes.Note> now) {
        return now == agreed || !lacksRoom && sharedAmong(now).equals(sharedAmong(agreed));
    }

    private static List<Notes.Note> sharedAmong(List<Notes.Note> notes) {
        return notes.stream().filter(note -> Notes.isShared(note.text())).toList();
    }

    private void replace(Edition edition) {
        Set<Notes.Note> missing = new LinkedHashSet<>(wanted.values());
        for (Notes.Note note : keyspace.notes().all()) {
            boolean isUser = note.text().startsWith(Notes.USER);
            if (Notes.isShared(note.text()) && !missing.remove(note)) {
                if (isUser) {
                    tellIfDropped(note, edition);
                }
                keyspace.note(note.db(), note.text(), 0);
            }
        }
        missing.removeIf(note -> keyspace.note(0, note.text(), note.number()));
        lacksRoom = !missing.isEmpty();
        if (lacksRoom && isWantedNew) {
            log.error(
                    "Snapshots and backups of this shard lack {} (expected: at most 1,000 libraries, of 4 MB)",
                    Plural.of(missing.size(), "library, rule or index", "libraries, rules or indexes"));
        }
    }

    private void tellIfDropped(Notes.Note note, Edition edition) {
        read(List.of(note)).forEach((key, text) -> {
            if (!key.equals(DEFAULT_USER)
                    && !ClusterUsers.rulesIn(edition.get(key)).equals(ClusterUsers.rulesIn(text))) {
                log.warn(
                        "An older version left a different definition of user '{}' in this shard. Using the"
                                + " managers' definition",
                        key.name());
            }
        });
    }
}
