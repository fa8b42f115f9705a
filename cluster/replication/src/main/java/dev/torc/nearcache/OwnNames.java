package dev.torc.nearcache;

import dev.torc.commands.call.environment.ChangesSince;
import dev.torc.feed.Bookmark;
import dev.torc.journal.Effects;
import dev.torc.journal.EpochTable;
import dev.torc.store.Change;
import dev.torc.store.InvalidatedTags;
import dev.torc.store.notes.Notes;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The keys, tags and patterns that clients have changed in a part of the journal, without duplicates. The part ends
 * when there are enough.
 */
final class OwnNames {
    private static final long BYTES_MAX = 8 << 20;

    private final int keysMax;
    private final Effects effects = new Effects();
    private final List<byte[]> keys = new ArrayList<>();
    private final Set<ByteBuffer> seen = new HashSet<>();
    private final Map<Long, Long> tags = new LinkedHashMap<>();
    private final Map<ChangesSince.Match, Long> patterns = new LinkedHashMap<>();

    /** The scope of the pattern that follows in the same group of changes. */
    private List<String> scope = List.of();

    private long bytes;
    private boolean emptied;
    private long reached;

    OwnNames(long start, int keysMax) {
        this.reached = start;
        this.keysMax = keysMax;
    }

    /** Returns whether further frames must wait for the next answer. */
    boolean isFull() {
        return keys.size() + tags.size() + patterns.size() >= keysMax || bytes >= BYTES_MAX;
    }

    /** Adds a frame's changes, unless there are already enough. */
    void add(long frame, long nextPosition) {
        if (isFull()) {
            return;
        }
        effects.of(frame);
        while (effects.hasNext()) {
            add(effects.next());
        }
        reached = nextPosition;
    }

    private void add(Change change) {
        if (change.cause() != Change.Cause.COMMAND) {
            return;
        }
        switch (change.effect()) {
            case FLUSH -> emptied |= change.db() == 0;
            case SWAP -> emptied |= (change.db() == 0) != (change.offset() == 0);
            case INVALIDATE -> {
                for (int i = 0; i < InvalidatedTags.count(change); i++) {
                    tags.merge(InvalidatedTags.tag(change, i), change.number(), Math::max);
                }
            }
            case NOTE -> addNote(change);
            case SET, DELETE, EXPIRE_AT, SET_RANGE, EDIT, EXTEND -> {
                byte[] key = change.keyToArray();
                if (change.db() == 0 && seen.add(ByteBuffer.wrap(key))) {
                    keys.add(key);
                    bytes += key.length;
                }
            }
        }
    }

    private void addNote(Change note) {
        String text = new String(note.valueToArray(), StandardCharsets.ISO_8859_1);
        if (text.startsWith(Notes.SCOPE)) {
            scope = List.of(text.substring(Notes.SCOPE.length()).split(" ", 2));
        } else if (note.db() == 0 && note.number() != 0 && text.startsWith(Notes.MATCH)) {
            ChangesSince.Match match = new ChangesSince.Match(text.substring(Notes.MATCH.length()), scope);
            bytes += patterns.containsKey(match)
                    ? 0
                    : scope.stream().mapToInt(String::length).sum();
            patterns.merge(match, note.number(), Math::max);
            scope = List.of();
        }
    }

    /**
     * Returns the answer for a relay. It is complete as of {@code endMs} only if all frames before the end were added.
     */
    ChangesSince.Own answer(EpochTable epochs, long end, long endMs, boolean wentBack) {
        String position = Bookmark.of(epochs, reached).toString();
        return new ChangesSince.Own(position, reached >= end ? endMs : 0, keys, tags, emptied, patterns, wentBack);
    }
}
