package dev.torc.values;

import dev.torc.memory.Memory;
import java.util.Arrays;

/**
 * Fills an empty {@link Collection} with entries from elsewhere, like {@link Collection#addEntry}.
 *
 * <p>Most such collections are small and come in their own order. So this class appends to the packed bytes, and
 * searches only if it may have seen a name. After the first entry that belongs elsewhere or makes a tree necessary, the
 * collection's own methods do the rest.
 */
public final class CollectionBuilder {
    private static final int SEEN_BITS = 4096;

    private final Collection collection;
    private final Space space;

    /** One bit for each hash of a name that was appended. Names may share a bit. */
    private final long[] seen = new long[SEEN_BITS / Long.SIZE];

    private Kind kind = Kind.SET;
    private boolean isAppending;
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
        isAppending = true;
        count = 0;
        greatestInteger = Long.MIN_VALUE;
        longest = 0;
        hasText = false;
        Arrays.fill(seen, 0);
    }

    /** Adds an entry. Returns false if the collection has its name already. */
    public boolean add(long name, int length, double score, long value, int valueLength) {
        if (isAppending && append(name, length, score, value, kind.hasValue ? valueLength : 0)) {
            return true;
        }
        return end().addEntry(name, length, score, value, valueLength);
    }

    /** Returns the collection with all entries so far. */
    public Collection end() {
        if (isAppending && count > 0) {
            CollectionHead.write(space.base(), count, false, kind.form);
            collection.open(kind, null);
        }
        isAppending = false;
        return collection;
    }

    /** Returns whether Redis would no longer use its compact encoding. Call this after {@link #end}. */
    public boolean exceeds(EncodingLimits limits) {
        return collection.exceeds(limits) || limits.areExceeded(collection, longest, hasText, 0);
    }

    private boolean append(long name, int length, double score, long value, int valueLength) {
        int code = kind.keepsNumbers() ? Strings.codeOf(name, length) : length;
        int offset = Math.max(space.length(), CollectionHead.PACKED);
        long end = offset + kind.form.sizeFor(code, valueLength);
        if (!collection.sizes.fitsPacked(kind, count + 1, end) || !belongsLast(name, length, score)) {
            return false;
        }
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
        longest = Math.max(longest, Math.max(length, valueLength));
        return true;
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
        hasText = true;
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
