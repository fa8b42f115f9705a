package dev.torc.values;

import dev.torc.memory.Memory;
import java.nio.IntBuffer;

/**
 * The tree of entries of a large collection. Lists are ordered by position, sorted sets by score and name, streams by
 * name, and sets and hashes by the hash of the name. Hashes whose fields may expire are ordered by time. Behind these
 * fields come those that never expire, ordered by hash, so that a hash without times is quickly changed into such a
 * one.
 */
final class EntryTree extends Tree {
    private final NameTree names;
    private Kind kind = Kind.SET;
    private EntryForm form = kind.form;
    private int seed;

    /** The key of the sought entry. In a set or hash it is the hash of its name. */
    private long soughtKey;

    private double soughtScore;
    private long soughtName;
    private int soughtLength;
    private int soughtIndex;
    private int soughtOffset;

    /** @param names the sorted set's tree of names, which must know in which leaf each member lies */
    EntryTree(NameTree names, Sizes sizes) {
        super(sizes);
        this.names = names;
    }

    /** Sets the kind of collection. Must be called before {@link #open} and {@link #create}. */
    void kind(Kind of, int hashSeed) {
        kind = of;
        form = of.form;
        seed = hashSeed;
        isHashed(!of.isOrdered);
        tableBytes = of.isOrdered ? 0 : LeafBuckets.BYTES;
    }

    @Override
    int size(long entry) {
        return form.size(entry);
    }

    long hash(long name, int code) {
        return hash(name, code, seed);
    }

    static long hash(long name, int code, int seed) {
        return Bytes.hash(name, Strings.length(code), seed) & 0xFFFFFFFFL;
    }

    int seed() {
        return seed;
    }

    long nameHash(long entry) {
        return hash(form.name(entry), form.nameCode(entry));
    }

    /** Maps a score to a key with the same order. 0 and -0 have the same key. */
    static long key(double score) {
        long bits = Double.doubleToRawLongBits(score + 0.0);
        return bits >= 0 ? bits : bits ^ Long.MAX_VALUE;
    }

    /** Maps a name's first eight bytes to a key with the same order. */
    private static long key(long name, int length) {
        int bytes = Math.min(length, Long.BYTES);
        return Bytes.bigEndian(name, bytes) << Byte.SIZE * (Long.BYTES - bytes) ^ Long.MIN_VALUE;
    }

    /** Maps the time and the name of a hash's field to a key with the order of fields. */
    private long key(double expireAtMs, long name, int length) {
        return expireAtMs == Kind.NEVER ? keyOfNever(hash(name, length)) : key(expireAtMs);
    }

    /** Returns the key of a field that never expires. */
    static long keyOfNever(long hash) {
        return key(Kind.NEVER) + hash;
    }

    @Override
    long key(long entry) {
        return switch (kind) {
            case LIST -> 0;
            case SORTED_SET -> key(form.score(entry));
            case EXPIRING_HASH -> key(form.score(entry), form.name(entry), form.nameCode(entry));
            case STREAM -> key(form.name(entry), form.nameCode(entry));
            case SET, HASH -> nameHash(entry);
        };
    }

    /** Finds the leaf where an entry of a set or hash is or belongs. */
    void seekName(long name, int code) {
        soughtKey = hash(name, code);
        seekHash(soughtKey);
    }

    /** Returns the entry of a set or hash with this name, or 0. Its leaf becomes the current one. */
    long findName(long name, int code) {
        seekName(name, code);
        long node = node();
        long table = node + Nodes.HEADER;
        long from = start(node) + LeafBuckets.start(table, soughtKey);
        long to = start(node) + LeafBuckets.end(table, length(node), soughtKey);
        return BlockSearch.find(form, from, to, name, code);
    }

    /** Makes room for the entry of a set or hash whose name was sought last. Returns the address of the room. */
    long insertName(long size) {
        long node = node();
        return splice(LeafBuckets.end(node + Nodes.HEADER, length(node), soughtKey), 0, size, 1);
    }

    /** Adds a leaf with a copy of entries of a set or hash, in their order. Their hashes exceed all in the tree. */
    void appendUnordered(long entries, int bytes, int count, long leastHash) {
        long at = append(bytes, count, leastHash);
        LeafBuckets.clear(at - LeafBuckets.BYTES);
        Memory.copy(entries, at, bytes);
    }

    /** {@inheritDoc} In a set or hash, the bytes must be those of the entry whose name was sought last. */
    @Override
    long splice(int offset, int removed, long inserted, int more) {
        long at = super.splice(offset, removed, inserted, more);
        if (tableBytes > 0 && inserted != removed) {
            long node = node();
            int length = length(node);
            LeafBuckets.resize(node + Nodes.HEADER, soughtKey, (int) (length - inserted + removed), length);
        }
        return at;
    }

    /** Finds the leaf where an entry of a sorted set or stream is or belongs. */
    void seekLeaf(double score, long name, int length) {
        soughtScore = score;
        soughtName = name;
        soughtLength = length;
        soughtKey = switch (kind) {
            case STREAM -> key(name, length);
            case EXPIRING_HASH -> key(score, name, length);
            default -> key(score);
        };
        seekSought(soughtKey);
    }

    /** Finds the leaf and the place in it where an entry of a sorted set or stream is or belongs. */
    void seek(double score, long name, int length) {
        seekLeaf(score, name, length);
        long start = start();
        int entries = count();
        long at = kind == Kind.STREAM ? skipRows(start, entries) : skipScores(start, entries, score, false);
        int index = soughtIndex;
        while (index < entries && compareToSought(at) < 0) {
            at += form.size(at);
            index++;
        }
        soughtIndex = index;
        soughtOffset = (int) (at - start);
    }

    /** Returns how many entries have a score below {@code score}, or equal to it if {@code inclusive}. */
    int countBelow(double score, boolean inclusive) {
        seekKey(key(score), inclusive);
        skipScores(start(), count(), score, inclusive);
        return first() + soughtIndex;
    }

    /** Returns the address behind a leaf's entries with lower scores, and leaves their number in soughtIndex. */
    private long skipScores(long start, int entries, double score, boolean inclusive) {
        double most = inclusive ? score : Math.nextDown(score);
        boolean hasValue = form.hasValue();
        boolean skipsNone = !inclusive && score == Double.NEGATIVE_INFINITY;
        long at = start;
        int index = 0;
        while (index < entries && !skipsNone && Double.longBitsToDouble(Memory.getLong(at)) <= most) {
            at = Strings.end(at + Long.BYTES);
            at = hasValue ? Strings.end(at) : at;
            index++;
        }
        soughtIndex = index;
        return at;
    }

    /**
     * Like {@link #skipScores}, for the rows of a stream that have a lower key than the sought one. It steps by the
     * lengths that it expects, like {@link BlockSearch}.
     */
    private long skipRows(long start, int entries) {
        long at = start;
        int index = 0;
        int nameLength = -1;
        int keyBytes = 0;
        int valueLength = 0;
        for (; index < entries; index++) {
            int first = Memory.getUnsignedByte(at);
            if (first != nameLength) {
                if (first == 0 || !Strings.isLength(first)) {
                    break;
                }
                nameLength = first;
                keyBytes = Math.min(first, Long.BYTES);
            }
            // The word ends with the key's bytes. It may begin before the first entry, in the node's header.
            long word = Long.reverseBytes(Memory.peekLong(at + 1 + keyBytes - Long.BYTES));
            if ((word << Byte.SIZE * (Long.BYTES - keyBytes) ^ Long.MIN_VALUE) >= soughtKey) {
                break;
            }
            at += 1 + nameLength;
            first = Memory.getUnsignedByte(at);
            if (first == valueLength) {
                at += 1 + valueLength;
            } else {
                valueLength = Strings.isLength(first) ? first : 0;
                at = Strings.end(at);
            }
        }
        soughtIndex = index;
        return at;
    }

    private int compareToSought(long entry) {
        if (kind == Kind.EXPIRING_HASH) {
            long key = key(entry);
            if (key != soughtKey) {
                return key < soughtKey ? -1 : 1;
            }
        }
        return form.compare(entry, soughtScore, soughtName, soughtLength);
    }

    /** Returns the index in the leaf at which the sought entry is or belongs. */
    int indexOfSought() {
        return soughtIndex;
    }

    /** Returns the offset in bytes, in the leaf, at which the sought entry is or belongs. */
    int offsetOfSought() {
        return soughtOffset;
    }

    /** Returns the address of the sought entry, or 0 if it does not exist. */
    long findSought() {
        long at = start() + soughtOffset;
        return soughtIndex < count() && compareToSought(at) == 0 ? at : 0;
    }

    /** Returns the offset in bytes of the entry at an index of the leaf. The number of entries gives the end. */
    int offsetOf(int index) {
        return offsetOf(index, 0, 0);
    }

    /** Like {@link #offsetOf(int)}, but walks from an earlier entry whose index and offset are known. */
    int offsetOf(int index, int knownIndex, int knownOffset) {
        long node = node();
        if (index == Nodes.entries(node)) {
            return length(node);
        }
        long at = start(node) + knownOffset;
        for (int i = knownIndex; i < index; i++) {
            at += form.size(at);
        }
        return (int) (at - start(node));
    }

    /** Removes the names of some members from the tree of names, before the members leave the leaf. */
    void forgetNames(int offset, int count) {
        long entry = start() + offset;
        names.own(this, entry, count);
        for (int i = 0; i < count; i++) {
            names.remove(nameHash(entry), leaf());
            entry += size(entry);
        }
    }

    @Override
    boolean isBehindSought(long entry) {
        return compareToSought(entry) > 0;
    }

    @Override
    void copiedLeaf(int from, int to, IntBuffer leaves) {
        leaves.put(from, to);
    }

    @Override
    void moving(long entry, int count, int from, int to) {
        if (kind.isScored()) {
            names.own(this, entry, count);
            long at = entry;
            for (int i = 0; i < count; i++) {
                names.relabel(nameHash(at), from, to);
                at += size(at);
            }
        }
    }

    /** Returns the entry with this name in a given leaf, or 0. */
    long findInLeaf(int leaf, long name, int code) {
        long node = address(leaf);
        return BlockSearch.find(form, start(node), start(node) + length(node), name, code);
    }

    /**
     * Visits the entries of a leaf whose names have this hash.
     *
     * @param isShared whether there may be more than one
     */
    void visit(int leaf, long hash, boolean isShared, CollectionCursor.Visitor visitor) {
        long node = address(leaf);
        int entries = Nodes.entries(node);
        long at = node + Nodes.HEADER;
        for (int i = 0; i < entries; i++) {
            if (nameHash(at) == hash) {
                visitor.visit(at);
                if (!isShared) {
                    return;
                }
            }
            at += size(at);
        }
    }
}
