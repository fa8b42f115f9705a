package dev.torc.nearcache;

import dev.torc.journal.Effects;
import dev.torc.store.Change;
import dev.torc.store.InvalidatedTags;
import dev.torc.store.marks.MarkNotes;
import dev.torc.store.notes.Notes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The names of recently changed keys with the positions of their last changes, in order. One pass over the journal
 * serves all clients, whatever position they ask for. The size is bounded, so changes before the oldest kept name are
 * unknown.
 */
final class ChangedNames {
    private final int namesMax;
    private final long bytesMax;
    private final Effects effects = new Effects();
    private final LinkedHashMap<ByteBuffer, Long> last = new LinkedHashMap<>();
    private long bytes;

    /** Position of the last invalidation of tags that keys may have had, or -1 if there was none. */
    private long tagsAt = -1;

    /** The position of each pattern whose walk has not ended. A walk that has ended has named its keys. */
    private final Map<String, Long> patternsAt = new HashMap<>();

    /** The position from which on all changes are known. */
    private long knownFrom;

    ChangedNames(long from, int namesMax, long bytesMax) {
        this.knownFrom = from;
        this.namesMax = namesMax;
        this.bytesMax = bytesMax;
    }

    /** Adds a frame's changes. */
    void add(long frame, long position, long nextPosition) {
        effects.of(frame);
        while (effects.hasNext()) {
            Change change = effects.next();
            switch (change.effect()) {
                case FLUSH, SWAP -> forgetBefore(nextPosition);
                case INVALIDATE -> tagsAt = InvalidatedTags.reach(change) == 0 ? tagsAt : position;
                case NOTE -> addNote(change, position);
                default -> add(change, position);
            }
        }
        while (last.size() > namesMax || bytes > bytesMax) {
            forgetBefore(last.values().iterator().next() + 1);
        }
    }

    private void addNote(Change note, long position) {
        String text = MarkNotes.text(note);
        if (text.startsWith(Notes.MATCH)) {
            patternsAt.compute(note.db() + text, (_, _) -> note.number() == 0 ? null : position);
        }
    }

    private void add(Change change, long position) {
        ByteBuffer name = ByteBuffer.wrap(change.keyToArray());
        if (last.remove(name) == null) {
            bytes += name.capacity();
        }
        last.put(name, position);
    }

    private void forgetBefore(long position) {
        knownFrom = Math.max(knownFrom, position);
        while (!last.isEmpty() && last.firstEntry().getValue() < position) {
            bytes -= last.pollFirstEntry().getKey().capacity();
        }
    }

    /**
     * Returns whether tags were invalidated at or after a position, or a pattern that still walks. The names of the
     * concerned keys are unknown.
     */
    boolean hasUnnamedSince(long position) {
        return tagsAt >= position || patternsAt.values().stream().anyMatch(at -> at >= position);
    }

    /** Returns the names of all keys that changed at or after a position, or null if they are unknown. */
    @Nullable List<byte[]> since(long position) {
        if (position < knownFrom) {
            return null;
        }
        List<byte[]> names = new ArrayList<>();
        for (Map.Entry<ByteBuffer, Long> entry : last.sequencedEntrySet().reversed()) {
            if (entry.getValue() < position) {
                break;
            }
            names.add(entry.getKey().array());
        }
        return names;
    }
}
