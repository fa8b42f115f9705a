package dev.torc.commands.feature.caching;

import dev.torc.protocol.text.Glob;
import dev.torc.store.Key;
import dev.torc.store.Notes;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * One pattern that waits for its keys to be deleted: how far its walk is, and which of its keys were written since it
 * came. This state is lost with the process. The next primary then deletes those keys too.
 */
final class PatternWalk {
    final Notes.Note note;
    final byte[] pattern;

    /** Only the thread that walks writes these three. */
    volatile long cursor;

    /** Whether the walk has passed the keys, and visits the stamps that regions keep of evicted ones. */
    volatile boolean isInStamps;

    volatile long deleted;

    /** Whether keys have come that this walk may have passed. */
    volatile boolean isIncomplete;

    /** Whether a written key could not be remembered. */
    volatile boolean isOverfull;

    /** Hashes of the keys that were written since the pattern came. */
    private final Set<Long> spared = ConcurrentHashMap.newKeySet();

    PatternWalk(Notes.Note note) {
        this.note = note;
        this.pattern = patternOf(note);
    }

    static byte[] patternOf(Notes.Note note) {
        return note.text().substring(Notes.MATCH.length()).getBytes(StandardCharsets.ISO_8859_1);
    }

    /** Returns whether a key's value in the pattern's database is out of date. The key's partition is locked. */
    boolean outdates(Key key) {
        return Glob.matches(pattern, key.address(), key.length(), false) && !spared.contains(key.hash());
    }

    /** Lets all later values of a key stay. Its partition is locked, and its old value is gone. */
    void spare(Key key) {
        spared.add(key.hash());
    }

    int spared() {
        return spared.size();
    }
}
