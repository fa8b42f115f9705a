package dev.torc.values.json;

import dev.torc.memory.Memory;
import dev.torc.values.opaque.OpaqueBuffer;
import dev.torc.values.opaque.OpaqueBytes;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Prints nodes into one buffer as RedisJSON prints them. It reserves room once for each value or piece of a string. */
final class Printer {
    /** Room for a scalar, for the punctuation around it, and for a word that is written beyond its end. */
    private static final int SLACK = 48;

    private static final int ESCAPE_MAX = 6;
    private static final int STEP = 4096;
    private static final long NULL = word("null");
    private static final long TRUE = word("true");
    private static final long FALSE = word("false");

    private final OpaqueBuffer text;
    private final NumberText numbers = new NumberText();
    private final @Nullable Cursor[] cursors = new Cursor[Document.DEPTH_MAX + 1];
    private OpaqueBytes value;
    private Layout layout = Layout.COMPACT;
    private boolean breaksLines;

    /** The address of the next byte, and that of the buffer's end. */
    private long out;

    private long limit;

    Printer(OpaqueBuffer text) {
        this.text = text;
        this.value = text;
    }

    private static long word(String literal) {
        byte[] bytes = literal.getBytes(StandardCharsets.US_ASCII);
        long word = 0;
        for (int i = 0; i < bytes.length; i++) {
            word |= (long) bytes[i] << 8 * i;
        }
        return word;
    }

    boolean uses(OpaqueBuffer buffer) {
        return text == buffer;
    }

    void print(OpaqueBytes of, long node, Layout with, int level) {
        value = of;
        layout = with;
        breaksLines = with.newline().length + with.indent().length > 0;
        out = text.address(text.length(), 0);
        limit = out;
        try {
            printValue(node, level);
        } finally {
            text.truncate(length());
        }
        checkLength(text.length());
    }

    private int length() {
        return text.length() - (int) (limit - out);
    }

    private static void checkLength(long length) {
        if (length > Document.TEXT_MAX) {
            throw new JsonException("text too long (expected: at most " + (Document.TEXT_MAX >> 20) + " MB)");
        }
    }

    private void reserve(long bytes) {
        if (limit - out < bytes + SLACK) {
            grow(bytes);
        }
    }

    private void grow(long bytes) {
        int length = length();
        checkLength(length + bytes);
        text.extend(length + (int) bytes + STEP - text.length());
        out = text.address(length, 0);
        limit = text.address(text.length(), 0);
    }

    private void put(int character) {
        Memory.putByte(out++, character);
    }

    private void put(long word, int length) {
        Memory.putLong(out, word);
        out += length;
    }

    private void printValue(long node, int level) {
        int tag = Format.tag(node);
        int payload = Format.payload(node);
        reserve(0);
        if (tag <= Format.TINY_STRING_MAX) {
            printQuoted(value.address(payload, tag), tag);
            return;
        }
        switch (Format.kind(tag)) {
            case NULL -> put(NULL, 4);
            case BOOLEAN -> put(tag == Format.TRUE ? TRUE : FALSE, tag == Format.TRUE ? 4 : 5);
            case INTEGER ->
                out = NumberText.putInteger(out, Format.integer(value, tag, payload), tag != Format.UNSIGNED);
            case REAL ->
                out = Format.isDecimal(tag)
                        ? NumberText.putDecimal(out, Format.integer(value, tag, payload), -Format.scale(tag))
                        : numbers.putReal(out, Format.real(value, tag, payload));
            case STRING -> printPieces(open(node));
            case ARRAY -> printChildren(open(node), false, level);
            case OBJECT -> printChildren(open(node), true, level);
        }
    }

    private Cursor open(long node) {
        Cursor cursor = cursors[Format.depth(node)];
        if (cursor == null) {
            cursor = new Cursor();
            cursors[Format.depth(node)] = cursor;
        }
        return cursor.open(value, node);
    }

    private void printChildren(Cursor children, boolean isObject, int level) {
        put(isObject ? '{' : '[');
        while (children.hasNext()) {
            if (children.index() > 0) {
                put(',');
            }
            long child = children.next();
            if (breaksLines) {
                breakLine(level + 1);
            }
            if (isObject) {
                printQuoted(children.textAddress(), children.textLength());
                put(':');
                printSpace(layout.space());
            }
            printValue(child, level + 1);
        }
        if (breaksLines && children.size() > 0) {
            breakLine(level);
        }
        reserve(0);
        put(isObject ? '}' : ']');
    }

    private void breakLine(int level) {
        printSpace(layout.newline());
        for (int i = 0; i < level; i++) {
            printSpace(layout.indent());
        }
    }

    private void printSpace(byte[] space) {
        if (space.length > 0) {
            reserve(space.length);
            Memory.copy(space, 0, out, space.length);
            out += space.length;
        }
    }

    private void printQuoted(long from, int length) {
        reserve(length);
        put('"');
        printEscaped(from, length);
        put('"');
    }

    private void printPieces(Cursor string) {
        put('"');
        while (string.hasNext()) {
            string.nextPiece();
            reserve(string.textLength());
            printEscaped(string.textAddress(), string.textLength());
        }
        put('"');
    }

    /** Prints bytes for which there is room unless they need escapes. */
    private void printEscaped(long from, int length) {
        long to = out;
        for (int done = 0; done < length; ) {
            int rest = length - done;
            long word = Words.get(from + done, rest);
            Memory.putLong(to, word);
            // The zeros after the last byte count as control characters, so they end the plain bytes.
            int plain = Words.before(Words.escapes(word));
            to += plain;
            done += plain;
            if (plain < Long.BYTES && plain < rest) {
                out = to;
                printEscape(Memory.getByte(from + done), length - done);
                to = out;
                done++;
            }
        }
        out = to;
    }

    private void printEscape(int character, int rest) {
        reserve((long) rest + ESCAPE_MAX);
        put('\\');
        int known = JsonParser.ESCAPED.indexOf(character);
        if (known >= 0) {
            put(JsonParser.ESCAPES.charAt(known));
        } else {
            put('u');
            for (int shift = 12; shift >= 0; shift -= 4) {
                put(Character.forDigit(character >> shift & 0xF, 16));
            }
        }
    }
}
