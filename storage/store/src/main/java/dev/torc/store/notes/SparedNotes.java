package dev.torc.store.notes;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Follows the changes of {@link Notes}, and keeps the {@link SparedKeys} of each pattern that waits. The notes that
 * carry spared keys have the number 0, so earlier versions take them for the removal of a note that they do not have.
 *
 * <p>One thread at a time follows. Any thread may read.
 */
public final class SparedNotes {
    /** Most single keys that all patterns together spare. They take about 30 MB of the Java heap. */
    public static final int KEYS_MAX = 500_000;

    private final Map<Notes.Note, SparedKeys> byPattern = new ConcurrentHashMap<>();

    /** Takes note of a change. A pattern that comes again with another number spares nothing. */
    public void follow(int db, String text, long number) {
        if (text.startsWith(Notes.MATCH)) {
            byPattern.keySet().removeIf(old -> old.db() == db && old.text().equals(text) && old.number() != number);
            if (number != 0) {
                byPattern.computeIfAbsent(new Notes.Note(db, text, number), _ -> new SparedKeys(text));
            }
        } else if (text.startsWith(Notes.SPARED)) {
            int room = room();
            byPattern.forEach((pattern, spared) -> {
                if (pattern.db() == db) {
                    spared.take(text, room);
                }
            });
        }
    }

    /** Returns the notes of the waiting patterns, each with what it spares. Callers must not change the map. */
    public Map<Notes.Note, SparedKeys> byPattern() {
        return byPattern;
    }

    /** Returns what the pattern with this note's text spares, or null if it does not wait. */
    public @Nullable SparedKeys of(int db, String text) {
        return byPattern.entrySet().stream()
                .filter(each -> each.getKey().db() == db && each.getKey().text().equals(text))
                .map(Map.Entry::getValue)
                .findAny()
                .orElse(null);
    }

    /** Returns how many more single keys may be spared. */
    public int room() {
        int room = KEYS_MAX;
        for (SparedKeys spared : byPattern.values()) {
            room -= spared.size();
        }
        return room;
    }

    /** Returns the notes that carry all spared keys to a copy, which has the patterns' own notes already. */
    public List<Notes.Note> notes() {
        return byPattern.entrySet().stream()
                .flatMap(each -> each.getValue().texts().stream()
                        .map(text -> new Notes.Note(each.getKey().db(), text, 0)))
                .toList();
    }

    /** Lets the patterns spare nothing, because older values may be loaded. */
    void forget() {
        byPattern.replaceAll((pattern, _) -> new SparedKeys(pattern.text()));
    }
}
