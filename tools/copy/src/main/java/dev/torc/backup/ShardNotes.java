package dev.torc.backup;

import dev.torc.snapshot.RdbWalk;
import dev.torc.snapshot.rdb.RdbReader;
import dev.torc.snapshot.rdb.RdbWriter;
import dev.torc.store.Change;
import dev.torc.store.MarkNotes;
import dev.torc.store.Marks;
import dev.torc.store.Notes;
import dev.torc.store.SlotSet;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Gathers the {@link Notes} that a shard had at the end of its file: functions, users and unfinished work. */
final class ShardNotes implements RdbWalk.Visitor {
    /** A note in a dump: database, number and text. */
    private static final Pattern FIELD = Pattern.compile("(?s)([0-9]{1,9}) [0-9]+ (.*)");

    private final Set<Notes.Note> notes = new LinkedHashSet<>();
    private final Map<String, Long> past = new TreeMap<>();
    private long dumpedKeys;

    void add(Change effect) {
        if (effect.effect() == Change.Effect.NOTE) {
            Notes.Note note = new Notes.Note(effect.db(), latin1(effect.valueToArray()), 1);
            notes.remove(note);
            if (effect.number() != 0) {
                notes.add(note);
            }
            if (note.text().startsWith(Notes.PAST)) {
                past.compute(note.text(), (_, _) -> effect.number() == 0 ? null : effect.number());
            }
        }
    }

    @Override
    public void entry(RdbReader reader) {
        dumpedKeys++;
    }

    @Override
    public void function(RdbReader reader) {
        notes.add(new Notes.Note(0, Notes.FUNCTION + latin1(reader.value().toArray()), 1));
    }

    @Override
    public void aux(RdbReader reader) {
        if (latin1(reader.key().toArray()).equals(RdbWriter.NOTE)) {
            Matcher field = FIELD.matcher(latin1(reader.value().toArray()));
            if (field.matches()) {
                notes.add(new Notes.Note(Integer.parseInt(field.group(1)), field.group(2), 1));
            }
        }
    }

    private static String latin1(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    /** Returns the notes that begin with a word, each without it. */
    List<Notes.Note> after(String word) {
        return notes.stream()
                .filter(note -> note.text().startsWith(word))
                .map(note -> new Notes.Note(note.db(), note.text().substring(word.length()), note.number()))
                .toList();
    }

    /** Returns how far the data of some of the shard's slots had heard other regions, by source. */
    Map<String, Marks> marks(SlotSet slots) {
        return MarkNotes.read(notes.stream().map(Notes.Note::text).toList()).of(slots);
    }

    /** Returns the highest number of each note about earlier invalidations, by its text. */
    static Map<String, Long> past(List<ShardNotes> shards) {
        Map<String, Long> highest = new TreeMap<>();
        shards.forEach(shard -> shard.past.forEach((text, number) -> highest.merge(text, number, Math::max)));
        return highest;
    }

    /** Returns the libraries' texts in Latin-1, by name. Each shard's file repeats them. */
    static Map<String, String> libraries(List<ShardNotes> shards) {
        Map<String, String> texts = new TreeMap<>();
        for (ShardNotes shard : shards) {
            shard.after(Notes.FUNCTION)
                    .forEach(note -> texts.put(note.text().replaceFirst("(?si).*?name=(\\S+).*", "$1"), note.text()));
        }
        return texts;
    }

    /** Returns the users' lines of ACL LIST, by name. Release 10c41fa3 also notes users that are deleted. */
    static Map<String, String> users(List<ShardNotes> shards) {
        Map<String, String> lines = new TreeMap<>();
        shards.stream()
                .flatMap(shard -> shard.after(Notes.USER).stream())
                .map(note -> new String(note.text().getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8))
                .filter(user -> user.matches("(?s)[^ ]+ (?!deleted$).*"))
                .forEach(user -> lines.put(user.split(" ", 2)[0], Notes.USER + user));
        return lines;
    }

    /** Returns the number of a dump's keys, or 0 for a file of entries. */
    long dumpedKeys() {
        return dumpedKeys;
    }
}
