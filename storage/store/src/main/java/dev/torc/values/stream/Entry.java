package dev.torc.values.stream;

import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import dev.torc.values.Collection;
import dev.torc.values.Strings;
import dev.torc.values.Varints;

/**
 * Reads an entry: its id, and then its fields one by one. {@link Stream} reuses this object, so it is valid only until
 * the stream changes or another entry is read.
 *
 * <pre>
 * name    milliseconds since the stream's base, sequence: two numbers
 * value   1 byte   number of its field names in the stream; 0: they follow
 *                  their count and each one, as they stand in the stream
 *                  the values, one after the other: see {@link Strings}
 * </pre>
 */
public final class Entry {
    /** Lowest first byte of an entry's name. The names of other rows start with lower bytes. */
    static final int KIND = Collection.STREAM_ENTRY_MIN;

    private static final int DIGITS_MAX = 24;

    private final NativeBuffer digits = NativeBuffer.automatic(DIGITS_MAX);
    private StreamId id = StreamId.MIN;
    private long names;
    private int fields;
    private long nextName;
    private long nextValue;
    private long end;
    private long name;
    private int nameLength;
    private long value;
    private int valueLength;

    Entry() {}

    static StreamId id(long at) {
        return new StreamId(Numbers.get(at), Numbers.get(at + Numbers.size(at)));
    }

    /** Returns the address after the id that starts at {@code at}. */
    static long behindId(long at) {
        long seq = at + Numbers.size(at);
        return seq + Numbers.size(seq);
    }

    /** Returns whether a row is an entry. */
    static boolean is(Collection rows, long row) {
        return Memory.getUnsignedByte(rows.name(row)) >= KIND;
    }

    static StreamId id(Collection rows, long row, long base) {
        StreamId since = id(rows.name(row));
        return new StreamId(since.ms() + base, since.seq());
    }

    Entry open(Collection rows, long row, long base, FieldNames names) {
        id = id(rows, row, base);
        long at = rows.value(row);
        end = at + rows.valueLength(row);
        int number = Memory.getByte(at++);
        this.names = number == 0 ? at : names.address(rows, number);
        fields = Varints.get(this.names);
        nextName = this.names + Varints.size(fields);
        if (number == 0) {
            at = nextName;
            for (int i = 0; i < fields; i++) {
                int length = Varints.get(at);
                at += Varints.size(length) + length;
            }
        }
        nextValue = at;
        return this;
    }

    public StreamId id() {
        return id;
    }

    /** Returns the address of the entry's field names. Entries that share their field names have the same address. */
    public long names() {
        return names;
    }

    /** Returns the number of fields that {@link #next} has not read yet. */
    public int fields() {
        return fields;
    }

    /** Reads the next field. Returns false if there is none. */
    public boolean next() {
        if (fields == 0) {
            return false;
        }
        if (nextValue >= end) {
            throw StreamCheck.broken("an entry has fewer values than field names");
        }
        fields--;
        nameLength = Varints.get(nextName);
        name = nextName + Varints.size(nameLength);
        nextName = name + nameLength;
        int code = Strings.code(nextValue);
        value = nextValue + Strings.codeSize(code);
        nextValue = value + Strings.length(code);
        if (fields == 0 && nextValue != end) {
            throw StreamCheck.broken("an entry has more values than field names");
        }
        valueLength = code;
        if (code < 0) {
            valueLength = Strings.write(value, code, digits.address());
            value = digits.address();
        }
        return true;
    }

    public long name() {
        return name;
    }

    public int nameLength() {
        return nameLength;
    }

    /** Returns the address of the field's value. It is valid until the next call of {@link #next}. */
    public long value() {
        return value;
    }

    public int valueLength() {
        return valueLength;
    }

    public byte[] nameToArray() {
        return Memory.toArray(name, nameLength);
    }

    public byte[] valueToArray() {
        return Memory.toArray(value, valueLength);
    }
}
