package dev.torc.values.json;

import dev.torc.heap.SharedHeap;
import dev.torc.memory.Memory;
import dev.torc.values.opaque.OpaqueBuffer;
import dev.torc.values.opaque.OpaqueBytes;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reads a stored JSON document in place. One thread can use an object for one document after another. Each method may
 * throw a {@code DamagedValueException}.
 *
 * <p>A value of up to 2 KB is <em>flat</em>: a tag, a length, and its children one after the other ({@link Format}). A
 * larger string or container is <em>paged</em>: a shallow tree of flat pieces with counts ({@link Pages}), and for an
 * object a hash table ({@link NameTable}). So a look-up reads a few pages, and an edit writes a few ({@link Rewrite}).
 */
public final class Document implements Nodes {
    /** Maximum number of containers within each other. */
    public static final int DEPTH_MAX = 128;

    /** Maximum stored size in bytes, without garbage. */
    public static final int BYTES_MAX = 64 << 20;

    /** Maximum length of a text in bytes. A stored byte prints as less than seven, so each document's text fits. */
    public static final int TEXT_MAX = 512 << 20;

    private final Cursor cursor = new Cursor();
    private OpaqueBytes value = new OpaqueBytes();
    private @Nullable Printer printer;

    /** Selects a value. The document keeps the object, so it follows a buffer that moves. */
    public Document open(OpaqueBytes stored) {
        int version = stored.getByte(OpaqueBytes.BODY);
        if (version != Format.VERSION) {
            throw Format.damaged("version of a document", version, String.valueOf(Format.VERSION));
        }
        value = stored;
        return this;
    }

    OpaqueBytes value() {
        return value;
    }

    static JsonException tooLarge() {
        return new JsonException("document too large (expected: at most " + (BYTES_MAX >> 20) + " MB when stored)");
    }

    @Override
    public long root() {
        int length = Format.end(value, Format.ROOT) - Format.ROOT;
        if (length > Format.FLAT_MAX) {
            throw Format.damaged("length of a flat value", length, "at most " + Format.FLAT_MAX);
        }
        return Format.nodeAt(value, Format.ROOT);
    }

    @Override
    public JsonKind kind(long node) {
        return Format.kind(Format.tag(node));
    }

    @Override
    public boolean bool(long node) {
        return Format.tag(node) == Format.TRUE;
    }

    @Override
    public long integer(long node) {
        return Format.integer(value, Format.tag(node), Format.payload(node));
    }

    @Override
    public boolean isBeyondLong(long node) {
        return Format.tag(node) == Format.UNSIGNED && integer(node) < 0;
    }

    @Override
    public double real(long node) {
        if (Format.isReal(Format.tag(node))) {
            return Format.real(value, Format.tag(node), Format.payload(node));
        }
        long integer = integer(node);
        // The lowest bit is kept, because it decides a tie in rounding.
        return isBeyondLong(node) ? 2.0 * (integer >>> 1 | (integer & 1)) : (double) integer;
    }

    /** Copies an array of numbers. Returns false if the node is something else, or has another length. */
    public boolean floats(long node, float[] into) {
        if (kind(node) != JsonKind.ARRAY || cursor.open(value, node).size() != into.length) {
            return false;
        }
        while (cursor.hasNext()) {
            if (!cursor.copyPacked(into)) {
                int at = cursor.index();
                long element = cursor.next();
                if (!isNumber(kind(element))) {
                    return false;
                }
                into[at] = (float) real(element);
            }
        }
        return true;
    }

    @Override
    public byte[] string(long node) {
        SharedHeap.PROCESS.require(size(node), 0);
        byte[] bytes = new byte[cursor.open(value, node).size()];
        while (cursor.hasNext()) {
            int at = cursor.index();
            cursor.nextPiece();
            Memory.copy(cursor.textAddress(), bytes, at, cursor.textLength());
        }
        return bytes;
    }

    @Override
    public int size(long node) {
        return Format.count(value, Format.tag(node), Format.payload(node));
    }

    @Override
    public long child(long container, int index) {
        cursor.open(value, container);
        return cursor.seek(Objects.checkIndex(index, cursor.size())).next();
    }

    @Override
    public byte[] name(long object, int index) {
        child(object, index);
        return cursor.text();
    }

    @Override
    public int indexOf(long object, byte[] name) {
        return NameTable.find(value, object, name, cursor);
    }

    @Override
    public void forEach(long container, int from, Visitor visitor) {
        Cursor children = new Cursor().open(value, container);
        if (from < children.size()) {
            children.seek(from);
            boolean goesOn = true;
            while (goesOn && children.hasNext()) {
                goesOn = visitor.visit(children.index(), children.next());
            }
        }
    }

    @Override
    public boolean isEqual(long node, Nodes other, long otherNode) {
        JsonKind kind = kind(node);
        JsonKind otherKind = other.kind(otherNode);
        if (kind != otherKind) {
            return isNumber(kind)
                    && isNumber(otherKind)
                    && real(node) == other.real(otherNode)
                    && exact(this, node).compareTo(exact(other, otherNode)) == 0;
        }
        return switch (kind) {
            case NULL -> true;
            case BOOLEAN -> bool(node) == other.bool(otherNode);
            case INTEGER ->
                integer(node) == other.integer(otherNode) && isBeyondLong(node) == other.isBeyondLong(otherNode);
            case REAL -> real(node) == other.real(otherNode);
            case STRING -> size(node) == other.size(otherNode) && Arrays.equals(string(node), other.string(otherNode));
            case ARRAY, OBJECT -> size(node) == other.size(otherNode) && hasEqualChildren(node, other, otherNode);
        };
    }

    private static boolean isNumber(JsonKind kind) {
        return kind == JsonKind.INTEGER || kind == JsonKind.REAL;
    }

    private static BigDecimal exact(Nodes document, long number) {
        if (document.kind(number) == JsonKind.REAL) {
            return new BigDecimal(document.real(number));
        }
        long bits = document.integer(number);
        return document.isBeyondLong(number) ? new BigDecimal(Long.toUnsignedString(bits)) : new BigDecimal(bits);
    }

    private boolean hasEqualChildren(long container, Nodes other, long otherContainer) {
        Cursor children = new Cursor().open(value, container);
        if (kind(container) == JsonKind.ARRAY) {
            boolean[] areEqual = {true};
            other.forEach(otherContainer, 0, (_, child) -> areEqual[0] = isEqual(children.next(), other, child));
            return areEqual[0];
        }
        while (children.hasNext()) {
            long child = children.next();
            int index = other.indexOf(otherContainer, children.text());
            if (index < 0 || !isEqual(child, other, other.child(otherContainer, index))) {
                return false;
            }
        }
        return true;
    }

    @Override
    public void print(long node, OpaqueBuffer text) {
        print(node, Layout.COMPACT, 0, text);
    }

    /**
     * Adds a node's JSON text to a buffer.
     *
     * @param depth the level of indentation at which the node stands
     * @throws JsonException if the buffer would get longer than {@link #TEXT_MAX}
     */
    public void print(long node, Layout layout, int depth, OpaqueBuffer text) {
        if (printer == null || !printer.uses(text)) {
            printer = new Printer(text);
        }
        printer.print(value, node, layout, depth);
    }

    /** Makes a node a document of its own, in a buffer that has just begun a value. */
    public void copy(long node, OpaqueBuffer to) {
        to.addByte(Format.VERSION);
        Flat.addWhole(to, value, node);
        new Pager(to).finishDocument(Format.ROOT);
    }

    /** Returns the bytes that a node and all below it take, without garbage. */
    public long bytes(long node) {
        int tag = Format.tag(node);
        int payload = Format.payload(node);
        return 1L + Format.end(value, tag, payload) - payload + Pages.weightOf(value, tag, payload);
    }

    /** Returns the greatest number of containers within each other, from a node on. */
    int nesting(long node) {
        if (kind(node) != JsonKind.ARRAY && kind(node) != JsonKind.OBJECT) {
            return 0;
        }
        int below = 0;
        for (Cursor children = new Cursor().open(value, node); children.hasNext(); ) {
            below = Math.max(below, nesting(children.next()));
        }
        return below + 1;
    }

    /** Begins the edits of one command. */
    public Edits edit() {
        return new Editor(this);
    }

    /** Throws a {@code DamagedValueException} unless the whole document is sound. */
    public void check() {
        new DocumentCheck(this).run();
    }

    /** Returns a hash of the JSON, in which the order of members counts and the stored form does not. */
    public long digest() {
        return digest(0, root());
    }

    private long digest(long before, long node) {
        JsonKind kind = kind(node);
        return switch (kind) {
            case NULL, BOOLEAN -> Words.mix(before, Format.tag(node));
            case INTEGER ->
                Words.mix(Words.mix(before, isBeyondLong(node) ? Format.UNSIGNED : Format.INTEGER), integer(node));
            case REAL -> Words.mix(Words.mix(before, Format.DOUBLE), Double.doubleToLongBits(real(node)));
            case STRING -> Words.hash(Words.mix(before, Format.STRING), string(node));
            case ARRAY, OBJECT -> {
                Cursor children = new Cursor().open(value, node);
                long hash = Words.mix(Words.mix(before, Flat.longTag(kind)), children.size());
                while (children.hasNext()) {
                    long child = children.next();
                    if (kind == JsonKind.OBJECT) {
                        hash = Words.hash(hash, children.textAddress(), children.textLength());
                    }
                    hash = digest(hash, child);
                }
                yield hash;
            }
        };
    }
}
