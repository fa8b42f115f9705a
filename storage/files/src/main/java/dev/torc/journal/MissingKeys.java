package dev.torc.journal;

import dev.torc.memory.Memory;
import dev.torc.store.Change;
import dev.torc.store.Extension;
import dev.torc.store.hashing.TagHash;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Keys that the journal's writer had and the loaded data lacks. Changes of their parts are skipped until the journal
 * ends the key or stores it anew. Several threads may call this for different keys.
 */
final class MissingKeys {
    /** A key in Latin-1, and its database as changes have it. */
    record Name(int db, String key) {
        static Name of(Change change) {
            return new Name(change.db(), Memory.toLatin1(change.key(), change.keyLength()));
        }
    }

    /** The hashes of each key's tags. Without any, they are unknown: every invalidation may be the key's end. */
    private final Map<Name, Set<Integer>> tags = new ConcurrentHashMap<>();

    /** Returns the hashes of the tags that a SET or EXTEND gives its key, and of their families. */
    static Set<Integer> tagsOf(Change change) {
        Extension extension = new Extension().read(change.extension());
        Set<Integer> hashes = new HashSet<>();
        for (int i = 0; i < extension.tagCount(); i++) {
            hashes.add(extension.tag(i));
            hashes.add((int) TagHash.ALL_FAMILIES);
        }
        return hashes;
    }

    /** Returns the hashes of the tags that an INVALIDATE names. */
    static Set<Integer> invalidatedBy(Change change) {
        Set<Integer> hashes = new HashSet<>();
        for (int at = 0; at + Integer.BYTES <= change.valueLength(); at += Integer.BYTES) {
            hashes.add(Memory.getInt(change.value() + at));
        }
        return hashes;
    }

    void add(Name name, Set<Integer> itsTags) {
        tags.put(name, itsTags);
    }

    /** Takes note of a change of one key. Returns whether it concerns a value that is lacking. */
    boolean skips(Change change) {
        if (tags.isEmpty()) {
            return false;
        }
        Name name = Name.of(change);
        if (!tags.containsKey(name)) {
            return false;
        }
        Change.Effect effect = change.effect();
        if (effect == Change.Effect.SET || effect == Change.Effect.DELETE || change.sizeBefore() == Change.MISSING) {
            tags.remove(name);
            return false;
        }
        if (effect == Change.Effect.EXTEND) {
            tags.put(name, tagsOf(change));
        }
        return true;
    }

    /** Takes note of a change that concerns all keys. No other thread may be in this object. */
    void follow(Change change) {
        if (tags.isEmpty()) {
            return;
        }
        switch (change.effect()) {
            case FLUSH -> tags.keySet().removeIf(name -> name.db == change.db());
            case INVALIDATE -> {
                Set<Integer> dead = invalidatedBy(change);
                tags.values().removeIf(own -> own.isEmpty() || own.stream().anyMatch(dead::contains));
            }
            case SWAP -> swap(change.db(), change.offset());
            default -> {}
        }
    }

    private void swap(int a, int b) {
        Map<Name, Set<Integer>> before = new HashMap<>(tags);
        tags.clear();
        before.forEach((name, own) -> tags.put(new Name(name.db == a ? b : name.db == b ? a : name.db, name.key), own));
    }
}
