package dev.torc.values;

import dev.torc.memory.Memory;
import java.util.Arrays;

/**
 * Copies the fields of a large hash into the empty trees of one whose fields may expire. Both are ordered by hash, so
 * whole leaves are written one after the other.
 */
final class FieldsCopy {
    private static final EntryForm FROM = Kind.HASH.form;
    private static final Kind TO = Kind.EXPIRING_HASH;

    private final EntryTree source;
    private final EntryTree tree;
    private final NameTree names;
    private final int leafBytes;

    /** The fields of the source's current leaf in the order of their hashes, by their addresses. */
    private long[] sorted = new long[64];

    private long[] hashes = new long[64];

    /** Fields of the next leaf, and their hashes. */
    private long[] fields = new long[64];

    private long[] fieldHashes = new long[64];
    private int count;
    private int bytes;

    /** Words of the next leaf of names. */
    private long[] words = new long[128];

    private int wordCount;

    FieldsCopy(EntryTree source, EntryTree tree, NameTree names, int leafBytes) {
        this.source = source;
        this.tree = tree;
        this.names = names;
        this.leafBytes = leafBytes;
    }

    void run() {
        source.seekKey(0, true);
        do {
            int read = sortLeaf();
            for (int i = 0; i < read; i++) {
                add(sorted[i], hashes[i]);
            }
        } while (source.nextLeaf());
        writeFields();
        writeNames();
    }

    /** Returns the number of fields in the source's current leaf. */
    private int sortLeaf() {
        int read = source.count();
        if (read > sorted.length) {
            sorted = new long[2 * read];
            hashes = new long[2 * read];
        }
        long at = source.start();
        for (int n = 0; n < read; n++) {
            long hash = source.nameHash(at);
            int i = n;
            while (i > 0 && (hashes[i - 1] > hash || hashes[i - 1] == hash && isBehind(sorted[i - 1], at))) {
                hashes[i] = hashes[i - 1];
                sorted[i] = sorted[i - 1];
                i--;
            }
            hashes[i] = hash;
            sorted[i] = at;
            at += FROM.size(at);
        }
        return read;
    }

    private static boolean isBehind(long field, long other) {
        return FROM.compare(field, 0, FROM.name(other), FROM.nameCode(other)) > 0;
    }

    private static int size(long field) {
        return FROM.size(field) + TO.scoreBytes;
    }

    private void add(long field, long hash) {
        int size = size(field);
        if (count > 0 && bytes + size > leafBytes) {
            writeFields();
        }
        if (count == fields.length) {
            fields = Arrays.copyOf(fields, 2 * count);
            fieldHashes = Arrays.copyOf(fieldHashes, 2 * count);
        }
        fieldHashes[count] = hash;
        fields[count++] = field;
        bytes += size;
    }

    private void writeFields() {
        long at = tree.append(bytes, count, EntryTree.keyOfNever(fieldHashes[0]));
        for (int i = 0; i < count; i++) {
            long field = fields[i];
            int size = size(field);
            Memory.putLong(at, Double.doubleToRawLongBits(Kind.NEVER));
            Memory.copy(field, at + TO.scoreBytes, size - TO.scoreBytes);
            at += size;
            addName(fieldHashes[i], tree.leaf());
        }
        count = 0;
        bytes = 0;
    }

    private void addName(long hash, int leaf) {
        boolean isFull = wordCount >= leafBytes / Long.BYTES;
        if (isFull && words[wordCount - 1] >>> 32 != hash) { // names with the same hash lie in one leaf
            writeNames();
        }
        if (wordCount == words.length) {
            words = Arrays.copyOf(words, 2 * wordCount);
        }
        words[wordCount++] = hash << 32 | leaf;
    }

    private void writeNames() {
        long at = names.append(wordCount * Long.BYTES, wordCount, words[0] >>> 32);
        for (int i = 0; i < wordCount; i++) {
            Memory.putLong(at + (long) i * Long.BYTES, words[i]);
        }
        wordCount = 0;
    }
}
