package dev.torc.store.notes;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Metadata records: small strings stored alongside the data, each with a number. Replicas, snapshots and restarts keep
 * them. Examples are function libraries, and tasks that continue after a failover. The first word of a text names its
 * owner. The store does not interpret the texts.
 *
 * <p>Anybody may read them. The keyspace changes them through its {@link NotesEditor}, with all partitions locked.
 * Those that begin with {@link #HEARD} change often and concern no key, so the first partition's lock alone guards
 * them.
 */
public final class Notes {
    /** First word of texts that are libraries of functions. RDB files store these in Redis's form. */
    public static final String FUNCTION = "function ";

    /**
     * First word of texts that are a cluster's users, as older versions keep them. The user's name, a space and the
     * rules follow.
     */
    public static final String USER = "user ";

    /** First word of texts that are the shield's stored rules. The pattern follows, and the number has the options. */
    public static final String SHIELD = "shield ";

    /** First word of texts that define search indexes. An {@link IndexDefinition#text} follows. */
    public static final String INDEX = "index ";

    /** First word of texts that are patterns whose keys INVALIDATE MATCH has yet to delete. */
    public static final String MATCH = "match ";

    /**
     * First word of the text that precedes a region's new pattern in the journal. The home slots that the pattern
     * covers and the placement rules follow. It is not kept as a note.
     */
    public static final String SCOPE = "scope ";

    /** First word of texts that carry a pattern's {@link SparedKeys}. They are not kept as notes. */
    public static final String SPARED = "spared ";

    /** First word of texts that are earlier invalidations, which values from other regions are checked against. */
    public static final String PAST = "past ";

    /** Begins the note of an earlier pattern. */
    public static final String PAST_MATCH = PAST + "match ";

    /** The note of a copy that lacks the invalidations of tags up to its number: {@code Invalidations.mayLack}. */
    public static final String PAST_TAGS = PAST + "tags";

    /** First word of texts that say how far the data has heard a source of changes: {@code MarkNotes}. */
    public static final String HEARD = "heard ";

    /** The note of data that is compressed in memory: {@code CompressionNote}. */
    public static final String COMPRESSION = "compression";

    /** First word of the text that lists the keys which clients use together. The first partition's lock guards it. */
    public static final String COMBINATIONS = "combinations ";

    /** Maximum number of notes. */
    public static final int COUNT_MAX = 2_000;

    /** Maximum length of a text, in characters of one byte each. A snapshot writes a text in one piece. */
    public static final int TEXT_MAX = 250_000;

    /** Maximum length of all texts together. A snapshot starts with them and has memory for this much. */
    public static final int CHARACTERS_MAX = 5 << 20;

    /** Maximum number of functions' libraries and users, so that they leave room for patterns and marks. */
    public static final int DEFINITIONS_MAX = 1_000;

    /** Maximum length of the notes that {@link #DEFINITIONS_MAX} counts. */
    public static final int DEFINITION_CHARACTERS_MAX = 4 << 20;

    /** Further indexes share the room of libraries, so that all notes stay within their limits. */
    private static final int OWN_INDEXES = 100;

    private static final int OWN_INDEX_CHARACTERS = 201_000;

    /** @param text text in Latin-1, so that each character is one byte */
    public record Note(int db, String text, long number) {}

    private record Name(int db, String text) {}

    /** The notes, oldest first. */
    private final Map<Name, Note> byName = new LinkedHashMap<>();

    private final SparedNotes spared = new SparedNotes();

    private final Map<String, Consumer<Note>> listeners = new HashMap<>();
    private int characters;
    private int indexes;
    private int indexCharacters;
    private int definitions;
    private int definitionCharacters;
    private volatile int patterns;

    /** The notes as readers get them, or null after a change. */
    private volatile @Nullable List<Note> all = List.of();

    Notes() {}

    /** Returns all notes, oldest first. The list is the same object until they change. */
    public List<Note> all() {
        List<Note> known = all;
        return known != null ? known : list();
    }

    private synchronized List<Note> list() {
        List<Note> known = all;
        if (known == null) {
            known = List.copyOf(byName.values());
            all = known;
        }
        return known;
    }

    /** Returns whether a note begins with {@link #MATCH}. Each command may ask this. */
    public boolean hasPatterns() {
        return patterns > 0;
    }

    public SparedNotes spared() {
        return spared;
    }

    /** Lets the patterns spare nothing, because older values may be loaded. All partitions are locked. */
    public synchronized void forgetSpared() {
        spared.forget();
        all = null;
    }

    /** Returns a text's number, or 0. */
    public synchronized long numberOf(int db, String text) {
        Note note = byName.get(new Name(db, text));
        return note == null ? 0 : note.number;
    }

    /** Returns the notes whose text starts with a word. */
    public List<Note> of(String word) {
        List<Note> now = all();
        return now.isEmpty()
                ? now
                : now.stream().filter(note -> note.text.startsWith(word)).toList();
    }

    /**
     * Passes the notes that begin with a word to a listener: first the existing ones, then each change. A removed note
     * has the number 0. A definition thus takes effect at its place in the journal, also on a replica and in a restart.
     */
    public synchronized void listen(String word, Consumer<Note> listener) {
        listeners.put(word, listener);
        of(word).forEach(listener);
    }

    /** See {@link NotesEditor#put}. */
    synchronized boolean put(int db, String text, long number) {
        if (text.startsWith(SPARED)) {
            spared.follow(db, text, number);
            return true;
        }
        Name name = new Name(db, text);
        boolean isKnown = byName.containsKey(name);
        if (number == 0) {
            byName.remove(name);
            count(text, isKnown ? -1 : 0);
        } else if (isKnown || hasRoomFor(text)) {
            byName.put(name, new Note(db, text, number));
            count(text, isKnown ? 0 : 1);
        } else {
            return false;
        }
        spared.follow(db, text, number);
        all = null;
        if (text.startsWith(MATCH)) {
            patterns = of(MATCH).size();
        } else if (isShared(text)
                && listeners.get(text.substring(0, text.indexOf(' ') + 1)) instanceof Consumer<Note> listener) {
            listener.accept(new Note(db, text, number));
        }
        return true;
    }

    private void count(String text, int more) {
        characters += more * text.length();
        if (text.startsWith(INDEX)) {
            indexes += more;
            indexCharacters += more * text.length();
        }
        if (isDefinition(text)) {
            definitions += more;
            definitionCharacters += more * text.length();
        }
    }

    /** Returns whether a text is about something that all shards share: a library, a user, a rule or an index. */
    public static boolean isShared(String text) {
        return isDefinition(text) || text.startsWith(SHIELD) || text.startsWith(INDEX);
    }

    private static boolean isDefinition(String text) {
        return text.startsWith(FUNCTION) || text.startsWith(USER);
    }

    private boolean hasRoomFor(String text) {
        return byName.size() < COUNT_MAX
                && text.length() <= TEXT_MAX
                && characters + text.length() <= CHARACTERS_MAX
                && (!isDefinition(text) || fitsDefinitions(definitions, definitionCharacters, text))
                && (!(isDefinition(text) || text.startsWith(INDEX))
                        || fitsDefinitions(
                                definitions + indexes - OWN_INDEXES,
                                definitionCharacters + indexCharacters - OWN_INDEX_CHARACTERS,
                                text));
    }

    private static boolean fitsDefinitions(int count, int length, String text) {
        return count < DEFINITIONS_MAX && length + text.length() <= DEFINITION_CHARACTERS_MAX;
    }
}
