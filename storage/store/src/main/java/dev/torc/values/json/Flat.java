package dev.torc.values.json;

import dev.torc.memory.Memory;
import dev.torc.values.opaque.OpaqueBuffer;
import dev.torc.values.opaque.OpaqueBytes;

/**
 * Writes values in one piece, however large they are. {@link Pager} then cuts the large ones into pages. A method that
 * takes an address may write {@link #SCALAR_MAX} bytes there, and returns the address after its value.
 */
final class Flat {
    static final int SCALAR_MAX = 1 + Long.BYTES;

    /** A decimal has at most six bytes. That is at most 15 digits, so no shorter decimal gives the same double. */
    private static final long DECIMAL_MAX = (1L << 47) - 1;

    private static final int PACKED_MIN = 8;

    private Flat() {}

    static long putInteger(long at, long integer) {
        if (integer >= 0 && integer < Format.INTEGER - Format.TINY_INTEGER) {
            return put(at, Format.TINY_INTEGER + (int) integer, 0, 0);
        }
        int width = width(integer);
        return put(at, Format.INTEGER + width - 1, integer, width);
    }

    static long putReal(long at, double real) {
        return (float) real == real
                ? put(at, Format.FLOAT, Float.floatToRawIntBits((float) real), Float.BYTES)
                : put(at, Format.DOUBLE, Double.doubleToRawLongBits(real), Double.BYTES);
    }

    /** Writes {@code digits * 10^exponent} as a decimal, or returns 0 if it is none. The digits are unsigned. */
    static long putDecimal(long at, boolean isNegative, long digits, int exponent) {
        long rest = digits;
        int scale = -exponent;
        for (; scale > 1 && rest > 0 && rest % 10 == 0; scale--) {
            rest /= 10;
        }
        for (; scale < 1 && rest > 0 && rest <= DECIMAL_MAX; scale++) {
            rest *= 10;
        }
        if (rest < 0 || rest > DECIMAL_MAX || scale < 1 || scale > Format.DECIMAL_SCALES || (rest == 0 && isNegative)) {
            return 0;
        }
        long signed = isNegative ? -rest : rest;
        int width = width(signed);
        return put(at, Format.DECIMAL + (width - 1) * Format.DECIMAL_SCALES + scale - 1, signed, width);
    }

    static long put(long at, int tag, long payload, int width) {
        Memory.putByte(at, tag);
        Memory.putLong(at + 1, payload);
        return at + 1 + width;
    }

    private static int width(long signed) {
        return (Long.SIZE + Byte.SIZE - Long.numberOfLeadingZeros(signed ^ signed >> 63)) / Byte.SIZE;
    }

    static int stringHead(int length) {
        return length <= Format.TINY_STRING_MAX ? 1 : length <= 0xFFFF ? Format.SHORT_HEAD : Format.LONG_HEAD;
    }

    /** Writes exactly the {@link #stringHead} of a string. */
    static void putStringHead(long at, int length) {
        if (length <= Format.TINY_STRING_MAX) {
            Memory.putByte(at, length);
        } else if (length <= 0xFFFF) {
            Memory.putByte(at, Format.SHORT_STRING);
            Memory.putShort(at + 1, length);
        } else {
            putLongHead(at, Format.STRING, length, length);
        }
    }

    static void addStringHead(OpaqueBuffer to, int length) {
        int head = stringHead(length);
        putStringHead(to.address(to.extend(head), head), length);
    }

    static void putLongHead(long at, int tag, int length, int count) {
        Memory.putByte(at, tag);
        Memory.putInt(at + 1, length);
        Memory.putInt(at + 1 + Integer.BYTES, count);
    }

    /**
     * Gives a container its head and its shortest form, and returns its new end.
     *
     * @param start where {@link Format#LONG_HEAD} bytes were left free before the children
     * @param tag {@link Format#ARRAY} or {@link Format#OBJECT}
     */
    static int close(OpaqueBuffer buffer, int start, int end, int tag, int count) {
        long at = buffer.address(start, end - start);
        int length = end - start - Format.LONG_HEAD;
        putLongHead(at, tag, length, count);
        int packedEnd = tag == Format.ARRAY && end - start <= Format.FLAT_MAX ? pack(buffer, start, end, count) : end;
        if (packedEnd != end || length > 0xFF) {
            return packedEnd;
        }
        Memory.putByte(at, tag == Format.ARRAY ? Format.SHORT_ARRAY : Format.SHORT_OBJECT);
        Memory.putShort(at + 1, count << 8 | length);
        Memory.copy(at + Format.LONG_HEAD, at + Format.SHORT_HEAD, length);
        return start + Format.SHORT_HEAD + length;
    }

    /** Closes the container that ends a buffer. */
    static void close(OpaqueBuffer buffer, int start, JsonKind kind, int count) {
        buffer.truncate(close(buffer, start, buffer.length(), longTag(kind), count));
    }

    static int longTag(JsonKind kind) {
        return kind == JsonKind.ARRAY ? Format.ARRAY : kind == JsonKind.OBJECT ? Format.OBJECT : Format.STRING;
    }

    /**
     * Turns an array of reals with a long head into one of bare floats or doubles, if that is shorter and loses
     * nothing. Returns the array's end. The buffer may move.
     */
    static int pack(OpaqueBuffer buffer, int start, int end, int count) {
        int body = start + Format.LONG_HEAD;
        int width = count < PACKED_MIN ? 0 : packedWidth(buffer, body, end, count);
        if (width == 0) {
            return end;
        }
        int packed = buffer.length();
        for (int at = body; at < end; at = Format.end(buffer, at)) {
            double real = Format.real(buffer, buffer.getByte(at), at + 1);
            if (width == Float.BYTES) {
                buffer.addInt(Float.floatToRawIntBits((float) real));
            } else {
                buffer.addLong(Double.doubleToRawLongBits(real));
            }
        }
        int length = count * width;
        buffer.move(packed, body, length);
        buffer.truncate(packed);
        int tag = width == Float.BYTES ? Format.FLOATS : Format.DOUBLES;
        putLongHead(buffer.address(start, Format.LONG_HEAD), tag, length, count);
        return body + length;
    }

    /** Returns the bytes that each element needs in a packed array, or 0 if packing is impossible or gains nothing. */
    private static int packedWidth(OpaqueBytes buffer, int body, int end, int count) {
        int width = Float.BYTES;
        for (int at = body; at < end; at = Format.end(buffer, at)) {
            int tag = buffer.getByte(at);
            if (!Format.isReal(tag)) {
                return 0;
            }
            double real = Format.real(buffer, tag, at + 1);
            width = (float) real == real ? width : Double.BYTES;
            if (count * width >= end - body) {
                return 0;
            }
        }
        return width;
    }

    /** Adds a node as it is stored. A paged one keeps its pages. */
    static void addStored(OpaqueBuffer to, OpaqueBytes from, long node) {
        int payload = Format.payload(node);
        to.addByte(Format.tag(node));
        to.add(from, payload, Format.end(from, Format.tag(node), payload) - payload);
    }

    /** Adds the name of the member that a cursor has just passed. */
    static void addName(OpaqueBuffer to, OpaqueBytes from, Cursor members) {
        addStringHead(to, members.textLength());
        to.add(from, members.textOffset(), members.textLength());
    }

    /** Adds a node with all that its pages hold. It may lie in the same buffer. */
    static void addWhole(OpaqueBuffer to, OpaqueBytes from, long node) {
        if (!Format.isPaged(Format.tag(node))) {
            addStored(to, from, node);
            return;
        }
        Cursor cursor = new Cursor().open(from, node);
        JsonKind kind = Format.kind(Format.tag(node));
        if (kind == JsonKind.STRING) {
            addStringHead(to, cursor.size());
            while (cursor.hasNext()) {
                cursor.nextPiece();
                to.add(from, cursor.textOffset(), cursor.textLength());
            }
            return;
        }
        int start = to.extend(Format.LONG_HEAD);
        while (cursor.hasNext()) {
            long child = cursor.next();
            if (kind == JsonKind.OBJECT) {
                addName(to, from, cursor);
            }
            addWhole(to, from, child);
        }
        close(to, start, kind, cursor.size());
    }
}
