package dev.torc.snapshot.rdb;

import dev.torc.memory.MemoryRange;
import dev.torc.memory.NativeBuffer;
import dev.torc.store.Record;
import dev.torc.values.Bytes;
import dev.torc.values.Collection;
import dev.torc.values.Kind;
import dev.torc.values.View;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Writes collections as redis-server 7.0 does. Small ones are one string: a listpack or a sorted array of integers.
 * Others are written element by element.
 */
final class CollectionWriter {
    /**
     * Maximum size of a listpack in bytes. By its default settings, Redis keeps only shorter collections as listpacks.
     */
    private static final int LISTPACK_MAX = 96 << 10;

    /** Redis divides lists into blocks of this many bytes. */
    private static final int LIST_BLOCK = 8 << 10;

    private static final int ELEMENT_OVERHEAD = 24;
    private static final double EXACT_INTEGERS = 1e17;

    private final RdbWriter out;
    private final View view = new View();
    private final Collection collection = new Collection(view, 0);
    private final ListpackWriter listpack = new ListpackWriter();
    private final MemoryRange intset = new MemoryRange();
    private NativeBuffer memory = NativeBuffer.EMPTY;
    private long[] integers = new long[0];

    private @Nullable StreamPieces streams;
    private int oldestStream = Rdb.TYPE_STREAM_2;

    CollectionWriter(RdbWriter out) {
        this.out = out;
    }

    /**
     * Writes a collection's value at the writer's position.
     *
     * @return the code of the value's type, which stands before the key in the file
     */
    int write(int type, int encoding, long value, int length) {
        Kind kind = open(Kind.of(type), value, length).kind();
        if (kind == Kind.STREAM) {
            int code = streams().begin(collection, oldestStream);
            streamPieces();
            return code;
        }
        boolean hasTimes = kind == Kind.EXPIRING_HASH && collection.score(collection.entry(0)) != Kind.NEVER;
        Kind written = kind == Kind.EXPIRING_HASH && !hasTimes ? Kind.HASH : kind;
        boolean isShort = length + (long) ELEMENT_OVERHEAD * collection.count() < LISTPACK_MAX;
        if (encoding == Record.COMPACT && isShort) {
            int code = compact(written);
            if (code >= 0) {
                return code;
            }
        }
        long earliestMs = hasTimes ? (long) collection.score(collection.entry(0)) : 0;
        if (hasTimes) {
            out.time(earliestMs);
        }
        out.length(collection.count());
        for (int n = 0; n < collection.count(); n++) {
            long entry = collection.entry(RdbWriter.isBackwards(kind) ? collection.count() - 1 - n : n);
            if (hasTimes) {
                out.fieldTime(collection.score(entry), earliestMs);
            }
            out.string(collection.name(entry), collection.nameLength(entry));
            if (kind.hasValue()) {
                out.string(collection.value(entry), collection.valueLength(entry));
            }
            if (kind.isScored() && kind != Kind.EXPIRING_HASH) {
                out.score(collection.score(entry));
            }
        }
        return Rdb.plainCode(written);
    }

    private StreamPieces streams() {
        StreamPieces pieces = streams;
        if (pieces == null) {
            pieces = new StreamPieces();
            streams = pieces;
        }
        return pieces;
    }

    /**
     * Returns the maximum number of bytes that a value takes. Short elements may take twice as much as in memory, and
     * the numbers of lists and sets three times, because the file has the long ones as text. A stream's entries may
     * share field names in memory which the file repeats.
     */
    long room(Kind kind, long value, int length) {
        if (kind == Kind.STREAM) {
            return streams().room(open(kind, value, length));
        }
        return (kind.hasValue() || kind.isScored() ? 2L : 3L) * length;
    }

    /** Makes streams have at least this type, for a reader that is known to have it. */
    void oldestStream(int code) {
        oldestStream = code;
    }

    /** Writes the active times that the last value lacks. That value must be a stream, and still be in its place. */
    void activeTimes() {
        streams().beginActiveTimes();
        streamPieces();
    }

    private void streamPieces() {
        StreamPieces pieces = streams();
        while (pieces.next(collection)) {
            if (pieces.isString()) {
                out.string(pieces.address(), (int) pieces.length());
            } else {
                out.copy(pieces.address(), pieces.length());
            }
        }
    }

    private Collection open(Kind kind, long value, int length) {
        view.of(value, length);
        return collection.open(kind, null);
    }

    /**
     * Writes a collection as one string, if its encoding is a compact one. Returns the type code, or -1 if nothing was
     * written.
     */
    private int compact(Kind kind) {
        if (memory.size() == 0) {
            memory = NativeBuffer.automatic(LISTPACK_MAX);
        }
        return switch (kind) {
            case SET -> integers();
            case LIST -> listpack(kind, Rdb.TYPE_LIST_QUICKLIST_2);
            case SORTED_SET -> listpack(kind, Rdb.TYPE_SORTED_SET_LISTPACK);
            case EXPIRING_HASH -> listpack(kind, Rdb.TYPE_HASH_EXPIRING_LISTPACK);
            case HASH -> listpack(kind, Rdb.TYPE_HASH_LISTPACK);
            default -> -1;
        };
    }

    /**
     * Writes a collection as a listpack and returns {@code code}. Returns -1 for a list of more than one block, and for
     * a sorted set with a score that is no integer. Redis then writes element by element, with binary scores.
     */
    private int listpack(Kind kind, int code) {
        listpack.to(memory);
        for (int i = 0; i < collection.count(); i++) {
            long entry = collection.entry(i);
            listpack.string(collection.name(entry), collection.nameLength(entry));
            if (kind.hasValue()) {
                listpack.string(collection.value(entry), collection.valueLength(entry));
            }
            if (kind.isScored()) {
                double score = collection.score(entry);
                if (kind == Kind.SORTED_SET && !isInteger(score)) {
                    return -1;
                }
                listpack.integer(score == Kind.NEVER ? 0 : (long) score);
            }
        }
        int length = listpack.finish();
        if (kind == Kind.LIST) {
            if (length > LIST_BLOCK) {
                return -1;
            }
            out.length(1);
            out.length(Rdb.NODE_PACKED);
        } else if (kind == Kind.EXPIRING_HASH) {
            // Redis wants those fields first that expire first, as they are here.
            out.time((long) collection.score(collection.entry(0)));
        }
        out.string(memory.address(), length);
        return code;
    }

    private static boolean isInteger(double score) {
        boolean isNegativeZero = score == 0 && 1 / score < 0;
        return score == (long) score && Math.abs(score) < EXACT_INTEGERS && !isNegativeZero;
    }

    private int integers() {
        int count = collection.count();
        if (integers.length < count) {
            integers = new long[count];
        }
        int n = 0;
        for (int i = collection.next(0); i >= 0; i = collection.next(i + 1)) {
            long entry = collection.entry(i);
            if (!Bytes.isInteger(collection.name(entry), collection.nameLength(entry))) {
                return -1;
            }
            integers[n++] = Bytes.integer(collection.name(entry), collection.nameLength(entry));
        }
        Arrays.sort(integers, 0, n);
        long least = integers[0];
        long most = integers[n - 1];
        int width =
                least == (short) least && most == (short) most ? 2 : least == (int) least && most == (int) most ? 4 : 8;
        intset.set(memory);
        long packed = memory.address();
        intset.putInt(packed, width);
        intset.putInt(packed + 4, n);
        for (int i = 0; i < n; i++) {
            long to = packed + 8 + (long) i * width;
            switch (width) {
                case 2 -> intset.putShort(to, (int) integers[i]);
                case 4 -> intset.putInt(to, (int) integers[i]);
                default -> intset.putLong(to, integers[i]);
            }
        }
        out.string(memory.address(), 8 + n * width);
        return Rdb.TYPE_SET_INTSET;
    }
}
