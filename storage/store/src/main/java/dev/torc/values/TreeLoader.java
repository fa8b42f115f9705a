package dev.torc.values;

import dev.torc.memory.Memory;
import java.util.Arrays;
import java.util.function.DoubleBinaryOperator;

/**
 * Bulk-loads the empty trees of a list, set, hash or sorted set from adjacent entries. It sorts the entries and writes
 * each leaf once, which is several times faster than inserting them. Of entries with the same name, the last one stays.
 */
final class TreeLoader {
    /** Bounds the temporary memory, which is {@link #BYTES_PER_ENTRY} for each entry. */
    static final int ENTRIES_MAX = 1 << 20;

    /** The default for a member that comes twice: the later score replaces the earlier one. */
    static final DoubleBinaryOperator LAST_SCORE = (_, later) -> later;

    private static final int BYTES_PER_ENTRY = 2 * Long.BYTES + Integer.BYTES;
    private static final int REPLACED = -1;
    private static final int RADIX = 1 << Byte.SIZE;

    private final Kind kind;
    private final EntryForm form;
    private final EntryTree tree;
    private final NameTree names;
    private final int leafBytes;
    private final long source;

    /** For each entry in the source, its offset or {@link #REPLACED}. A sorted set later keeps its leaf here. */
    private long offsets;

    /** For each entry, the hash of its name in the upper half, and its index in the source in the lower half. */
    private long words;

    private long spare;
    private int count;

    /** @param source the address of the first entry, which has the collection's current form */
    TreeLoader(CollectionCursor of, long source) {
        this.kind = of.kind;
        this.form = of.form;
        this.tree = of.tree;
        this.names = of.names;
        this.leafBytes = of.sizes.leafBytes();
        this.source = source;
    }

    static boolean canLoad(Kind kind) {
        return kind != Kind.STREAM && kind != Kind.EXPIRING_HASH;
    }

    /**
     * Returns the number of distinct entries.
     *
     * @param merge combines the earlier and the later score of a member. The result overwrites the later one in the
     *     source, if they differ
     */
    int load(int entries, DoubleBinaryOperator merge) {
        count = entries;
        if (kind == Kind.LIST || entries == 0) {
            writeList();
            return entries;
        }
        words = tree.nodes.allocateScratch((long) entries * BYTES_PER_ENTRY);
        spare = words + (long) entries * Long.BYTES;
        offsets = spare + (long) entries * Long.BYTES;
        try {
            long entry = source;
            for (int i = 0; i < entries; i++) {
                putInt(offsets, i, (int) (entry - source));
                putWord(words, i, tree.hash(form.name(entry), form.nameCode(entry)) << Integer.SIZE | i);
                entry += form.size(entry);
            }
            sortByHash();
            dropDuplicates(merge);
            if (kind.isScored()) {
                writeByScore(sortByScore(entries));
                writeNames();
            } else {
                writeByHash();
            }
            return count;
        } finally {
            tree.nodes.freeScratch(words);
        }
    }

    // ---- sorting

    /** An LSD radix sort, which is stable. An even number of passes leaves the result in {@link #words}. */
    private void sortByHash() {
        int[] starts = new int[RADIX + 1];
        for (int pass = 0; pass < Integer.BYTES; pass++) {
            long from = pass % 2 == 0 ? words : spare;
            long to = pass % 2 == 0 ? spare : words;
            int shift = Integer.SIZE + pass * Byte.SIZE;
            Arrays.fill(starts, 0);
            for (int i = 0; i < count; i++) {
                starts[((int) (word(from, i) >>> shift) & RADIX - 1) + 1]++;
            }
            for (int digit = 0; digit < RADIX; digit++) {
                starts[digit + 1] += starts[digit];
            }
            for (int i = 0; i < count; i++) {
                long word = word(from, i);
                putWord(to, starts[(int) (word >>> shift) & RADIX - 1]++, word);
            }
        }
    }

    private void dropDuplicates(DoubleBinaryOperator merge) {
        int kept = 0;
        for (int i = 0; i < count; i++) {
            int earlier = kept - 1;
            while (earlier >= 0 && hash(earlier) == hash(i) && !haveSameName(entryOf(earlier), entryOf(i))) {
                earlier--;
            }
            if (earlier < 0 || hash(earlier) != hash(i)) {
                earlier = kept++;
            } else {
                if (kind.isScored()) {
                    mergeScores(entryOf(earlier), entryOf(i), merge);
                }
                putInt(offsets, index(earlier), REPLACED);
            }
            putWord(words, earlier, word(words, i));
        }
        count = kept;
    }

    private boolean haveSameName(long a, long b) {
        int code = form.nameCode(a);
        return code == form.nameCode(b) && Memory.equal(form.name(a), form.name(b), Strings.length(code));
    }

    private void mergeScores(long earlier, long later, DoubleBinaryOperator merge) {
        double merged = merge.applyAsDouble(form.score(earlier), form.score(later));
        if (Double.compare(merged, form.score(later)) != 0) {
            Memory.putLong(later, Double.doubleToRawLongBits(merged));
        }
    }

    /** A bottom-up merge sort. Returns the address of the remaining entries' indexes, in the sorted set's order. */
    private long sortByScore(int entries) {
        long from = spare;
        long to = spare + (long) entries * Integer.BYTES;
        for (int i = 0, n = 0; i < entries; i++) {
            if (getInt(offsets, i) != REPLACED) {
                putInt(from, n++, i);
            }
        }
        for (int width = 1; width < count; width *= 2) {
            for (int start = 0; start < count; start += 2 * width) {
                merge(from, to, start, Math.min(start + width, count), Math.min(start + 2 * width, count));
            }
            long merged = to;
            to = from;
            from = merged;
        }
        return from;
    }

    private void merge(long from, long to, int start, int middle, int end) {
        int left = start;
        int right = middle;
        int next = start;
        if (middle < end && isBefore(getInt(from, middle), getInt(from, middle - 1))) {
            while (left < middle && right < end) {
                boolean takesRight = isBefore(getInt(from, right), getInt(from, left));
                putInt(to, next++, getInt(from, takesRight ? right++ : left++));
            }
        }
        copyInts(from, left, middle, to, next);
        copyInts(from, right, end, to, next + middle - left);
    }

    private boolean isBefore(int index, int otherIndex) {
        long entry = entry(index);
        long other = entry(otherIndex);
        double score = form.score(entry);
        double otherScore = form.score(other);
        return score == otherScore
                ? form.compare(entry, otherScore, form.name(other), form.nameCode(other)) < 0
                : score < otherScore;
    }

    // ---- writing leaves

    private void writeList() {
        long at = source;
        for (int left = count; left > 0; ) {
            int bytes = form.size(at);
            int entries = 1;
            while (entries < left && bytes + form.size(at + bytes) <= leafBytes) {
                bytes += form.size(at + bytes);
                entries++;
            }
            Memory.copy(at, tree.append(bytes, entries, 0), bytes);
            at += bytes;
            left -= entries;
        }
    }

    private void writeByHash() {
        int[] filled = new int[LeafBuckets.BUCKETS];
        for (int first = 0, end = 0; first < count; first = end) {
            int bytes = 0;
            for (; end < count; end++) {
                int size = form.size(entryOf(end));
                if (end > first && LeafBuckets.BYTES + (long) bytes + size > leafBytes && hash(end) != hash(end - 1)) {
                    break;
                }
                bytes += size;
            }
            long table = tree.append(bytes, end - first, hash(first)) - LeafBuckets.BYTES;
            LeafBuckets.clear(table);
            for (int i = first, length = 0; i < end; i++) {
                int size = form.size(entryOf(i));
                LeafBuckets.resize(table, hash(i), length, length + size);
                length += size;
            }
            Arrays.fill(filled, 0);
            for (int i = first; i < end; i++) {
                long entry = entryOf(i);
                LeafBuckets.place(table, bytes, filled, hash(i), entry, form.size(entry));
            }
        }
    }

    private void writeByScore(long order) {
        int widening = kind.scoreBytes - form.scoreBytes();
        for (int first = 0, end = 0; first < count; first = end) {
            int bytes = 0;
            for (; end < count; end++) {
                int size = form.size(entry(getInt(order, end))) + widening;
                if (end > first && (long) bytes + size > leafBytes) {
                    break;
                }
                bytes += size;
            }
            long at = tree.append(bytes, end - first, EntryTree.key(form.score(entry(getInt(order, first)))));
            for (int i = first; i < end; i++) {
                long entry = entry(getInt(order, i));
                int nameBytes = form.size(entry) - form.scoreBytes();
                Memory.putLong(at, Double.doubleToRawLongBits(form.score(entry)));
                Memory.copy(entry + form.scoreBytes(), at + Long.BYTES, nameBytes);
                at += Long.BYTES + nameBytes;
                putInt(offsets, getInt(order, i), tree.leaf());
            }
        }
    }

    private void writeNames() {
        for (int first = 0, end = 0; first < count; first = end) {
            end = Math.min(first + leafBytes / Long.BYTES, count);
            while (end < count && hash(end) == hash(end - 1)) {
                end++;
            }
            long at = names.append((end - first) * Long.BYTES, end - first, hash(first));
            for (int i = first; i < end; i++) {
                putWord(at, i - first, hash(i) << Integer.SIZE | getInt(offsets, index(i)));
            }
        }
    }

    // ---- arrays

    private long hash(int word) {
        return word(words, word) >>> Integer.SIZE;
    }

    private int index(int word) {
        return (int) word(words, word);
    }

    private long entryOf(int word) {
        return entry(index(word));
    }

    private long entry(int index) {
        return source + getInt(offsets, index);
    }

    private static long word(long array, int i) {
        return Memory.peekLong(array + (long) i * Long.BYTES);
    }

    private static void putWord(long array, int i, long word) {
        Memory.putLong(array + (long) i * Long.BYTES, word);
    }

    private static int getInt(long array, int i) {
        return Memory.getInt(array + (long) i * Integer.BYTES);
    }

    private static void putInt(long array, int i, int value) {
        Memory.putInt(array + (long) i * Integer.BYTES, value);
    }

    private static void copyInts(long from, int start, int end, long to, int at) {
        long bytes = (long) (end - start) * Integer.BYTES;
        Memory.copy(from + (long) start * Integer.BYTES, to + (long) at * Integer.BYTES, bytes);
    }
}
