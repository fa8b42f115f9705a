package dev.torc.backup;

import dev.torc.journal.Effects;
import dev.torc.store.Change;
import dev.torc.store.Extension;
import dev.torc.store.InvalidatedTags;
import dev.torc.store.hashing.Xxh3;
import java.util.BitSet;
import java.util.HashSet;
import java.util.Set;

/**
 * Learns from all effects of a shard's file which keys need more than their one SET: they came in pieces, or changed
 * while the backup ran. It marks keys and tags by their hashes, so its memory is bounded. It may name a key too many,
 * never one too few.
 */
final class LaterChanges {
    /** Bits for the marks of all files together. One file gets an eighth at most. */
    private static final int MARKS = 1 << 30;

    /** Most keys of one slot that are remembered. Further ones count as changed. */
    private static final int SLOT_KEYS_MAX = 1 << 20;

    private final int mask;
    private final BitSet marks = new BitSet();
    private final BitSet flushedOrSwapped = new BitSet();
    private final Extension extension = new Extension();
    private boolean areAllTagsInvalidated;
    private int databases = 1;
    private long bytes;

    /** The highest slot so far. A copy goes through the slots in order, so a SET in a lower one is a change. */
    private int slot;

    private Set<Integer> keysOfSlot = new HashSet<>();

    /** @param files number of files in the backup */
    LaterChanges(int files) {
        mask = Integer.highestOneBit(MARKS / Math.max(8, files)) - 1;
    }

    /** Takes the file's next effect. */
    void add(Change effect) {
        databases = Math.max(databases, effect.db() + 1);
        bytes += Effects.size(effect);
        switch (effect.effect()) {
            case SET -> {
                if (!isFirst(effect)) {
                    marks.set(mark(effect));
                }
            }
            case DELETE, EXPIRE_AT, SET_RANGE, EDIT, EXTEND -> marks.set(mark(effect));
            case FLUSH -> flushedOrSwapped.set(effect.db());
            case SWAP -> {
                flushedOrSwapped.set(effect.db());
                flushedOrSwapped.set(effect.offset());
                databases = Math.max(databases, effect.offset() + 1);
            }
            case INVALIDATE -> {
                areAllTagsInvalidated |= InvalidatedTags.isOfAll(effect) || InvalidatedTags.hasFamily(effect);
                for (int i = 0; InvalidatedTags.reach(effect) != 0 && i < InvalidatedTags.count(effect); i++) {
                    marks.set((int) InvalidatedTags.tag(effect, i) & mask);
                }
            }
            case NOTE -> {}
        }
    }

    private boolean isFirst(Change set) {
        if (set.slot() > slot) {
            slot = set.slot();
            keysOfSlot = new HashSet<>();
        }
        return set.slot() == slot && keysOfSlot.size() < SLOT_KEYS_MAX && keysOfSlot.add(mark(set));
    }

    private int mark(Change effect) {
        return (int) (Xxh3.hash(effect.key(), effect.keyLength()) + effect.db()) & mask;
    }

    /**
     * Returns whether an effect is a SET that is a key's whole and final entry. Call it after the last {@link #add}.
     */
    boolean isFinal(Change effect) {
        if (effect.effect() != Change.Effect.SET || marks.get(mark(effect)) || flushedOrSwapped.get(effect.db())) {
            return false;
        }
        extension.read(effect.extension());
        for (int i = 0; i < extension.tagCount(); i++) {
            if (areAllTagsInvalidated || marks.get(extension.tag(i) & mask)) {
                return false;
            }
        }
        return true;
    }

    /** Returns the size of all effects, without compression. */
    long bytes() {
        return bytes;
    }

    /** Returns how many databases a server needs for the file's effects. */
    int databases() {
        return databases;
    }
}
