package dev.torc.slots;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.feature.caching.PatternInvalidations;
import dev.torc.commands.feature.stats.SourceMarks;
import dev.torc.store.Change;
import dev.torc.store.Keyspace;
import dev.torc.store.Notes;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The patterns of INVALIDATE MATCH whose keys the source of a slot move has yet to delete. While the source walks, its
 * deletes come by the link. The target takes over only the patterns that are unfinished when the slots change their
 * owner, so a finished one never deletes a key again. A shard that had no slots also takes over the notes of
 * {@linkplain Notes#PAST earlier invalidations}, since it may have missed them. Not thread-safe.
 */
final class SourcePatterns {
    private record Pattern(int db, String text) {}

    /** The time of each unfinished pattern, in Unix milliseconds. */
    private final Map<Pattern, Long> unfinished = new LinkedHashMap<>();

    private final Map<String, Long> past = new LinkedHashMap<>();

    /** Takes note of a change of one of the source's notes. */
    void follow(Change note) {
        String text = new String(note.valueToArray(), StandardCharsets.ISO_8859_1);
        if (text.startsWith(Notes.PAST)) {
            past.compute(text, (_, _) -> note.number() == 0 ? null : note.number());
        }
        if (!text.startsWith(Notes.MATCH)) {
            return;
        }
        Pattern pattern = new Pattern(note.db(), text.substring(Notes.MATCH.length()));
        if (note.number() == 0) {
            unfinished.remove(pattern);
        } else {
            unfinished.put(pattern, note.number());
        }
    }

    /** Forgets all patterns, because a new copy brings them again. */
    void clear() {
        unfinished.clear();
        past.clear();
    }

    boolean isEmpty() {
        return unfinished.isEmpty() && past.isEmpty();
    }

    /**
     * Lets this server walk for the unfinished patterns. Returns false if notes have no room. All partitions are
     * locked.
     */
    boolean takeOver(ServerState server) {
        if (SourceMarks.of(server).slots().isEmpty() && !takeOverPast(server.keyspace())) {
            return false;
        }
        PatternInvalidations own = PatternInvalidations.of(server);
        return unfinished.entrySet().stream()
                .allMatch(each -> own.takeOver(
                        each.getKey().db,
                        each.getKey().text.getBytes(StandardCharsets.ISO_8859_1),
                        each.getValue(),
                        server.wallMs()));
    }

    /** Notes the source's earlier invalidations. Returns false if one has no room. All partitions are locked. */
    boolean takeOverPast(Keyspace keyspace) {
        return past.entrySet().stream()
                .allMatch(note -> keyspace.note(
                        0,
                        note.getKey(),
                        Math.max(note.getValue(), keyspace.notes().numberOf(0, note.getKey()))));
    }
}
