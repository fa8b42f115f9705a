package dev.torc.backup;

import dev.torc.copy.DatabaseKey;
import dev.torc.memory.NativeBuffer;
import dev.torc.protocol.text.Glob;
import dev.torc.settings.ShieldRule;
import dev.torc.snapshot.RdbWalk;
import dev.torc.snapshot.rdb.RdbReader;
import dev.torc.snapshot.rdb.RdbWriter;
import dev.torc.store.Change;
import dev.torc.store.hashing.Homes;
import dev.torc.store.hashing.SlotSet;
import dev.torc.store.marks.MarkNotes;
import dev.torc.store.marks.Marks;
import dev.torc.store.notes.IndexDefinition;
import dev.torc.store.notes.Notes;
import dev.torc.store.notes.SparedKeys;
import dev.torc.store.notes.SparedNotes;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Gathers the {@link Notes} that a shard had at the end of its file: functions, rules, indexes, users and unfinished
 * work.
 */
final class ShardNotes implements RdbWalk.Visitor {
    /** A note in a dump: database, number and text. */
    private static final Pattern FIELD = Pattern.compile("(?s)([0-9]{1,9}) ([0-9]{1,18}) (.*)");

    private final Set<Notes.Note> notes = new LinkedHashSet<>();
    private final Map<String, Long> past = new TreeMap<>();
    private final Map<String, ShieldRule> rules = new TreeMap<>();
    private final SparedNotes patterns = new SparedNotes();
    private final Predicate<DatabaseKey> isOwn;
    private int lastDatabase;
    private long dumpedKeys;
    private long plainBytes;
    private long indexesOfRedis;

    /** @param isOwn tells the keys of the file's slots. A dump also has those that are moving */
    ShardNotes(Predicate<DatabaseKey> isOwn) {
        this.isOwn = isOwn;
    }

    void add(Change effect) {
        plainBytes += (long) effect.keyLength() + effect.valueLength();
        switch (effect.effect()) {
            case NOTE -> add(effect.db(), latin1(effect.valueToArray()), effect.number());
            case SET -> lastDatabase = Math.max(lastDatabase, effect.db());
            case SWAP -> lastDatabase = Math.max(lastDatabase, Math.max(effect.db(), effect.offset()));
            default -> {}
        }
    }

    private void add(int db, String text, long number) {
        Notes.Note note = new Notes.Note(db, text, 1);
        notes.remove(note);
        if (number != 0) {
            notes.add(note);
        }
        if (text.startsWith(Notes.PAST)) {
            past.compute(text, (_, _) -> number == 0 ? null : number);
        } else if (text.startsWith(Notes.SHIELD)) {
            rules.compute(text.substring(Notes.SHIELD.length()), (pattern, _) -> ShieldRule.of(pattern, number));
        }
        patterns.follow(db, text, number);
    }

    @Override
    public void entry(RdbReader reader) {
        if (isOwn.test(DatabaseKey.of(reader.db(), reader.key().toArray()))) {
            dumpedKeys++;
            plainBytes += reader.key().length() + reader.valueBytes();
        }
        lastDatabase = Math.max(lastDatabase, reader.db());
    }

    @Override
    public void function(RdbReader reader) {
        notes.add(new Notes.Note(0, Notes.FUNCTION + latin1(reader.value().toArray()), 1));
    }

    @Override
    public void searchIndexes(long count) {
        indexesOfRedis = count;
    }

    @Override
    public void aux(RdbReader reader) {
        if (latin1(reader.key().toArray()).equals(RdbWriter.NOTE)) {
            Matcher field = FIELD.matcher(latin1(reader.value().toArray()));
            if (field.matches()) {
                add(Integer.parseInt(field.group(1)), field.group(3), Long.parseLong(field.group(2)));
            }
        }
    }

    private static String latin1(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    /** Returns whether INVALIDATE MATCH had yet to delete a key. */
    boolean outdates(DatabaseKey key, Homes homes) {
        for (Map.Entry<Notes.Note, SparedKeys> each : patterns.byPattern().entrySet()) {
            String pattern = each.getKey().text().substring(Notes.MATCH.length());
            if (each.getKey().db() == key.database() && Glob.matches(pattern, key.name(), false)) {
                try (NativeBuffer name = NativeBuffer.copyOf(key.name())) {
                    int length = key.name().length();
                    int slot = SparedKeys.slotOf(homes, key.database(), key.slot(), name.address(), length);
                    if (!each.getValue().has(name.address(), length, slot)) {
                        return true;
                    }
                }
            }
        }
        return false;
    }

    /** Returns the notes that begin with a word, each without it. */
    private Stream<String> after(String word) {
        return notes.stream()
                .map(Notes.Note::text)
                .filter(text -> text.startsWith(word))
                .map(text -> text.substring(word.length()));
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
                    .forEach(text -> texts.put(text.replaceFirst("(?si).*?name=(\\S+).*", "$1"), text));
        }
        return texts;
    }

    /** Returns the shield's stored rules, by pattern. Each shard's file repeats them. */
    static Map<String, ShieldRule> rules(List<ShardNotes> shards) {
        Map<String, ShieldRule> all = new TreeMap<>();
        shards.forEach(shard -> all.putAll(shard.rules));
        return all;
    }

    /** Returns the search indexes by name: the arguments of FT.CREATE. A damaged definition has only a name. */
    static Map<String, List<String>> indexes(List<ShardNotes> shards) {
        Map<String, List<String>> all = new TreeMap<>();
        shards.stream().flatMap(shard -> shard.after(Notes.INDEX)).forEach(text -> {
            IndexDefinition definition = IndexDefinition.of(text);
            all.put(IndexDefinition.nameIn(text), definition == null ? List.of(text) : definition.words());
        });
        return all;
    }

    /** Returns how many search indexes the dumps of Redis have, whose definitions Torc cannot read. */
    static long indexesOfRedis(List<ShardNotes> shards) {
        return shards.stream().mapToLong(shard -> shard.indexesOfRedis).max().orElse(0);
    }

    /** Returns the users' lines of ACL LIST, by name. Format level 2 also notes users that are deleted. */
    static Map<String, String> users(List<ShardNotes> shards) {
        Map<String, String> lines = new TreeMap<>();
        shards.stream()
                .flatMap(shard -> shard.after(Notes.USER))
                .map(text -> new String(text.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8))
                .filter(user -> user.matches("(?s)[^ ]+ (?!deleted$).*"))
                .forEach(user -> lines.put(user.split(" ", 2)[0], Notes.USER + user));
        return lines;
    }

    /** Returns the cluster-wide settings. Each shard's file repeats them. */
    static SavedSettings settings(List<ShardNotes> shards) {
        Map<String, String> values = new TreeMap<>();
        shards.stream()
                .flatMap(shard -> shard.after(SavedSettings.NOTE))
                .map(text -> text.split(" ", 2))
                .forEach(words -> values.put(words[0], words.length == 2 ? words[1] : ""));
        return new SavedSettings(values);
    }

    boolean wasCompressed() {
        return notes.contains(new Notes.Note(0, Notes.COMPRESSION, 1));
    }

    /** Returns the approximate length of the file's keys and values. */
    long plainBytes() {
        return plainBytes;
    }

    /** Returns the number of a dump's own keys, or 0 for a file of entries. */
    long dumpedKeys() {
        return dumpedKeys;
    }

    /** Returns the highest database that has had a key. The key may have ended since. */
    int lastDatabase() {
        return lastDatabase;
    }
}
