package dev.torc.store.curve;

/**
 * A hash table of sampled keys in one array, with linear probing. A row has a key's id, ten bits of state, and some
 * columns. The table is between half and three quarters full while it grows.
 *
 * <pre>
 * id   bits 23-63  mixed from the key's hash and database; they select the row
 *      bits 15-22  the database's number, modulo 256
 *      bits 10-14  1 + the number of zeros that end the hash, so an id is never 0
 *      bits 0-9    free for the state
 * </pre>
 */
final class KeyTable {
    static final int NONE = -1;

    private static final long STATE_MASK = (1 << 10) - 1;
    private static final int ZEROS_SHIFT = 10;
    private static final int DB_SHIFT = 15;
    private static final int MIXED_SHIFT = 23;
    private static final int ROWS_MIN = 16;

    private final int width;
    private long[] cells;
    private int rows = ROWS_MIN;
    private int size;

    KeyTable(int columns) {
        width = 1 + columns;
        cells = new long[rows * width];
    }

    static long id(int db, long hash) {
        long mixed = (hash ^ hash >>> 29) * 0x9E3779B97F4A7C15L + db * 0xC2B2AE3D27D4EB4FL;
        long zeros = Math.min(Long.numberOfTrailingZeros(hash), SampleRate.SHIFT_MAX);
        return mixed >>> MIXED_SHIFT << MIXED_SHIFT | (db & 0xFFL) << DB_SHIFT | zeros + 1 << ZEROS_SHIFT;
    }

    /** Returns whether a key belongs to the sample of one key in {@code 2^shift}. */
    static boolean isSampled(long id, int shift) {
        return (id >>> ZEROS_SHIFT & 31) > shift;
    }

    static boolean isIn(long id, int db) {
        return (id >>> DB_SHIFT & 0xFF) == (db & 0xFF);
    }

    /** Returns a hash whose upper bits select the same row as the id, and whose lower bits are random too. */
    static long hash(long id) {
        return id >>> MIXED_SHIFT << MIXED_SHIFT | id >>> 64 - MIXED_SHIFT;
    }

    int size() {
        return size;
    }

    int rows() {
        return rows;
    }

    long memoryBytes() {
        return (long) Long.BYTES * cells.length;
    }

    /** Returns the row at which the search for an id begins. */
    int home(long id) {
        return (int) ((id >>> 36) * rows >>> 28);
    }

    int next(int row) {
        return row + 1 == rows ? 0 : row + 1;
    }

    /** Returns a row's id, or 0 if it is empty. */
    long idAt(int row) {
        return cells[row * width] & ~STATE_MASK;
    }

    int state(int row) {
        return (int) (cells[row * width] & STATE_MASK);
    }

    void state(int row, int to) {
        cells[row * width] = idAt(row) | to;
    }

    long get(int row, int column) {
        return cells[row * width + 1 + column];
    }

    void set(int row, int column, long to) {
        cells[row * width + 1 + column] = to;
    }

    /** Returns an id's row, or {@link #NONE}. Rows are valid until the next addition or removal. */
    int find(long id) {
        int row = place(id);
        return idAt(row) == 0 ? NONE : row;
    }

    private int place(long id) {
        int row = home(id);
        while (idAt(row) != 0 && idAt(row) != id) {
            row = next(row);
        }
        return row;
    }

    /** Adds an id that the table lacks, and returns its row. The caller sets all columns. */
    int add(long id) {
        if (4 * size >= 3 * rows) {
            resize(rows + rows / 2);
        }
        int row = place(id);
        cells[row * width] = id;
        size++;
        return row;
    }

    /** Empties a row. A later row may move into it. */
    void remove(int row) {
        int hole = row;
        for (int at = next(row); idAt(at) != 0; at = next(at)) {
            if (distance(home(idAt(at)), at) >= distance(hole, at)) {
                System.arraycopy(cells, at * width, cells, hole * width, width);
                hole = at;
            }
        }
        cells[hole * width] = 0;
        size--;
    }

    private int distance(int from, int to) {
        return to >= from ? to - from : to - from + rows;
    }

    /** Gives memory back if less than a third of the rows are used. */
    void trim() {
        if (rows > ROWS_MIN && 3 * size < rows) {
            resize(Math.max(ROWS_MIN, 2 * size));
        }
    }

    private void resize(int newRows) {
        long[] old = cells;
        cells = new long[newRows * width];
        rows = newRows;
        for (int at = 0; at < old.length; at += width) {
            if (old[at] != 0) {
                System.arraycopy(old, at, cells, place(old[at] & ~STATE_MASK) * width, width);
            }
        }
    }
}
