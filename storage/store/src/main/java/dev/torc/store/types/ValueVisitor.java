package dev.torc.store.types;

import dev.torc.memory.NativeBuffer;
import dev.torc.store.CollectionView;
import dev.torc.store.PackedValue;
import dev.torc.store.Partition;
import dev.torc.store.Record;
import dev.torc.values.Collection;
import dev.torc.values.Kind;
import dev.torc.values.opaque.DamagedValueException;
import dev.torc.values.opaque.OpaqueBytes;
import dev.torc.values.stream.StreamId;

/**
 * Takes the parts of a value, whatever its encoding. Digests are visitors, so they need not know the types. Addresses
 * are valid until the method returns. One thread at a time uses a visitor.
 */
public abstract class ValueVisitor {
    private final CollectionView view = new CollectionView();

    /** Visits a record's value. The caller holds the lock of its partition. */
    protected final void visit(Partition partition, long record) {
        if (Record.hasCollection(record)) {
            Collection collection = view.open(partition, record);
            CollectionType.of(collection.kind()).visit(collection, this);
        } else if (Record.isCompressed(record) || Record.isOffloaded(record)) {
            byte[] read = PackedValue.string(partition, record);
            try (NativeBuffer value = NativeBuffer.copyOf(read == null ? new byte[0] : read)) {
                bytes(record, value.address(), (int) value.size());
            }
        } else {
            long layout = Record.layout(record);
            bytes(record, Record.valueAddress(record, layout), Record.valueLength(layout));
        }
    }

    private void bytes(long record, long address, int length) {
        if (!Record.isOpaque(record)) {
            string(address, length);
            return;
        }
        try {
            OpaqueBytes value = new OpaqueBytes().of(address, length);
            if (value.isIncomplete()) {
                string(address, length);
            } else {
                opaque(OpaqueTypes.of(Record.type(record)).digest(value));
            }
        } catch (DamagedValueException e) {
            string(address, length);
        }
    }

    /** Takes the digest of an opaque value. An incomplete or damaged one comes as the string of its bytes. */
    protected abstract void opaque(long digest);

    /** Takes a value that is one string. */
    protected abstract void string(long bytes, int length);

    /** Takes a string whose position counts, such as a list's element. */
    protected abstract void element(long bytes, int length);

    /** Takes a string whose position has no meaning. */
    protected abstract void member(long name, int length);

    /** Takes a member with its score. */
    protected abstract void scored(long name, int length, double score);

    /**
     * Takes a field with its value. The order of fields has no meaning.
     *
     * @param expireAtMs Unix milliseconds, or {@link Kind#NEVER}
     */
    protected abstract void field(long name, int length, long value, int valueLength, double expireAtMs);

    /** Takes the id of a stream's entry. Its fields and values follow as elements. */
    protected abstract void id(StreamId id);

    /** Takes a name that belongs to the value but not to its contents, such as a group's. Its position counts. */
    protected void detail(long name, int length) {}

    /** Takes an id that belongs to the value but not to its contents. Its position counts. */
    protected void detail(StreamId id) {}
}
