package dev.torc.values;

import dev.torc.memory.Memory;
import dev.torc.memory.PageHeap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the changes of a collection for the journal. {@link #apply} repeats them on another copy. Operations describe
 * results, so they do not depend on random numbers, the time or options.
 *
 * <pre>
 * 1 PUT      an entry                    adds it, or sets its value or score (all but lists)
 * 2 REMOVE   a string                    removes the entry with this name
 * 3 INSERT   position, an entry          inserts it before the entry at this position (list)
 * 4 REPLACE  position, an entry          replaces the entry at this position (list)
 * 5 CUT      position, number            removes so many entries from this position on (all that have an order)
 * </pre>
 *
 * Positions, numbers and lengths are varints. A string is its length and its bytes. {@link Collection} describes
 * entries.
 */
public final class Operations implements AutoCloseable {
    static final int PUT = 1;
    static final int REMOVE = 2;
    static final int INSERT = 3;
    static final int REPLACE = 4;
    static final int CUT = 5;

    /** Maximum size in bytes of an operation's code and two numbers. */
    private static final int HEAD = 1 + 5 + 5;

    /** The length of the value that a {@link Visitor} gets for an entry that is removed. */
    public static final int NO_VALUE = -1;

    /** Receives the operations that name an entry. A score or value that the kind does not have is 0. */
    @FunctionalInterface
    public interface Visitor {
        void entry(double score, long name, int nameLength, long value, int valueLength);
    }

    private final PageHeap pages;
    private long address;
    private long capacity;
    private long end;
    private int count;

    public Operations(PageHeap pages) {
        this.pages = pages;
    }

    public long address() {
        return address;
    }

    public long length() {
        return end - address;
    }

    /** Returns the number of operations. */
    public int count() {
        return count;
    }

    /** Removes all operations. If the memory is larger than a page, it is freed. */
    public void clear() {
        if (capacity > PageHeap.PAGE_SIZE) {
            close();
        }
        end = address;
        count = 0;
    }

    @Override
    public void close() {
        if (capacity > 0) {
            pages.free(address, PageHeap.pages(capacity));
            capacity = 0;
            address = 0;
            end = 0;
        }
    }

    // ---- writing

    /**
     * Reserves memory for an operation with {@code bytes} bytes of entries and strings. Recording it after the change
     * cannot fail then.
     */
    void reserve(long bytes) {
        long used = end - address;
        long needed = used + HEAD + bytes;
        if (needed > capacity) {
            long larger = (long) PageHeap.pages(needed + needed / 2) * PageHeap.PAGE_SIZE;
            long to = pages.allocateBytes(larger);
            Memory.copy(address, to, used);
            int before = count;
            close();
            count = before;
            address = to;
            capacity = larger;
            end = to + used;
        }
    }

    /** Records an operation with an entry. Returns the address at which the caller writes the entry's bytes. */
    long entry(int operation, int position, int entryBytes) {
        count++;
        Memory.putByte(end, operation);
        long at = operation == PUT ? end + 1 : Varints.put(end + 1, position);
        end = at + entryBytes;
        return at;
    }

    void remove(long name, int length) {
        count++;
        Memory.putByte(end, REMOVE);
        long at = Varints.put(end + 1, length);
        Memory.copy(name, at, length);
        end = at + length;
    }

    void cut(int from, int entries) {
        count++;
        Memory.putByte(end, CUT);
        end = Varints.put(Varints.put(end + 1, from), entries);
    }

    /** Records that all these entries are added to a collection that has {@code before} others. */
    public void add(Collection entries, int before) {
        Kind kind = entries.kind();
        for (int i = 0; i < entries.count(); i++) {
            long from = entries.entry(i);
            double score = kind.scoreBytes > 0 ? entries.score(from) : 0;
            long value = kind.hasValue ? entries.value(from) : 0;
            int valueLength = kind.hasValue ? entries.valueLength(from) : 0;
            put(kind, before + i, score, entries.name(from), entries.nameLength(from), value, valueLength);
        }
    }

    /** Records that an entry is added. Only lists use the position. */
    public void put(Kind kind, int position, double score, long name, int length, long value, int valueLength) {
        int size = (int) kind.form.sizeFor(length, valueLength);
        reserve(size);
        kind.form.write(
                entry(kind == Kind.LIST ? INSERT : PUT, position, size), score, name, length, value, valueLength);
    }

    // ---- reading

    /**
     * Applies operations to a collection.
     *
     * @throws IllegalArgumentException if they do not fit the collection; some may have been applied then
     */
    public static void apply(Collection to, long address, int length) {
        run(to.kind(), to, null, address, length);
    }

    /**
     * Visits all operations that put or remove an entry by its name.
     *
     * @throws IllegalArgumentException if the operations are not well formed
     */
    public static void visit(Kind kind, long address, int length, Visitor visitor) {
        run(kind, null, visitor, address, length);
    }

    /**
     * Visits the names of all entries that well-formed operations have changed.
     *
     * @return false if some operations name their entries by position only
     */
    public static boolean forEachName(Kind kind, long address, int length, Consumer<byte[]> to) {
        int seen = run(
                kind,
                null,
                (_, name, nameLength, _, _) -> to.accept(Memory.toArray(name, nameLength)),
                address,
                length);
        return (seen & ~(1 << PUT | 1 << REMOVE)) == 0;
    }

    /**
     * Returns whether these bytes are valid operations for a kind of collection. Whether positions exist is not
     * checked.
     */
    public static boolean areWellFormed(Kind kind, long address, int length) {
        try {
            run(kind, null, null, address, length);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** Returns whether well-formed operations remove any entry. */
    public static boolean removeAny(Kind kind, long address, int length) {
        return (run(kind, null, null, address, length) & (1 << REMOVE | 1 << CUT)) != 0;
    }

    /** Returns the codes of the operations that occur, each as the bit of that number. */
    private static int run(Kind kind, @Nullable Collection to, @Nullable Visitor visitor, long address, int length) {
        int seen = 0;
        Input in = new Input(address, address + length);
        while (in.at < in.end) {
            int operation = Memory.getByte(in.at++);
            boolean byName = operation == PUT || operation == REMOVE;
            if (operation < PUT || operation > CUT || byName != kind.isNamed && !(operation == CUT && kind.isOrdered)) {
                throw new IllegalArgumentException("operation " + operation + " on a " + kind);
            }
            seen |= 1 << operation;
            switch (operation) {
                case PUT -> {
                    double score = kind.scoreBytes == 0 ? 0 : Double.longBitsToDouble(in.word());
                    if (Double.isNaN(score)) {
                        throw new IllegalArgumentException("score that is no number");
                    }
                    long name = in.string();
                    int nameLength = in.length;
                    long value = kind.hasValue ? in.string() : 0;
                    if (visitor != null) {
                        visitor.entry(score, name, nameLength, value, kind.hasValue ? in.length : 0);
                    }
                    if (to != null) {
                        to.addEntry(name, nameLength, score, value, in.length);
                    }
                }
                case REMOVE -> {
                    long name = in.string();
                    if (visitor != null) {
                        visitor.entry(0, name, in.length, 0, NO_VALUE);
                    }
                    if (to != null && !to.remove(name, in.length)) {
                        throw new IllegalArgumentException("no entry to remove (expected: one with that name)");
                    }
                }
                case INSERT, REPLACE -> {
                    int position = in.number();
                    long value = in.string();
                    if (to != null) {
                        requirePosition(position, operation == INSERT ? to.count() : to.count() - 1);
                        if (operation == INSERT) {
                            to.insert(position, value, in.length);
                        } else {
                            to.replace(position, value, in.length);
                        }
                    }
                }
                default -> {
                    int from = in.number();
                    int entries = in.number();
                    if (to != null) {
                        requirePosition(entries, to.count() - from);
                        to.cut(from, entries);
                    }
                }
            }
        }
        return seen;
    }

    private static void requirePosition(int position, int most) {
        if (position > most) {
            throw new IllegalArgumentException("position " + position + " (expected: at most " + most + ")");
        }
    }

    /** Reads operations and checks every length against the end of the bytes. */
    private static final class Input {
        long at;
        final long end;
        int length;

        Input(long at, long end) {
            this.at = at;
            this.end = end;
        }

        int number() {
            long value = 0;
            for (int shift = 0; shift < 35; shift += 7) {
                require(1);
                int b = Memory.getByte(at++);
                value |= (b & 0x7FL) << shift;
                if (b >= 0) {
                    if (value > Integer.MAX_VALUE) {
                        break;
                    }
                    return (int) value;
                }
            }
            throw new IllegalArgumentException("number of more than 31 bits");
        }

        long word() {
            require(Long.BYTES);
            at += Long.BYTES;
            return Memory.getLong(at - Long.BYTES);
        }

        long string() {
            length = number();
            require(length);
            at += length;
            return at - length;
        }

        private void require(int bytes) {
            if (bytes > end - at) {
                throw new IllegalArgumentException("operations end within one");
            }
        }
    }
}
