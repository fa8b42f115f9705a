package dev.torc.values;

import dev.torc.memory.Memory;
import java.util.Arrays;
import java.util.function.DoubleBinaryOperator;

/**
 * Fills an empty {@link Collection} with entries from elsewhere, like {@link Collection#addEntry}.
 *
 * <p>Most such collections are small and come in their own order. So this class appends to the packed bytes, and
 * searches only if it may have seen a name. After the first entry that belongs elsewhere, the collection's own methods
 * continue. Entries that no longer fit the packed shape are appended unchecked, and {@link TreeLoader} sorts them.
 */
public final class CollectionBuilder {
    private static final int SEEN_BITS = 4096;

    /** Unsorted entries need memory beside the trees, and may be mostly duplicates. Further ones are inserted. */
    private static final int UNSORTED_BYTES_MAX = 16 << 20;

    private enum Stage {
        /** Each entry so far was new, and belonged behind the others. */
        IN_ORDER,
        /** The collection is complete, and its own methods add the next entry. */
        INSERTING,
        /** The entries are too many to stay packed, and are appended as they come. */
        UNSORTED
    }

    private final Collection collection;
    private final Space space;

    /** One bit for each hash of a name that was appended. Names may share a bit. */
    private final long[] seen = new long[SEEN_BITS / Long.SIZE];

    private Kind kind = Kind.SET;
    private Stage stage = Stage.INSERTING;
    private DoubleBinaryOperator merge = TreeLoader.LAST_SCORE;
    private int duplicates;
    private int count;
    private int lastOffset;
    private long greatestInteger;
    private int longest;
    private boolean hasText;

    public CollectionBuilder(Collection collection) {
        this.collection = collection;
        this.space = collection.space();
    }

    /** Starts anew. The collection must be open, and it must have no bytes when the first entry is added. */
    public void begin() {
        kind = collection.kind();
        stage = Stage.IN_ORDER;
        merge = TreeLoader.LAST_SCORE;
        duplicates = 0;
        count = 0;
        greatestInteger = Long.MIN_VALUE;
        longest = 0;
        hasText = false;
        Arrays.fill(seen, 0);
    }

    /** Sets how the earlier and the later score of a repeated member are combined. By default the later one counts. */
    public void mergeScores(DoubleBinaryOperator by) {
        merge = by;
    }

    /** Adds an entry of another collection of the same kind, without a value. */
    public void add(CollectionCursor from, long entry, double score) {
        add(from.name(entry), from.nameLength(entry), score, 0, 0);
    }

    /** Adds an entry, or replaces the one with its name. */
    public void add(long name, int length, double score, long value, int valueLength) {
        int valueBytes = kind.hasValue ? valueLength : 0;
        int code = kind.keepsNumbers() ? Strings.codeOf(name, length) : length;
        long size = kind.form.sizeFor(code, valueBytes);
        longest = Math.max(longest, Math.max(length, valueBytes));
        hasText = hasText || kind.isNamed && (kind != Kind.SET || code >= 0 && !Bytes.isInteger(name, length));
        if (stage != Stage.UNSORTED) {
            chooseStage(name, length, score, size);
        } else if (count == TreeLoader.ENTRIES_MAX || space.length() + size > UNSORTED_BYTES_MAX) {
            end();
        }
        if (stage != Stage.INSERTING) {
            append(name, length, code, score, value, valueBytes);
        } else if (!insert(name, length, score, value, valueLength)) {
            duplicates++;
        }
    }

    private void chooseStage(long name, int length, double score, long size) {
        int entries = stage == Stage.IN_ORDER ? count : collection.count();
        long bytes = Math.max(space.length(), CollectionHead.PACKED) + size;
        boolean fits = collection.sizes.fitsPacked(kind, entries + 1, bytes);
        if (!fits && !collection.isLarge() && TreeLoader.canLoad(kind) && bytes <= UNSORTED_BYTES_MAX) {
            if (stage == Stage.INSERTING && collection.form.hasShortScore()) {
                collection.widenScores();
            }
            count = entries;
            stage = Stage.UNSORTED;
        } else if (stage == Stage.IN_ORDER && !(fits && belongsLast(name, length, score))) {
            end();
        }
    }

    private boolean insert(long name, int length, double score, long value, int valueLength) {
        if (kind != Kind.SORTED_SET) {
            return collection.addEntry(name, length, score, value, valueLength);
        }
        long found = collection.find(name, length);
        double merged = found == 0 ? score : merge.applyAsDouble(collection.score(found), score);
        return collection.putFound(found, name, length, merged);
    }

    /** Returns the collection with all entries so far. More may be added. */
    public Collection end() {
        if (stage != Stage.INSERTING && count > 0) {
            CollectionHead.write(space.base(), count, false, kind.form);
            collection.open(kind, null);
        }
        if (stage == Stage.UNSORTED) {
            collection.enlargeUnsorted(merge);
            duplicates += count - collection.count();
        }
        stage = Stage.INSERTING;
        return collection;
    }

    /** Returns how many entries have repeated a name. Call this after {@link #end}. */
    public int duplicates() {
        return duplicates;
    }

    /** Returns whether Redis would no longer use its compact encoding. Call this after {@link #end}. */
    public boolean exceeds(EncodingLimits limits) {
        return collection.exceeds(limits) || limits.areExceeded(collection, longest, hasText, 0);
    }

    private void append(long name, int length, int code, double score, long value, int valueLength) {
        int offset = Math.max(space.length(), CollectionHead.PACKED);
        long end = offset + kind.form.sizeFor(code, valueLength);
        if (code < 0) {
            space.resize(offset + 1L + Long.BYTES); // a number is written as a whole word
            Memory.putLong(Strings.put(space.base() + offset, code), Bytes.integer(name, length));
            space.resize(end);
        } else {
            space.resize(end);
            kind.form.write(space.base() + offset, score, name, code, value, valueLength);
        }
        lastOffset = offset;
        count++;
    }

    /** Returns whether an entry is new, and its place is behind all others. */
    private boolean belongsLast(long name, int length, double score) {
        if (!kind.isNamed) {
            return true;
        }
        if (kind == Kind.SET && Bytes.isInteger(name, length)) {
            long before = greatestInteger;
            greatestInteger = Bytes.integer(name, length);
            return greatestInteger > before;
        }
        boolean isInOrder =
                !kind.isOrdered || count == 0 || kind.form.compare(space.base() + lastOffset, score, name, length) < 0;
        return isInOrder && isNew(name, length);
    }

    private boolean isNew(long name, int length) {
        int bit = Bytes.hash(name, length, 0) & SEEN_BITS - 1;
        long word = seen[bit / Long.SIZE];
        seen[bit / Long.SIZE] = word | 1L << bit;
        long first = space.base() + CollectionHead.PACKED;
        return (word & 1L << bit) == 0
                || BlockSearch.find(kind.form, first, space.base() + space.length(), name, length) == 0;
    }
}
