package dev.torc.journal;

import dev.torc.journal.MissingKeys.Name;
import dev.torc.storage.Storage;
import dev.torc.store.Change;
import dev.torc.store.Record;
import dev.torc.values.Kind;
import dev.torc.values.Operations;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds the keys that an inexact base lacks, as far as the journal's files before the base still show them. Such a key
 * got a tag and did not end before the base, and the tag is invalidated behind the base.
 */
final class KeysBeforeBase {
    /** Maximum number of tags, and of keys, that are remembered. */
    private static final int MOST = 100_000;

    private final Predicate<Change> isLoaded;
    private final Set<Integer> invalidatedLater = new HashSet<>();
    private final Map<Name, Set<Integer>> tagsOfKey = new HashMap<>();
    private final Map<Integer, Set<Name>> keysOfTag = new HashMap<>();

    private KeysBeforeBase(Predicate<Change> isLoaded) {
        this.isLoaded = isLoaded;
    }

    /**
     * Returns the lacking keys with the hashes of their tags.
     *
     * @param base the base's position
     * @param isLoaded whether the base has a change's key
     */
    static Map<Name, Set<Integer>> find(Storage storage, long base, long voidFrom, Predicate<Change> isLoaded)
            throws IOException {
        List<LogSegment> files = JournalFiles.list(storage);
        if (files.isEmpty() || files.getFirst().firstPosition() >= base) {
            return Map.of();
        }
        KeysBeforeBase found = new KeysBeforeBase(isLoaded);
        Effects effects = new Effects();
        try {
            JournalScan.run(storage, base, voidFrom, (frame, _, _, _) -> found.behindBase(effects.of(frame)));
            if (!found.invalidatedLater.isEmpty()) {
                JournalScan.run(storage, files.getFirst().firstPosition(), base, (frame, _, position, _) -> {
                    if (position < base) {
                        found.beforeBase(effects.of(frame));
                    }
                });
            }
        } catch (JournalDamagedException e) {
            return Map.of(); // the replay reports damage behind the base, and no start needs the files before it
        }
        return found.tagsOfKey;
    }

    private void behindBase(Effects effects) {
        while (effects.hasNext() && invalidatedLater.size() < MOST) {
            Change change = effects.next();
            if (change.effect() == Change.Effect.INVALIDATE) {
                invalidatedLater.addAll(MissingKeys.invalidatedBy(change));
            }
        }
    }

    private void beforeBase(Effects effects) {
        while (effects.hasNext()) {
            Change change = effects.next();
            switch (change.effect()) {
                case SET, EXTEND -> tagged(change);
                case DELETE -> forget(Name.of(change));
                case EDIT -> {
                    // A collection that has lost entries may be gone without a DELETE.
                    int type = change.type();
                    if (Record.isCollectionType(type)
                            && type != Record.STREAM
                            && Operations.removeAny(Kind.of(type), change.value(), change.valueLength())) {
                        forget(Name.of(change));
                    }
                }
                case INVALIDATE -> {
                    for (int tag : MissingKeys.invalidatedBy(change)) {
                        List.copyOf(keysOfTag.getOrDefault(tag, Set.of())).forEach(this::forget);
                    }
                }
                case FLUSH, SWAP -> {
                    tagsOfKey.clear();
                    keysOfTag.clear();
                }
                case EXPIRE_AT, SET_RANGE, NOTE -> {}
            }
        }
    }

    private void tagged(Change change) {
        Name name = Name.of(change);
        forget(name);
        Set<Integer> tags = MissingKeys.tagsOf(change);
        if (tagsOfKey.size() < MOST && tags.stream().anyMatch(invalidatedLater::contains) && !isLoaded.test(change)) {
            tagsOfKey.put(name, tags);
            tags.forEach(
                    tag -> keysOfTag.computeIfAbsent(tag, _ -> new HashSet<>()).add(name));
        }
    }

    private void forget(Name name) {
        Set<Integer> tags = tagsOfKey.remove(name);
        if (tags != null) {
            tags.forEach(tag -> keysOfTag.computeIfPresent(
                    tag, (_, names) -> names.remove(name) && names.isEmpty() ? null : names));
        }
    }
}
