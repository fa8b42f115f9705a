package dev.torc.store;

import dev.torc.memory.Memory;
import dev.torc.memory.MemoryExhaustedException;
import dev.torc.memory.PageHeap;
import dev.torc.memory.Scratch;
import dev.torc.store.compression.Codec;
import dev.torc.store.compression.Dictionaries;
import dev.torc.store.compression.StoredForm;
import dev.torc.tier.ReadBuffer;
import dev.torc.values.Collection;
import dev.torc.values.Kind;
import dev.torc.values.ShortScores;
import dev.torc.values.opaque.OpaqueBytes;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Provides values in one piece, as the journal, dumps and {@link Partition#set} need them. Small values are read in
 * place, large collections are copied from their nodes, and others are decompressed or read from the SSD. The object
 * serves one value after another. Each is valid until the next one, or until something changes.
 */
public final class PackedValue implements AutoCloseable {
    private final PageHeap pages;
    private final Scratch copy;
    private final CollectionView view = new CollectionView();
    private long address;
    private int length;
    private Map<Long, byte[]> ahead = Map.of();
    private @Nullable SsdTier tier;
    private @Nullable ReadBuffer read;
    private @Nullable Dictionaries lender;
    private @Nullable Codec codec;

    public PackedValue(PageHeap pages) {
        this.pages = pages;
        this.copy = new Scratch(pages);
    }

    /** Returns the pages from which a conversion of the value may take memory. */
    public PageHeap pages() {
        return pages;
    }

    /** Selects a record's value. The caller holds the lock of the record's partition. */
    public PackedValue of(Partition partition, long record) {
        if (Record.isOffloaded(record)) {
            return readFromSsd(partition.keyspace, record);
        }
        if (Record.isCompressed(record)) {
            return decompress(partition.keyspace, Record.valueAddress(record), Record.storedLength(record));
        }
        if (LargeCollections.isLarge(record)) {
            return of(view.open(partition, record));
        }
        long layout = Record.layout(record);
        return of(Record.type(record), Record.valueAddress(record, layout), Record.valueLength(layout));
    }

    /** Selects a string, an opaque value or a packed collection, as a record has it. */
    public PackedValue of(int type, long value, int valueLength) {
        address = value;
        length = valueLength;
        return type == Record.SORTED_SET ? withDoubles() : this;
    }

    /** Selects a value in {@link StoredForm}. The caller must keep its dictionary from being freed. */
    public PackedValue decompress(Keyspace keyspace, long stored, int storedLength) {
        lender = Objects.requireNonNull(keyspace.compression()).dictionaries();
        codec = codec == null ? lender.take() : codec;
        long trailer = StoredForm.trailerOf(stored, storedLength);
        address = codec.decompress(lender.get(StoredForm.dictionary(trailer)), stored, storedLength);
        length = StoredForm.plainLength(trailer);
        return this;
    }

    /** Returns the address of the plain bytes of a value that is in memory. */
    long plainAddress(Keyspace keyspace, long record) {
        long stored = Record.valueAddress(record);
        return Record.isCompressed(record) ? decompress(keyspace, stored, Record.storedLength(record)).address : stored;
    }

    /** Replaces the selected sorted set by a copy if it has short scores. */
    private PackedValue withDoubles() {
        if (ShortScores.areIn(address)) {
            length += ShortScores.savedBytes(address);
            long widened = copy.room(length);
            ShortScores.widen(address, widened);
            address = widened;
        }
        return this;
    }

    /**
     * Returns a copy of a string's bytes, or null if they were on the SSD only and could not be read. The caller holds
     * the partition's lock.
     */
    public static byte @Nullable [] string(Partition partition, long record) {
        try (PackedValue value = new PackedValue(partition.keyspace.pages())) {
            value.of(partition, record);
            return value.isLost() ? null : Memory.toArray(value.address, value.length);
        }
    }

    /**
     * Hands over strings that were read from the SSD before the partition was locked.
     *
     * @param values result of {@link SsdTier#readAll}
     */
    public void ahead(Map<Long, byte[]> values) {
        ahead = values;
    }

    private PackedValue readFromSsd(Keyspace keyspace, long record) {
        SsdTier from = Objects.requireNonNull(keyspace.ssd());
        ReadBuffer buffer = read == null ? from.take() : read;
        tier = from;
        read = buffer;
        length = Record.stringLength(record);
        byte[] known = ahead.get(Record.ssdPosition(record));
        if (known == null) {
            address = from.read(SsdTier.place(0, Record.hash(record, keyspace.hasher()), record), buffer);
        } else {
            address = buffer.address();
            Memory.copy(known, 0, address, length);
        }
        return this;
    }

    /** Returns whether the value was on the SSD only and could not be read. The key counts as missing then. */
    public boolean isLost() {
        return address == 0;
    }

    /** Selects a collection, which must not be empty. */
    public PackedValue of(Collection collection) {
        if (!collection.isLarge()) {
            address = collection.space().base();
            length = collection.space().length();
            return collection.kind() == Kind.SORTED_SET ? withDoubles() : this;
        }
        long bytes = collection.packedLength();
        if (bytes > Record.VALUE_MAX) {
            throw new MemoryExhaustedException(
                    "collection of " + bytes + " bytes in one piece (expected: at most " + Record.VALUE_MAX + ")");
        }
        address = copy.room(bytes);
        collection.copyPacked(0, collection.count(), address);
        length = (int) bytes;
        return this;
    }

    public long address() {
        return address;
    }

    public int length() {
        return length;
    }

    /** Returns the selected value for an opaque type. */
    public OpaqueBytes bytes() {
        return new OpaqueBytes().of(address, length);
    }

    /** Frees the memory. The object can be used again. */
    @Override
    public void close() {
        copy.close();
        if (lender != null && codec != null) {
            lender.give(codec);
            codec = null;
        }
        if (tier != null && read != null) {
            tier.give(read);
            read = null;
        }
    }
}
