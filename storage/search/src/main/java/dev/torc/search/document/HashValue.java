package dev.torc.search.document;

import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import dev.torc.search.schema.Element;
import dev.torc.search.schema.Field;
import dev.torc.search.schema.FieldType;
import dev.torc.search.schema.Latin1;
import dev.torc.search.schema.Numbers;
import dev.torc.search.schema.Schema;
import dev.torc.search.schema.SchemaParser;
import dev.torc.search.schema.Vectors;
import dev.torc.store.CollectionView;
import dev.torc.store.Partition;
import dev.torc.store.Record;
import dev.torc.values.Collection;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reads a hash. */
final class HashValue implements ValueReader.Reusable {
    /** A hash looks names up by their address. Each thread has room for one, so that a reader needs no memory. */
    private static final ThreadLocal<Room> NAME = ThreadLocal.withInitial(Room::new);

    private static final class Room {
        final NativeBuffer bytes = NativeBuffer.automatic(SchemaParser.WORD_MAX);
    }

    private final Schema schema;
    private final CollectionView view = new CollectionView();
    private @Nullable Collection opened;

    HashValue(Schema schema) {
        this.schema = schema;
    }

    @Override
    public boolean open(Partition partition, long record, long nowMs) {
        if (Record.plainType(record) != Record.HASH) {
            return false;
        }
        opened = view.open(partition, record);
        if (Record.type(record) == Record.EXPIRING_HASH) {
            opened.hideExpired(nowMs);
        }
        return !opened.isEmpty();
    }

    private Collection hash() {
        return Objects.requireNonNull(opened);
    }

    /** Returns the entry of a hash's field, or 0. */
    private long find(String name) {
        if (name.length() > SchemaParser.WORD_MAX) {
            try (NativeBuffer copy = NativeBuffer.copyOf(name)) {
                return hash().find(copy.address(), name.length());
            }
        }
        long address = NAME.get().bytes.address();
        Memory.putLatin1(address, name);
        return hash().find(address, name.length());
    }

    private String text(long entry) {
        return Memory.toLatin1(hash().value(entry), hash().valueLength(entry));
    }

    @Override
    public Document document() {
        @Nullable Object[] values = new Object[schema.fields().size()];
        long bytes = 0;
        for (Field field : schema.fields()) {
            long entry = find(field.identifier());
            if (entry != 0) {
                bytes += field.type() instanceof FieldType.Vector ? 0 : hash().valueLength(entry);
                CopyLimit.checkIndexed(bytes);
                values[field.number()] = copy(field, entry);
            }
        }
        return new CopiedDocument(schema, values);
    }

    private Object copy(Field field, long entry) {
        return switch (field.type()) {
            case FieldType.Text _, FieldType.Tag _ -> new String[] {text(entry)};
            case FieldType.Geo _ -> new long[] {CopiedDocument.place(field, text(entry))};
            case FieldType.Numeric _ -> {
                double number = Numbers.parse(text(entry));
                if (Double.isNaN(number)) {
                    throw CopiedDocument.invalid(field, "a number");
                }
                yield new double[] {number};
            }
            case FieldType.Vector type -> {
                float[] vector = new float[type.dimensions()];
                if (!read(type, entry, vector) || !Vectors.isFinite(vector)) {
                    throw CopiedDocument.invalidVector(field);
                }
                yield vector;
            }
        };
    }

    @Override
    public boolean vector(Field field, float[] into) {
        long entry = find(field.identifier());
        return entry != 0 && read((FieldType.Vector) field.type(), entry, into) && Vectors.isFinite(into);
    }

    private boolean read(FieldType.Vector type, long entry, float[] into) {
        if (hash().valueLength(entry) != Vectors.bytes(type)) {
            return false;
        }
        long address = hash().value(entry);
        Element element = type.element();
        if (element == Element.FLOAT32) {
            Memory.getFloats(address, into, 0, type.dimensions());
        } else {
            for (int i = 0; i < type.dimensions(); i++) {
                into[i] = number(element, address + (long) i * element.bytes());
            }
        }
        return true;
    }

    private static float number(Element element, long address) {
        return switch (element) {
            case FLOAT32 -> Float.intBitsToFloat(Memory.getInt(address));
            case FLOAT64 -> (float) Double.longBitsToDouble(Memory.getLong(address));
            case FLOAT16 -> Float.float16ToFloat(Memory.getShort(address));
            case BFLOAT16 -> Float.intBitsToFloat(Memory.getShort(address) << 16);
            case INT8 -> Memory.getByte(address);
            case UINT8 -> Memory.getUnsignedByte(address);
        };
    }

    @Override
    public @Nullable String load(String identifier, int dialect) {
        long entry = find(identifier);
        if (entry == 0) {
            return null;
        }
        CopyLimit.checkReturned(hash().valueLength(entry));
        return text(entry);
    }

    @Override
    public List<String> loadAll(int dialect) {
        Collection hash = hash();
        long bytes = (long) CopyLimit.FIELD_BYTES * hash.count();
        CopyLimit.checkReturned(bytes);
        List<String> all = new ArrayList<>(2 * hash.count());
        for (int i = 0; i < hash.count(); i++) {
            long entry = hash.entry(i);
            bytes += (long) hash.nameLength(entry) + hash.valueLength(entry);
            CopyLimit.checkReturned(bytes);
            all.add(Latin1.of(hash.nameToArray(entry)));
            all.add(text(entry));
        }
        return all;
    }
}
