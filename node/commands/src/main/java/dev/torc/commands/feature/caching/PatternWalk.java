package dev.torc.commands.feature.caching;

import dev.torc.protocol.text.Glob;
import dev.torc.store.hashing.Homes;
import dev.torc.store.hashing.Key;
import dev.torc.store.notes.Notes;
import dev.torc.store.notes.SparedKeys;
import java.nio.charset.StandardCharsets;

/** One pattern that waits for its keys to be deleted: how far its walk is, and which keys it spares. */
final class PatternWalk {
    final Notes.Note note;
    final byte[] pattern;
    final SparedKeys spared;

    /** Only the thread that walks writes these three. */
    volatile long cursor;

    /** Whether the walk has passed the keys, and visits the stamps that regions keep of evicted ones. */
    volatile boolean isInStamps;

    volatile long deleted;

    /** Whether keys have come that this walk may have passed. */
    volatile boolean isIncomplete;

    /** Whether a written key could not be remembered. */
    volatile boolean isOverfull;

    PatternWalk(Notes.Note note, SparedKeys spared) {
        this.note = note;
        this.pattern = patternOf(note);
        this.spared = spared;
    }

    static byte[] patternOf(Notes.Note note) {
        return note.text().substring(Notes.MATCH.length()).getBytes(StandardCharsets.ISO_8859_1);
    }

    /** Returns whether a key's value in the pattern's database is out of date. The key's partition is locked. */
    boolean outdates(Key key, Homes homes) {
        return Glob.matches(pattern, key.address(), key.length(), false)
                && !spared.has(key.address(), key.length(), slotOf(key, homes));
    }

    int slotOf(Key key, Homes homes) {
        return SparedKeys.slotOf(homes, note.db(), key.slot(), key.address(), key.length());
    }
}
