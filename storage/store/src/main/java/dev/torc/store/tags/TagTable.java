package dev.torc.store.tags;

import dev.torc.memory.Memory;
import dev.torc.store.hashing.TagHash;
import java.util.function.LongUnaryOperator;

/**
 * Maps {@link TagHash}es to values that are not 0. A row is 8 bytes of hash and 8 of value. Rows are placed by the
 * lower half of their hash and probed linearly, so one run of rows has all hashes that meet. Rows leave only by
 * {@link #rebuild}, which visits the whole table. So users spread their tags over many small tables.
 *
 * <p>Not thread-safe.
 */
final class TagTable {
    static final int ROW_BYTES = 16;
    private static final int CAPACITY_MIN = 8;

    private final TableMemory memory;
    private long rows;
    private int capacity;
    private int size;

    TagTable(TableMemory memory) {
        this.memory = memory;
    }

    /** Returns so many empty tables, a power of two. They take no memory outside the Java heap yet. */
    static TagTable[] parts(int count, TableMemory memory) {
        TagTable[] parts = new TagTable[count];
        for (int i = 0; i < count; i++) {
            parts[i] = new TagTable(memory);
        }
        return parts;
    }

    /** Returns which of so many {@link #parts} has a tag. */
    static int partOf(long tag, int count) {
        return (int) tag & count - 1;
    }

    int size() {
        return size;
    }

    /** Returns whether the next new row makes the table grow. */
    boolean isFull() {
        return 5L * (size + 1) > 4L * capacity;
    }

    /** Returns the highest value among the rows that meet a tag, or 0. */
    long highest(long tag) {
        long highest = 0;
        for (long row = home(tag); row != 0 && value(row) != 0; row = after(row)) {
            highest = TagHash.meet(Memory.getLong(row), tag) ? Math.max(highest, value(row)) : highest;
        }
        return highest;
    }

    /** Returns the union of the values' bits among the rows that meet a tag. */
    long union(long tag) {
        long union = 0;
        for (long row = home(tag); row != 0 && value(row) != 0; row = after(row)) {
            union |= TagHash.meet(Memory.getLong(row), tag) ? value(row) : 0;
        }
        return union;
    }

    /** Returns the value of the row with exactly this hash, or 0. */
    long get(long tag) {
        return rows == 0 ? 0 : value(find(tag));
    }

    /** Sets the value of the row with exactly this hash. Returns whether the row is new. */
    boolean put(long tag, long value) {
        long row = rows == 0 ? 0 : find(tag);
        boolean isNew = row == 0 || value(row) == 0;
        if (isNew && isFull()) {
            move(size + 1, LongUnaryOperator.identity());
            row = find(tag);
        }
        size += isNew ? 1 : 0;
        Memory.putLong(row, tag);
        Memory.putLong(row + 8, value);
        return isNew;
    }

    /** Gets the hash and the value of a row. */
    @FunctionalInterface
    interface RowVisitor {
        void visit(long tag, long value);
    }

    void forEach(RowVisitor visitor) {
        for (long row = rows; row < end(); row += ROW_BYTES) {
            if (value(row) != 0) {
                visitor.visit(Memory.getLong(row), value(row));
            }
        }
    }

    /** Returns how many rows {@link #rebuild} would keep. */
    int count(LongUnaryOperator change) {
        int kept = 0;
        for (long row = rows; row < end(); row += ROW_BYTES) {
            kept += value(row) != 0 && change.applyAsLong(value(row)) != 0 ? 1 : 0;
        }
        return kept;
    }

    /** Changes all values, drops the rows whose value becomes 0, and fits the table's size to the rest. */
    void rebuild(LongUnaryOperator change) {
        int kept = count(change);
        if (kept == 0) {
            clear();
        } else {
            move(kept, change);
        }
    }

    /** Drops all rows and frees their memory. */
    void clear() {
        if (rows != 0) {
            memory.free(rows);
        }
        rows = 0;
        capacity = 0;
        size = 0;
    }

    /** Moves the rows to new memory, which so many of them fill by a little more than half. */
    private void move(int expected, LongUnaryOperator change) {
        long from = rows;
        long fromEnd = end();
        int next = (int) Math.max(CAPACITY_MIN, 9L * expected / 5);
        rows = memory.allocate((long) next * ROW_BYTES);
        capacity = next;
        size = 0;
        for (long old = from; old < fromEnd; old += ROW_BYTES) {
            long value = value(old) == 0 ? 0 : change.applyAsLong(value(old));
            if (value != 0) {
                long row = find(Memory.getLong(old));
                Memory.putLong(row, Memory.getLong(old));
                Memory.putLong(row + 8, value);
                size++;
            }
        }
        if (from != 0) {
            memory.free(from);
        }
    }

    /** Returns the row with exactly this hash, or the free row where it would be. */
    private long find(long tag) {
        long row = home(tag);
        while (value(row) != 0 && Memory.getLong(row) != tag) {
            row = after(row);
        }
        return row;
    }

    /** Returns the first row of a tag's run, or 0 if the table has no memory. */
    private long home(long tag) {
        return rows + (Integer.toUnsignedLong((int) tag * 0x9E3779B9) * capacity >>> 32) * ROW_BYTES;
    }

    private long after(long row) {
        return row + ROW_BYTES == end() ? rows : row + ROW_BYTES;
    }

    private long end() {
        return rows + (long) capacity * ROW_BYTES;
    }

    private static long value(long row) {
        return Memory.getLong(row + 8);
    }
}
