package dev.torc.slots;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.feature.caching.PatternInvalidations;
import dev.torc.store.Change;
import dev.torc.store.Notes;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The patterns of INVALIDATE MATCH whose keys the source of a slot move has yet to delete. While the source walks, its
 * deletes come by the link. The target takes over only the patterns that are unfinished when the slots change their
 * owner, so a finished one never deletes a key again. Not thread-safe.
 */
final class SourcePatterns {
    private record Pattern(int db, String text) {}

    private final Set<Pattern> unfinished = new LinkedHashSet<>();

    /** Takes note of a change of one of the source's notes. */
    void follow(Change note) {
        String text = new String(note.valueToArray(), StandardCharsets.ISO_8859_1);
        if (!text.startsWith(Notes.MATCH)) {
            return;
        }
        Pattern pattern = new Pattern(note.db(), text.substring(Notes.MATCH.length()));
        if (note.number() == 0) {
            unfinished.remove(pattern);
        } else {
            unfinished.add(pattern);
        }
    }

    /** Forgets all patterns, because a new copy brings them again. */
    void clear() {
        unfinished.clear();
    }

    boolean isEmpty() {
        return unfinished.isEmpty();
    }

    /** Lets this server walk for the unfinished patterns. Returns false if too many wait. All partitions are locked. */
    boolean takeOver(ServerState server) {
        PatternInvalidations own = PatternInvalidations.of(server);
        return unfinished.stream()
                .allMatch(each -> own.add(
                        server.keyspace(), each.db, each.text.getBytes(StandardCharsets.ISO_8859_1), server.wallMs()));
    }
}
