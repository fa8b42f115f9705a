package dev.torc.values.json;

import dev.torc.values.opaque.DamagedValueException;
import dev.torc.values.opaque.OpaqueBytes;

/**
 * The tags of stored values, and how to read one value. docs/format/json.md has the layout.
 *
 * <p>A value is a tag and a payload. A node holds the tag, the payload's offset, and the number of containers around
 * the value. So an element of a packed array, which has no tag of its own, is a node like any other.
 */
final class Format {
    static final int VERSION = 1;

    /** The offset of the root's tag. */
    static final int ROOT = OpaqueBytes.BODY + 1;

    /** A value of more bytes is cut into pages. */
    static final int FLAT_MAX = 2048;

    /** A tag up to this one is the length of the string that follows. */
    static final int TINY_STRING_MAX = 0x5F;

    /** The first tag of the reals that are an integer divided by a power of ten, by width and then by power. */
    static final int DECIMAL = 0x60;

    static final int DECIMAL_SCALES = 16;

    /** The first tag of the integers from 0 that need no payload. */
    static final int TINY_INTEGER = 0xC0;

    /** The first tag of the signed integers of one to eight bytes. */
    static final int INTEGER = 0xE0;

    static final int UNSIGNED = 0xE8;
    static final int FLOAT = 0xE9;
    static final int DOUBLE = 0xEA;
    static final int NULL = 0xEB;
    static final int FALSE = 0xEC;
    static final int TRUE = 0xED;

    // Two bytes follow: a string's length, or a container's length and its number of children.
    static final int SHORT_STRING = 0xEE;
    static final int SHORT_ARRAY = 0xEF;
    static final int SHORT_OBJECT = 0xF0;
    static final int SHORT_HEAD = 3;

    // The length and the number of children follow, in four bytes each.
    static final int STRING = 0xF1;
    static final int ARRAY = 0xF2;
    static final int OBJECT = 0xF3;
    static final int FLOATS = 0xF4;
    static final int DOUBLES = 0xF5;
    static final int BRANCH = 0xF6;
    static final int LONG_HEAD = 9;

    // The root of a tree of pages follows.
    static final int PAGED_STRING = 0xF7;
    static final int PAGED_ARRAY = 0xF8;
    static final int PAGED_OBJECT = 0xF9;

    /** The length of the payload for each tag that fixes it, and -1 for the others. */
    private static final byte[] WIDTHS = new byte[256];

    static {
        for (int tag = 0; tag < WIDTHS.length; tag++) {
            WIDTHS[tag] = (byte) widthOf(tag);
        }
    }

    private Format() {}

    private static int widthOf(int tag) {
        if (tag < TINY_INTEGER) {
            return tag < DECIMAL ? tag : (tag - DECIMAL) / DECIMAL_SCALES + 1;
        } else if (tag < UNSIGNED) {
            return tag < INTEGER ? 0 : tag - INTEGER + 1;
        }
        return switch (tag) {
            case NULL, FALSE, TRUE -> 0;
            case FLOAT -> Float.BYTES;
            case UNSIGNED, DOUBLE -> Long.BYTES;
            case PAGED_STRING, PAGED_ARRAY -> Pages.ROOT_BYTES;
            case PAGED_OBJECT -> Pages.ROOT_BYTES + NameTable.HEAD_BYTES;
            default -> -1;
        };
    }

    static long node(int depth, int tag, int payload) {
        return (long) depth << 40 | (long) tag << 32 | payload;
    }

    /** Returns the node of the value whose tag stands at an offset. */
    static long nodeAt(OpaqueBytes value, int at) {
        return node(0, value.getByte(at), at + 1);
    }

    static int depth(long node) {
        return (int) (node >>> 40);
    }

    static int tag(long node) {
        return (int) (node >>> 32) & 0xFF;
    }

    static int payload(long node) {
        return (int) node;
    }

    static boolean isPaged(int tag) {
        return tag >= PAGED_STRING;
    }

    static boolean isDecimal(int tag) {
        return tag >= DECIMAL && tag < TINY_INTEGER;
    }

    static boolean isReal(int tag) {
        return isDecimal(tag) || tag == FLOAT || tag == DOUBLE;
    }

    static JsonKind kind(int tag) {
        if (tag <= UNSIGNED) {
            return tag < DECIMAL ? JsonKind.STRING : tag < TINY_INTEGER ? JsonKind.REAL : JsonKind.INTEGER;
        }
        return otherKind(tag);
    }

    private static JsonKind otherKind(int tag) {
        return switch (tag) {
            case FLOAT, DOUBLE -> JsonKind.REAL;
            case NULL -> JsonKind.NULL;
            case FALSE, TRUE -> JsonKind.BOOLEAN;
            case SHORT_STRING, STRING, PAGED_STRING -> JsonKind.STRING;
            case SHORT_ARRAY, ARRAY, FLOATS, DOUBLES, PAGED_ARRAY -> JsonKind.ARRAY;
            case SHORT_OBJECT, OBJECT, PAGED_OBJECT -> JsonKind.OBJECT;
            default -> throw damaged("tag", tag, "one of a value");
        };
    }

    /** Returns the offset of a flat string's bytes, or of a flat container's first child. */
    static int body(int tag, int payload) {
        return payload + (tag < SHORT_STRING ? 0 : tag < STRING ? SHORT_HEAD - 1 : LONG_HEAD - 1);
    }

    /** Returns the offset after the value whose tag stands at an offset. */
    static int end(OpaqueBytes value, int at) {
        return end(value, value.getByte(at), at + 1);
    }

    /** Returns the offset after a payload. It may lie beyond the bytes, but is never less than the payload's. */
    static int end(OpaqueBytes value, int tag, int payload) {
        int width = WIDTHS[tag];
        return width >= 0 ? payload + width : endByLength(value, tag, payload);
    }

    private static int endByLength(OpaqueBytes value, int tag, int payload) {
        int length = tag >= STRING ? value.getInt(payload) : value.getByte(payload);
        if (tag == SHORT_STRING) {
            length |= value.getByte(payload + 1) << 8;
        } else if (tag > BRANCH) {
            throw damaged("tag", tag, "one of a value");
        }
        int body = body(tag, payload);
        value.address(body, length);
        return body + length;
    }

    /** Returns the number of a container's children, or of a string's bytes. */
    static int count(OpaqueBytes value, int tag, int payload) {
        if (isPaged(tag)) {
            return Pages.rootCount(value, payload);
        }
        int length = end(value, tag, payload) - body(tag, payload);
        if (tag <= SHORT_STRING || tag == STRING) {
            return length;
        }
        int count = tag < STRING ? value.getByte(payload + 1) : value.getInt(payload + Integer.BYTES);
        if (count < 0 || count > Math.min(length, FLAT_MAX) || (count == 0 && length > 0)) {
            throw damaged("number of children", count, "what " + length + " bytes can hold");
        }
        return count;
    }

    /** Returns the value of an integer, or the digits of a decimal. */
    static long integer(OpaqueBytes value, int tag, int payload) {
        int width = WIDTHS[tag];
        if (width == 0) {
            return (long) tag - TINY_INTEGER;
        }
        int unused = Long.SIZE - Byte.SIZE * width;
        return Words.get(value.address(payload, width), width) << unused >> unused;
    }

    /** Returns the number of a decimal's digits behind the point. */
    static int scale(int tag) {
        return (tag - DECIMAL) % DECIMAL_SCALES + 1;
    }

    static double real(OpaqueBytes value, int tag, int payload) {
        if (isDecimal(tag)) {
            return integer(value, tag, payload) / Reals.powerOfTen(scale(tag));
        }
        double real = tag == FLOAT
                ? Float.intBitsToFloat(value.getInt(payload))
                : Double.longBitsToDouble(integer(value, tag, payload));
        if (!Double.isFinite(real)) {
            throw new DamagedValueException("number, " + real + " (expected: a finite one)");
        }
        return real;
    }

    static DamagedValueException damaged(String what, long found, String expected) {
        return new DamagedValueException(what + ", " + found + " (expected: " + expected + ")");
    }
}
