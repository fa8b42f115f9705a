package dev.torc.replication.copy;

import dev.torc.memory.PageHeap;
import dev.torc.store.Change;
import dev.torc.store.Extension;
import dev.torc.store.FrozenCollection;
import dev.torc.store.Partition;
import dev.torc.store.Record;
import dev.torc.values.Collection;
import dev.torc.values.Operations;
import java.util.Arrays;

/** A large collection that is being copied: first its key with some entries, then changes that add the others. */
final class CollectionCopy implements AutoCloseable {
    /** Pieces are small, because the target adds their entries one by one while it holds a lock. */
    private static final int PIECE_BYTES = 8 << 10;

    /** The collection is copied as of this position of the journal. */
    private final long position;

    private final int db;
    private final long hash;
    private final int keyLength;

    /** The key's bytes, followed by those of its extension. */
    private final byte[] key;

    private final int type;
    private final int encoding;
    private final long expireAtMs;
    private final FrozenCollection entries;
    private final Operations operations;
    private int sent;

    /** @param record record of the collection, whose partition is locked */
    CollectionCopy(Partition partition, int db, long hash, long record, long position, PageHeap pages) {
        long layout = Record.layout(record);
        this.position = position;
        this.db = db;
        this.hash = hash;
        this.keyLength = Record.keyLength(layout);
        long extension = Record.extension(record, layout);
        byte[] extensionBytes = Extension.toArray(extension);
        this.key = Arrays.copyOf(Record.keyToArray(record), keyLength + extensionBytes.length);
        System.arraycopy(extensionBytes, 0, key, keyLength, extensionBytes.length);
        this.type = Record.type(record);
        this.encoding = Record.encoding(record);
        this.expireAtMs = Record.expireAtMs(record, layout);
        this.operations = new Operations(pages);
        this.entries = new FrozenCollection(partition, record, pages);
    }

    long position() {
        return position;
    }

    /** Returns the bytes that {@link #next} needs outside of the Java heap. */
    byte[] key() {
        return key;
    }

    /**
     * Describes the next piece. It is valid until the next call.
     *
     * @param name address of the bytes of {@link #key}
     * @return false if there are no more pieces
     */
    boolean next(Change to, long name) {
        Collection piece = entries.next(PIECE_BYTES);
        if (piece == null) {
            return false;
        }
        boolean isFirst = sent == 0;
        to.begin(isFirst ? Change.Effect.SET : Change.Effect.EDIT, Change.Cause.COMMAND, db, (int) (hash >>> 50))
                .key(name, keyLength);
        if (isFirst) {
            to.value(type, encoding, piece.space().base(), piece.space().length())
                    .expireAtMs(expireAtMs)
                    .extension(key.length > keyLength ? name + keyLength : 0);
        } else {
            operations.clear();
            operations.add(piece, sent);
            to.value(type, 0, operations.address(), (int) operations.length()).sizeBefore(sent);
        }
        sent += piece.count();
        return true;
    }

    @Override
    public void close() {
        entries.close();
        operations.close();
    }
}
