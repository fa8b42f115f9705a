package dev.torc.replication.replica;

import dev.torc.settings.ShieldRule;
import dev.torc.store.Change;
import dev.torc.store.InvalidatedTags;
import dev.torc.store.Keyspace;
import dev.torc.store.hashing.TagHash;
import dev.torc.store.marks.MarkNotes;
import dev.torc.store.notes.IndexDefinition;
import dev.torc.store.notes.Notes;
import dev.torc.store.notes.TransactionNotes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Sums up changes: the commands without keys, such as flushes and invalidations, and which keys differ after them. Each
 * key is there once, under the database in which it is at the end.
 */
final class ChangedKeys {
    /** What the Java heap takes for a key beside its name, or for a command, about. */
    private static final int OVERHEAD_BYTES = 100;

    /** Finds a library's name in its first line. */
    private static final Pattern LIBRARY = Pattern.compile("name=[\"']?(\\w+)");

    /** A command in a database. Each character of its words is one byte. */
    record Command(int db, List<String> words) {}

    private final long bytesMax;
    private final List<Command> commands = new ArrayList<>();
    private final Map<Integer, Set<String>> names = new TreeMap<>();
    private long bytes;
    private long changes;

    /** @param bytesMax how much of the Java heap the summary may take */
    ChangedKeys(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    void add(Change change) {
        if (change.effect() == Change.Effect.NOTE
                && Stream.of(Notes.HEARD, Notes.PAST, Notes.SPARED, Notes.COMPRESSION, TransactionNotes.WORD)
                        .anyMatch(MarkNotes.text(change)::startsWith)) {
            return;
        }
        changes++;
        if (change.db() == Keyspace.HIDDEN || isOverfull()) {
            return; // no command can write to the hidden database
        }
        switch (change.effect()) {
            case FLUSH -> {
                add(change.db(), List.of("FLUSHDB"));
                names.remove(change.db());
            }
            case SWAP -> swap(change.db(), change.offset());
            case NOTE -> note(new String(change.valueToArray(), StandardCharsets.ISO_8859_1), change.number());
            case INVALIDATE -> invalidate(change);
            case SET, SET_RANGE, DELETE, EXPIRE_AT, EDIT, EXTEND -> {
                if (namesOf(change.db()).add(new String(change.keyToArray(), StandardCharsets.ISO_8859_1))) {
                    bytes += OVERHEAD_BYTES + change.keyLength();
                }
            }
        }
    }

    private void swap(int db, int other) {
        if (db != other) {
            add(db, List.of("SWAPDB", Integer.toString(db), Integer.toString(other)));
            Set<String> moved = namesOf(db);
            names.put(db, namesOf(other));
            names.put(other, moved);
        }
    }

    /** Adds a library or a rule of the shield that was added or removed. Other notes are no client's data. */
    private void note(String text, long number) {
        if (text.startsWith(Notes.SHIELD)) {
            add(0, shieldCommand(text, number));
            return;
        }
        if (text.startsWith(Notes.INDEX)) {
            add(0, indexCommand(text, number));
            return;
        }
        Matcher name = LIBRARY.matcher(text);
        if (text.startsWith(Notes.FUNCTION) && name.find()) {
            String source = text.substring(Notes.FUNCTION.length());
            add(
                    0,
                    number != 0
                            ? List.of("FUNCTION", "LOAD", "REPLACE", source)
                            : List.of("FUNCTION", "DELETE", name.group(1)));
        }
    }

    /** Returns the command that makes or removes the note of a rule. */
    static List<String> shieldCommand(String text, long number) {
        String pattern = text.substring(Notes.SHIELD.length());
        ShieldRule rule = ShieldRule.of(pattern, number);
        return rule == null
                ? List.of("SHIELD", "REMOVE", pattern)
                : Stream.concat(Stream.of("SHIELD", "ADD"), rule.words().stream())
                        .toList();
    }

    /** Returns the command that makes or removes the note of an index. */
    static List<String> indexCommand(String note, long number) {
        String text = note.substring(Notes.INDEX.length());
        IndexDefinition definition = IndexDefinition.of(text);
        return number == 0 || definition == null
                ? List.of("FT.DROPINDEX", IndexDefinition.nameIn(text))
                : Stream.concat(Stream.of("FT.CREATE"), definition.words().stream())
                        .toList();
    }

    /** The journal has only the hashes of tags, and only REGION takes these. A family needs its whole hash. */
    private void invalidate(Change effect) {
        for (int i = 0; i < InvalidatedTags.count(effect); i++) {
            long hash = InvalidatedTags.tag(effect, i);
            add(
                    0,
                    TagHash.isFamily(hash)
                            ? List.of("REGION", "INVALIDATE", "diverged", Long.toString(hash), "0")
                            : List.of("REGION", "FORGET", "TAG", Integer.toString((int) hash)));
        }
    }

    private void add(int db, List<String> words) {
        commands.add(new Command(db, words));
        bytes += OVERHEAD_BYTES + words.getLast().length();
    }

    private Set<String> namesOf(int db) {
        return names.computeIfAbsent(db, _ -> new LinkedHashSet<>());
    }

    /** Returns whether the summary has outgrown its memory. It is incomplete then. */
    boolean isOverfull() {
        return bytes > bytesMax;
    }

    /** Returns the number of changes that were added. */
    long changes() {
        return changes;
    }

    List<Command> commands() {
        return commands;
    }

    /** Returns the names of the changed keys by database, each byte as one character. */
    Map<Integer, Set<String>> names() {
        return names;
    }
}
