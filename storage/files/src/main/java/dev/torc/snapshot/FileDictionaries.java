package dev.torc.snapshot;

import dev.torc.journal.Replay;
import dev.torc.store.Change;
import dev.torc.store.DivergedValueException;
import dev.torc.store.Record;
import dev.torc.store.compression.Codec;
import dev.torc.store.compression.Dictionaries;
import dev.torc.store.compression.Dictionary;
import dev.torc.store.compression.StoredForm;
import java.util.HashMap;
import java.util.Map;

/** The dictionaries of an {@link EntryFile} that is being read, by the IDs that they have in the file. */
final class FileDictionaries implements AutoCloseable {
    private final Dictionaries target;
    private final Map<Integer, Dictionary> byFileId = new HashMap<>();

    /** @param target takes the dictionaries, under IDs of its own */
    FileDictionaries(Dictionaries target) {
        this.target = target;
    }

    /** @throws IllegalStateException if the dictionary is invalid */
    void add(int fileId, byte[] bytes) {
        byFileId.put(fileId, target.add(bytes));
    }

    static boolean isCompressed(Change effect) {
        return effect.effect() == Change.Effect.SET
                && Record.isCompressibleType(effect.type())
                && (effect.encoding() & EntryFile.COMPRESSED) != 0;
    }

    /** Prepares a compressed SET to be stored as it is. */
    Change adopt(Change set) {
        long trailer = StoredForm.trailerOf(set.value(), set.valueLength());
        return withValue(set, set.value(), set.valueLength())
                .trailer(StoredForm.trailerLike(
                        trailer, dictionaryOf(trailer).id(), StoredForm.overlayEntries(trailer)));
    }

    /** Replaces the value of a compressed SET by its plain bytes in a codec. */
    Change decompress(Change set, Codec codec) {
        long trailer = StoredForm.trailerOf(set.value(), set.valueLength());
        return withValue(
                set,
                codec.decompress(dictionaryOf(trailer), set.value(), set.valueLength()),
                StoredForm.plainLength(trailer));
    }

    private static Change withValue(Change set, long value, int length) {
        return set.value(set.type(), set.encoding() & ~EntryFile.COMPRESSED, value, length);
    }

    private Dictionary dictionaryOf(long trailer) {
        int id = StoredForm.dictionary(trailer);
        Dictionary found = id == 0 ? Dictionary.NONE : byFileId.get(id);
        if (found == null) {
            throw new IllegalArgumentException("a compressed value needs dictionary " + id + ", which the file lacks");
        }
        return found;
    }

    /** Returns an applier that passes compressed values on either as they are, or plain. */
    Replay.Applier before(Replay.Applier next, boolean keepsCompressed) {
        return (change, key, nowMs) -> {
            if (!isCompressed(change)) {
                next.apply(change, key, nowMs);
                return;
            }
            Codec codec = keepsCompressed ? null : target.take();
            try {
                next.apply(codec == null ? adopt(change) : decompress(change, codec), key, nowMs);
            } catch (IllegalArgumentException e) {
                throw new DivergedValueException(String.valueOf(e.getMessage()));
            } finally {
                if (codec != null) {
                    target.give(codec);
                }
            }
        };
    }

    @Override
    public void close() {
        byFileId.values().forEach(Dictionary::release);
    }
}
