package dev.torc.commands.feature.region;

import dev.torc.commands.feature.region.state.Count;
import dev.torc.commands.feature.region.state.Element;
import dev.torc.commands.feature.region.state.KeyState;
import dev.torc.commands.feature.region.state.Stamp;
import dev.torc.memory.NativeBuffer;
import dev.torc.snapshot.rdb.CollectionReader;
import dev.torc.snapshot.rdb.DumpPayload;
import dev.torc.snapshot.rdb.ModuleReader;
import dev.torc.snapshot.rdb.RdbFormatException;
import dev.torc.snapshot.rdb.RdbReader;
import dev.torc.store.CollectionBuffer;
import dev.torc.store.CollectionEditor;
import dev.torc.store.CollectionView;
import dev.torc.store.Extension;
import dev.torc.store.Keyspace;
import dev.torc.store.Origin;
import dev.torc.store.PackedValue;
import dev.torc.store.Partition;
import dev.torc.store.Partition.Access;
import dev.torc.store.Record;
import dev.torc.store.TagHistory;
import dev.torc.store.hashing.Key;
import dev.torc.values.Collection;
import dev.torc.values.Kind;
import dev.torc.values.opaque.DamagedValueException;
import dev.torc.values.opaque.OpaqueBytes;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Converts the values of database 0 to the texts and elements of a {@link KeyState}, and back. One thread uses an
 * object, with the key's partition locked.
 */
final class ReplicatedValues {
    private static final int DB = RegionCommands.DB;

    private final Keyspace keyspace;
    private final CollectionView view = new CollectionView();
    private final CollectionEditor editor;
    private final NativeText names = new NativeText();
    private final NativeText texts = new NativeText();
    private final NativeText extensions = new NativeText();
    private final Extension extension = new Extension();

    ReplicatedValues(Keyspace keyspace) {
        this.keyspace = keyspace;
        this.editor = new CollectionEditor(keyspace);
    }

    /** Returns a live key's record with its value in memory, or 0. */
    long find(Partition partition, Key key, long nowMs) {
        return partition.fetch(DB, key, partition.find(DB, key, nowMs, Access.OBSERVE));
    }

    // ---- reading

    /** Returns a string's bytes, or another value as DUMP has it. An opaque value that is not sound has no text. */
    @Nullable String text(Partition partition, long record) {
        if (Record.type(record) == Record.STRING) {
            return NativeText.latin1(Objects.requireNonNull(PackedValue.string(partition, record)));
        }
        try (PackedValue value = new PackedValue(keyspace.pages());
                NativeBuffer payload =
                        DumpPayload.of(Record.type(record), Record.encoding(record), value.of(partition, record), 0)) {
            return NativeText.latin1(payload.toArray());
        } catch (DamagedValueException e) {
            return null;
        }
    }

    /** Returns the number that a string is, or null. */
    @Nullable BigDecimal number(Partition partition, long record) {
        boolean isShort = Record.type(record) == Record.STRING && Record.stringLength(record) <= Count.TEXT_MAX;
        return isShort
                ? Count.number(NativeText.latin1(Objects.requireNonNull(PackedValue.string(partition, record))))
                : null;
    }

    /** Returns an entry's extension without memcached's number and the shield's mark, which are local to a region. */
    String extension(long record) {
        long own = Record.extension(record, Record.layout(record));
        if (own == 0) {
            return "";
        }
        extension.read(own).unique(0).withoutProvisionalMark();
        if (Record.plainType(record) == Record.HASH) {
            extension.origin(Origin.of(record).ofHash(false)); // each region derives the rest from its own fields
        }
        return NativeText.latin1(extension.toArray());
    }

    boolean hasTags(long record) {
        return extension.read(Record.extension(record, Record.layout(record))).tagCount() > 0;
    }

    /** Returns the number that a state's value got with its tags, or {@link Long#MAX_VALUE} if it has none. */
    long tagged(KeyState state) {
        long told = state.extension().isEmpty() ? 0 : extension(state.extension());
        return extension.read(told).tagCount() == 0 ? Long.MAX_VALUE : TagHistory.numberOf(told);
    }

    /** Returns whether another region's value has tags whose invalidation this server may not know of. */
    boolean mayBeInvalidated(KeyState state, long nowMs) {
        long told = state.extension().isEmpty() ? 0 : extension(state.extension());
        return keyspace.invalidations().mayLack(told, Stamp.ms(state.base()), nowMs);
    }

    /**
     * Returns elements of a collection.
     *
     * @param only their names; null for all
     */
    Map<String, Element> elements(Partition partition, long record, @Nullable Set<String> only) {
        Collection in = view.open(partition, record);
        Map<String, Element> elements = new HashMap<>();
        if (only == null) {
            for (int i = in.next(0); i >= 0; i = in.next(i + 1)) {
                long entry = in.entry(i);
                elements.put(NativeText.latin1(in.nameToArray(entry)), element(in, entry));
            }
        } else {
            for (String name : only) {
                long entry = in.find(names.of(name), names.length());
                if (entry != 0) {
                    elements.put(name, element(in, entry));
                }
            }
        }
        return elements;
    }

    /** @param record a collection's record, or 0 */
    boolean has(Partition partition, long record, String name) {
        return record != 0 && view.open(partition, record).find(names.of(name), names.length()) != 0;
    }

    int count(Partition partition, long record) {
        return view.open(partition, record).count();
    }

    private static Element element(Collection in, long entry) {
        Kind kind = in.kind();
        double score = kind.isScored() ? in.score(entry) : kind.hasValue() ? Kind.NEVER : 0;
        return new Element(0, true, score, kind.hasValue() ? NativeText.latin1(in.valueToArray(entry)) : "");
    }

    // ---- writing

    void storeText(Partition partition, Key key, String text, String entryExtension, long expireAtMs, long nowMs) {
        long value = texts.of(text);
        partition.setExtended(
                DB, key, Record.STRING, 0, value, text.length(), expireAtMs, extension(entryExtension), nowMs);
    }

    /** Returns the address of an extension, without another region's number for memcached's "cas". */
    private long extension(String bytes) {
        long address = extensions.of(bytes);
        if (!Extension.isWellFormed(address, bytes.length())) {
            return 0;
        }
        return Extension.uniqueOf(address) == 0
                ? address
                : extension(NativeText.latin1(extension.read(address).unique(0).toArray()));
    }

    /**
     * Stores a list, a stream or an opaque value.
     *
     * @throws RdbFormatException if the payload is none of DUMP
     */
    void storePayload(
            Partition partition, Key key, String payload, String entryExtension, long expireAtMs, long nowMs) {
        long address = texts.of(payload);
        if (!DumpPayload.isIntact(address, payload.length())) {
            throw new RdbFormatException("damaged payload", 0);
        }
        RdbReader reader = new RdbReader();
        DumpPayload.read(reader, address, payload.length());
        if (Record.isOpaqueType(reader.type())) {
            try (ModuleReader modules = new ModuleReader(keyspace.pages())) {
                OpaqueBytes value = modules.read(reader);
                long bytes = value.address(0, value.length());
                partition.setExtended(
                        DB, key, reader.type(), 0, bytes, value.length(), expireAtMs, extension(entryExtension), nowMs);
            }
            return;
        }
        try (CollectionBuffer buffer = new CollectionBuffer(keyspace);
                CollectionReader collections = new CollectionReader(keyspace.pages(), buffer)) {
            if (!collections.read(reader).isEmpty()) {
                buffer.store(DB, key, partition, expireAtMs, extension(entryExtension), nowMs);
            }
        }
    }

    /** Stores a collection with all elements that are there. Returns false if there is none. */
    boolean storeElements(Partition partition, Key key, KeyState state, long nowMs) {
        boolean expires = state.type() == Record.HASH && hasExpiring(state.elements());
        int type = expires ? Record.EXPIRING_HASH : state.type();
        try (CollectionBuffer buffer = new CollectionBuffer(keyspace)) {
            Collection to = buffer.begin(type);
            state.elements().forEach((name, element) -> {
                if (element.isThere()) {
                    put(to, name, element);
                }
            });
            if (to.isEmpty()) {
                return false;
            }
            buffer.store(DB, key, partition, state.expiry().atMs(), extension(state.extension()), nowMs);
            return true;
        }
    }

    private static boolean hasExpiring(Map<String, Element> elements) {
        return elements.values().stream().anyMatch(element -> element.isThere() && element.score() != Kind.NEVER);
    }

    /**
     * Changes elements of a collection in place.
     *
     * @param record the collection's record, or 0 for a missing key
     * @return false if the collection has to be stored anew, since it has no room for the expiry times of fields
     */
    boolean changeElements(
            Partition partition, Key key, long record, int type, Map<String, Element> changes, long nowMs) {
        int actual = record == 0 ? type : Record.type(record);
        if (actual == Record.HASH && hasExpiring(changes)) {
            return false;
        }
        Collection to = editor.open(DB, key, actual, record, nowMs);
        try {
            changes.forEach((name, element) -> {
                if (element.isThere()) {
                    put(to, name, element);
                } else {
                    to.remove(names.of(name), names.length());
                }
            });
        } finally {
            editor.close();
        }
        return true;
    }

    private void put(Collection to, String name, Element element) {
        to.addEntry(names.of(name), names.length(), element.score(), texts.of(element.value()), texts.length());
    }
}
