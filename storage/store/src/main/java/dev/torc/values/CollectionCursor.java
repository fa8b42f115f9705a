package dev.torc.values;

import dev.torc.memory.Memory;
import dev.torc.memory.MemoryExhaustedException;
import dev.torc.memory.NativeBuffer;
import java.nio.IntBuffer;
import java.util.Arrays;
import java.util.function.LongSupplier;

/**
 * The part of a {@link Collection} that reads: it walks through entries, and finds them by name, score or position.
 *
 * <p>It remembers the block of entries that was used last, so the next entry of a walk costs one step. After each
 * change, {@link #forgetPositions} must be called.
 */
public abstract class CollectionCursor {
    private static final long HASH_BITS = 0xFFFFFFFFL;

    static final int SCRATCH_BYTES = 128;

    /** DUMP and copies pack a whole stream into one block. A search halves a block that has more rows than this. */
    private static final int WALKED_ROWS_MAX = 256;

    final Space space;
    final Sizes sizes;
    final NameTree names;
    final EntryTree tree;

    /** Secret seed for the hashes of new trees and of packed collections. */
    final int seed;

    Kind kind = Kind.SET;
    EntryForm form = kind.form;
    int count;
    boolean isLarge;

    /** Number of expired fields at the beginning that callers do not see. They expired before {@link #hiddenUpTo}. */
    private int hidden;

    private long hiddenUpTo;

    /** Memory for the binary form of one number and the digits of another, or for a short value. */
    private NativeBuffer scratch = NativeBuffer.EMPTY;

    /** Address of the bytes that {@link #code} has encoded. */
    long coded;

    /** Address of the block of entries that was used last: a whole packed collection, or a leaf. */
    private long block;

    private int blockFirst;
    private int blockCount;
    private int blockLength;

    /**
     * Index in the block of the entry that was used last. Its address is {@link #seenAt}. Going backwards fills
     * {@link #offsets} with the offsets of all entries.
     */
    private int seen;

    private long seenAt;
    private int[] offsets = new int[0];
    private boolean hasOffsets;

    CollectionCursor(Space space, int seed, Sizes sizes) {
        this.seed = seed;
        this.space = space;
        this.sizes = sizes;
        this.names = new NameTree(sizes);
        this.tree = new EntryTree(names, sizes);
    }

    /** Reads the head of the collection that the space contains now. */
    final void openHead(Kind of) {
        kind = of;
        hidden = 0;
        forgetPositions();
        boolean exists = space.length() > 0;
        count = exists ? CollectionHead.count(kind, space.base()) : 0;
        isLarge = exists && CollectionHead.isLarge(space.base());
        boolean isShort = kind == Kind.SORTED_SET && (!exists || ShortScores.areIn(space.base()));
        form = isShort ? ShortScores.FORM : kind.form;
        if (isLarge) {
            long base = space.base();
            tree.kind(kind, Memory.getInt(base + CollectionHead.SEED));
            tree.open(space.nodes(), space.view(), base + CollectionHead.TREE);
            if (kind.isScored()) {
                names.open(space.nodes(), space.view(), base + CollectionHead.NAMES);
            }
        }
    }

    /** Returns the size in bytes of this large collection's head. */
    public final int headLength() {
        return CollectionHead.bytes(kind);
    }

    /**
     * Copies this large collection node by node. On an allocation failure nothing has changed.
     *
     * @param to where the copy's nodes are allocated
     * @param head address for the copy's head, with room for {@link #headLength} bytes
     */
    public final void copy(Nodes to, long head) {
        Memory.copy(space.base(), head, CollectionHead.bytes(kind));
        NameTree nameCopy = new NameTree(sizes);
        EntryTree copy = new EntryTree(nameCopy, sizes);
        // Large trees have too many leaves for a table on the Java heap.
        try (NativeBuffer table =
                NativeBuffer.confined(Integer.BYTES * (space.nodes().last() + 1L))) {
            IntBuffer leaves = table.asByteBuffer().asIntBuffer();
            copy.copy(tree, to, leaves);
            copy.writeHeader(head + CollectionHead.TREE);
            if (kind.isScored()) {
                try {
                    nameCopy.copy(names, to, leaves);
                } catch (MemoryExhaustedException e) {
                    copy.discard();
                    throw e;
                }
                nameCopy.writeHeader(head + CollectionHead.NAMES);
            }
        }
    }

    /** Returns whether the entries lie in a tree's nodes instead of {@link #space}. */
    public final boolean isLarge() {
        return isLarge;
    }

    final void forgetPositions() {
        blockCount = 0;
    }

    public final Kind kind() {
        return kind;
    }

    /** Returns the memory of the collection, which allows copying it as a whole. */
    public final Space space() {
        return space;
    }

    /** Returns the number of entries. */
    public final int count() {
        return count - hidden;
    }

    public final boolean isEmpty() {
        return count == hidden;
    }

    // ---- entries

    public final int nameLength(long entry) {
        int code = form.nameCode(entry);
        return code < 0 ? Strings.write(form.name(entry), code, digits()) : code;
    }

    /** Returns the address of an entry's name. If {@link #isNumber} is true, it is valid only until the next call. */
    public final long name(long entry) {
        int code = form.nameCode(entry);
        if (code < 0) {
            Strings.write(form.name(entry), code, digits());
            return digits();
        }
        return form.name(entry);
    }

    /**
     * Returns whether the entry's name is stored as a number. {@link #name} then writes its digits to scratch memory.
     */
    public final boolean isNumber(long entry) {
        return form.nameCode(entry) < 0;
    }

    final long scratch() {
        if (scratch.size() == 0) {
            scratch = NativeBuffer.automatic(SCRATCH_BYTES);
        }
        return scratch.address();
    }

    private long digits() {
        return scratch() + Long.BYTES;
    }

    /** Returns the {@link Strings} code of a string, and makes {@link #coded} the address of its encoded bytes. */
    final int code(long text, int length) {
        if (!kind.keepsNumbers() || !Strings.isNumber(text, length)) {
            coded = text;
            return length;
        }
        long number = Bytes.integer(text, length);
        coded = scratch();
        Memory.putLong(coded, number);
        return Strings.codeOf(number);
    }

    public final double score(long entry) {
        return form.score(entry);
    }

    public final int valueLength(long entry) {
        return form.valueLength(entry);
    }

    public final long value(long entry) {
        return form.value(entry);
    }

    public final byte[] nameToArray(long entry) {
        return Memory.toArray(name(entry), nameLength(entry));
    }

    public final byte[] valueToArray(long entry) {
        return Memory.toArray(value(entry), valueLength(entry));
    }

    // ---- walking

    /**
     * Returns the first position from {@code from} on, or -1 if there is none. Entries have the positions 0 to
     * {@link #count} - 1. In sets and hashes the positions have no meaning.
     */
    public final int next(int from) {
        return from < count() ? from : -1;
    }

    /** Returns the entry at a position. */
    public final long entry(int position) {
        int i = position + hidden - blockFirst;
        if (i < 0 || i >= blockCount) {
            openBlock(position + hidden);
            i = position + hidden - blockFirst;
        }
        if (hasOffsets) {
            return block + offsets[i];
        }
        if (i < seen) {
            noteOffsets();
            return block + offsets[i];
        }
        while (seen < i) {
            seenAt += form.size(seenAt);
            seen++;
        }
        return seenAt;
    }

    /** Returns an entry's offset in its block if that is known without a walk, or else -1. */
    final int knownOffset(int position) {
        int i = position - blockFirst;
        if (i < 0 || i >= blockCount) {
            return -1;
        }
        return hasOffsets ? offsets[i] : i == seen ? (int) (seenAt - block) : -1;
    }

    private void openBlock(int position) {
        if (isLarge) {
            blockFirst = tree.seekPosition(position, count);
            block = tree.start();
            blockCount = tree.count();
            blockLength = tree.length();
        } else {
            blockFirst = 0;
            block = space.base() + CollectionHead.PACKED;
            blockCount = count;
            blockLength = space.length() - CollectionHead.PACKED;
        }
        seen = 0;
        seenAt = block;
        hasOffsets = false;
    }

    /**
     * Returns the position of the first entry in the current block: the one that contains the last {@link #entry}.
     * Reading block by block is fastest.
     */
    public final int blockFirst() {
        return blockFirst;
    }

    /** Returns the number of entries in the current block. */
    public final int blockCount() {
        return blockCount;
    }

    /** Returns the size in bytes of the entries in the current block. */
    public final int blockLength() {
        return blockLength;
    }

    private void noteOffsets() {
        if (offsets.length < blockCount) {
            offsets = new int[blockCount + blockCount / 2];
        }
        long at = block;
        for (int i = 0; i < blockCount; i++) {
            offsets[i] = (int) (at - block);
            at += form.size(at);
        }
        hasOffsets = true;
    }

    /** Returns a random position, all equally likely. The collection must not be empty. */
    public final int randomPosition(LongSupplier chance) {
        return (int) Long.remainderUnsigned(chance.getAsLong(), count());
    }

    /** Returns a random entry, all equally likely. The collection must not be empty. */
    public final long random(LongSupplier chance) {
        return entry(randomPosition(chance));
    }

    /** Receives the addresses of entries. */
    @FunctionalInterface
    public interface Visitor {
        void visit(long entry);
    }

    /**
     * Returns a fingerprint of the order in which {@link #scan} visits entries. The order depends on a seed, so another
     * process's copy of this collection may have another one.
     */
    public final int scanOrder() {
        return Bytes.hash(0, 0, isLarge ? tree.seed() : seed);
    }

    /**
     * Returns the cursor for the next step after {@link #scan}, or 0 if the scan is complete. Cursors are hashes of
     * names, and are valid while {@link #scanOrder} stays the same.
     *
     * @param cursor cursor of the step; 0 for the first one
     * @param wanted number of entries in a step; names with equal hashes stay in one step
     */
    public final long cursorAfter(long cursor, long wanted) {
        if (wanted >= count) {
            return 0;
        }
        long from = cursor & HASH_BITS;
        int left = (int) wanted;
        if (isLarge) {
            byHash().seekKey(from, true);
        }
        long[] hashes = hashesFrom(from);
        if (left >= hashes.length) {
            left -= hashes.length;
            while (true) {
                if (!isLarge || !byHash().nextLeaf()) {
                    return 0;
                }
                if (left < byHash().count()) {
                    break;
                }
                left -= byHash().count();
            }
            hashes = hashesFrom(from);
        }
        Arrays.sort(hashes);
        return Math.max(hashes[left], from + 1) & HASH_BITS;
    }

    /** Returns the hashes in the current leaf, or in a packed collection, that are not below {@code from}. */
    private long[] hashesFrom(long from) {
        long[] hashes = new long[isLarge ? byHash().count() : count];
        int found = 0;
        long at = isLarge ? byHash().start() : space.base() + CollectionHead.PACKED;
        for (int i = 0; i < hashes.length; i++) {
            hashes[found] = isLarge ? byHash().key(at) : packedHash(at);
            found += hashes[found] >= from ? 1 : 0;
            at += isLarge ? byHash().size(at) : form.size(at);
        }
        return Arrays.copyOf(hashes, found);
    }

    private long packedHash(long entry) {
        return EntryTree.hash(form.name(entry), form.nameCode(entry), seed);
    }

    /** Returns the tree that is ordered by hash. */
    private Tree byHash() {
        return kind.isScored() ? names : tree;
    }

    /**
     * Visits the next entries of a scan. The collection may change between two steps. A whole scan visits each entry
     * that exists from its beginning to its end.
     *
     * @param next the result of {@link #cursorAfter}
     */
    public final void scan(long cursor, long next, Visitor to) {
        long from = cursor & HASH_BITS;
        long last = next - 1 & HASH_BITS;
        if (isLarge) {
            scanTree(from, last, entry -> {
                if (hidden == 0 || !isHidden(entry)) {
                    to.visit(entry);
                }
            });
            return;
        }
        for (int i = 0; i < count(); i++) {
            long hash = packedHash(entry(i));
            if (hash >= from && hash <= last) {
                to.visit(entry(i));
            }
        }
    }

    private void scanTree(long from, long last, Visitor to) {
        Tree of = byHash();
        of.seekKey(from, true);
        do {
            int entries = of.count();
            long at = of.start();
            for (int i = 0; i < entries; i++, at += of.size(at)) {
                long hash = of.key(at);
                if (hash < from || hash > last) {
                    continue;
                }
                if (of == names) {
                    boolean isShared = i > 0 && names.key(at - Long.BYTES) == hash
                            || i + 1 < entries && names.key(at + Long.BYTES) == hash;
                    tree.visit(NameTree.leaf(at), hash, isShared, to);
                } else {
                    to.visit(at);
                }
            }
        } while (of.nextLeaf() && of.leafKey() <= last);
    }

    /** Returns whether all names are integers. */
    public final boolean hasOnlyIntegers() {
        for (int i = 0; i < count(); i++) {
            long entry = entry(i);
            if (!Bytes.isInteger(name(entry), nameLength(entry))) {
                return false;
            }
        }
        return true;
    }

    // ---- by name

    /** Returns the entry with this name, or 0. */
    public final long find(long name, int length) {
        long entry = findCoded(code(name, length));
        return hidden > 0 && entry != 0 && isHidden(entry) ? 0 : entry;
    }

    private boolean isHidden(long entry) {
        return score(entry) < hiddenUpTo;
    }

    /** Returns the entry with the name that {@link #code} has encoded, or 0. */
    final long findCoded(int code) {
        long name = coded;
        if (!isLarge && kind == Kind.STREAM) {
            int rank = rankInPackedStream(name, code);
            return rank < count && form.compare(entry(rank), 0, name, code) == 0 ? entry(rank) : 0;
        }
        if (!isLarge) {
            return BlockSearch.find(
                    form, space.base() + CollectionHead.PACKED, space.base() + space.length(), name, code);
        }
        if (kind == Kind.STREAM) {
            tree.seek(0, name, code);
            return tree.findSought();
        }
        if (!kind.isScored()) {
            return tree.findName(name, code);
        }
        for (long word = names.find(tree.hash(name, code)); word != 0; word = names.next(word)) {
            long entry = tree.findInLeaf(NameTree.leaf(word), name, code);
            if (entry != 0) {
                return entry;
            }
        }
        return 0;
    }

    public final boolean contains(long name, int length) {
        return find(name, length) != 0;
    }

    // ---- expired fields of hashes

    /** Returns the number of expired fields. They come before all others. */
    public final int countExpired(long nowMs) {
        return kind == Kind.EXPIRING_HASH && count > 0 && score(entry(0)) < nowMs ? countBelow(nowMs, false) : 0;
    }

    /** Hides expired fields until the collection is opened again. Serves callers that may not remove them. */
    public final void hideExpired(long nowMs) {
        hidden = countExpired(nowMs);
        hiddenUpTo = nowMs;
        forgetPositions();
    }

    /** Returns whether expired fields are hidden. The collection's bytes then hold more than callers see. */
    public final boolean isHiding() {
        return hidden > 0;
    }

    // ---- by position

    /**
     * Returns how many entries of a sorted set come before this score and name. For streams the score has no effect.
     */
    public final int rank(double score, long name, int length) {
        if (isLarge) {
            tree.seek(score, name, length);
            return tree.first() + tree.indexOfSought();
        }
        if (kind == Kind.STREAM) {
            return rankInPackedStream(name, length);
        }
        int rank = 0;
        while (rank < count && form.compare(entry(rank), score, name, length) < 0) {
            rank++;
        }
        return rank;
    }

    /** A command searches a stream's rows many times, mostly in ascending order, so a walk resumes where it can. */
    private int rankInPackedStream(long name, int length) {
        if (count == 0) {
            return 0;
        }
        if (blockCount == 0 || block != space.base() + CollectionHead.PACKED) { // Space.own may have moved it
            openBlock(0);
        }
        if (count > WALKED_ROWS_MAX && !hasOffsets) {
            noteOffsets();
        }
        if (hasOffsets) {
            return rankByOffsets(name, length);
        }
        if (!isRowBefore(seenAt, name, length)) {
            if (seen > 0 && form.compare(seenAt, 0, name, length) == 0) {
                return seen;
            }
            seen = 0;
            seenAt = block;
            if (!isRowBefore(block, name, length)) {
                return 0;
            }
        }
        int index = seen;
        long at = seenAt;
        for (long next = at + form.size(at);
                index + 1 < count && isRowBefore(next, name, length);
                next += form.size(next)) {
            at = next;
            index++;
        }
        seen = index;
        seenAt = at;
        return index + 1;
    }

    private int rankByOffsets(long name, int length) {
        int low = 0;
        int high = count;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (isRowBefore(block + offsets[middle], name, length)) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** The first byte of a row's name is its kind, which decides most comparisons. */
    private boolean isRowBefore(long row, long name, int length) {
        int ownLength = Memory.getUnsignedByte(row);
        if (ownLength > 0 && length > 0 && Strings.isLength(ownLength)) {
            int order = Memory.getUnsignedByte(row + 1) - Memory.getUnsignedByte(name);
            if (order != 0) {
                return order < 0;
            }
        }
        return form.compare(row, 0, name, length) < 0;
    }

    /**
     * Returns how many entries of a sorted set have a score below {@code score}, or equal to it if {@code inclusive}.
     */
    public final int countBelow(double score, boolean inclusive) {
        if (isLarge) {
            return tree.countBelow(score, inclusive);
        }
        int below = 0;
        while (below < count) {
            double own = score(entry(below));
            if (own > score || own == score && !inclusive) {
                break;
            }
            below++;
        }
        return below;
    }

    /** Returns the position of an entry that was found in a sorted set. */
    public final int position(long entry) {
        return rank(score(entry), name(entry), nameLength(entry));
    }

    // ---- as a whole

    /**
     * Returns the size in bytes that the collection has or would have when packed. It may exceed the limit for packed
     * collections.
     */
    public final long packedLength() {
        return isLarge ? packedLength(tree.entryBytes()) : space.length();
    }

    /** Returns the size in bytes of a packed collection whose entries take {@code entryBytes}. */
    public final long packedLength(long entryBytes) {
        return CollectionHead.PACKED + entryBytes;
    }

    /**
     * Writes the entries from {@code from} to before {@code to} as a packed collection. They must fill whole blocks.
     * {@link #packedLength} tells the size.
     */
    public final void copyPacked(int from, int to, long address) {
        CollectionHead.write(address, to - from, false, form);
        long at = address + CollectionHead.PACKED;
        for (int i = from; i < to; i = blockFirst + blockCount) {
            entry(i);
            Memory.copy(block, at, blockLength);
            at += blockLength;
        }
    }

    /** Returns whether another collection has the same blocks of entries, as an unchanged {@link #copy} does. */
    public final boolean hasSameBlocks(CollectionCursor other) {
        if (kind != other.kind || !form.equals(other.form) || count != other.count) {
            return false;
        }
        for (int i = 0; i < count; i += blockCount) {
            openBlock(i);
            other.openBlock(i);
            if (blockLength != other.blockLength || !Memory.equal(block, other.block, blockLength)) {
                return false;
            }
        }
        return true;
    }

    /** Walks through the whole collection. Throws AssertionError at the first broken invariant. */
    public final void check() {
        int found = 0;
        long bytes = 0;
        long previous = 0;
        for (int i = next(0); i >= 0; i = next(i + 1)) {
            long entry = entry(i);
            if (kind.isNamed && find(name(entry), nameLength(entry)) != entry) {
                throw new AssertionError("entry " + i + " is not found by its name");
            }
            double score = kind.scoreBytes > 0 ? score(entry) : 0;
            if (kind.isSorted()
                    && previous != 0
                    && form.compare(previous, score, name(entry), nameLength(entry)) >= 0) {
                throw new AssertionError("entry " + i + " is out of order");
            }
            previous = entry;
            bytes += form.size(entry);
            found++;
        }
        if (found != count || bytes != Math.max(0, packedLength() - CollectionHead.PACKED)) {
            throw new AssertionError(found + " entries of " + bytes + " bytes (expected: " + count + " of "
                    + (packedLength() - CollectionHead.PACKED) + ")");
        }
        if (isLarge) {
            tree.check(count);
            if (kind.isScored()) {
                names.check(count);
            }
        }
    }
}
