package dev.torc.slots;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.feature.caching.PatternInvalidations;
import dev.torc.commands.feature.stats.SourceMarks;
import dev.torc.store.Change;
import dev.torc.store.Keyspace;
import dev.torc.store.hashing.SlotSet;
import dev.torc.store.notes.Notes;
import dev.torc.store.notes.SparedNotes;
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
    private SparedNotes unfinished = new SparedNotes();
    private final Map<String, Long> past = new LinkedHashMap<>();

    /** Takes note of a change of one of the source's notes. */
    void follow(Change note) {
        String text = new String(note.valueToArray(), StandardCharsets.ISO_8859_1);
        if (text.startsWith(Notes.PAST)) {
            past.compute(text, (_, _) -> note.number() == 0 ? null : note.number());
        }
        unfinished.follow(note.db(), text, note.number());
    }

    /** Forgets all patterns, because a new copy brings them again. */
    void clear() {
        unfinished = new SparedNotes();
        past.clear();
    }

    boolean hasUnfinished() {
        return !unfinished.byPattern().isEmpty();
    }

    boolean isEmpty() {
        return unfinished.byPattern().isEmpty() && past.isEmpty();
    }

    /**
     * Lets this server walk through some slots for the unfinished patterns. Returns false if notes have no room. All
     * partitions are locked.
     */
    boolean takeOver(ServerState server, SlotSet slots) {
        if (SourceMarks.of(server).slots().isEmpty() && !takeOverPast(server.keyspace())) {
            return false;
        }
        PatternInvalidations own = PatternInvalidations.of(server);
        return unfinished.byPattern().entrySet().stream()
                .allMatch(each -> own.takeOver(each.getKey(), each.getValue(), slots, server.wallMs()));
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
