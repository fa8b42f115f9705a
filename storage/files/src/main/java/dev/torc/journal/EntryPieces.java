package dev.torc.journal;

import dev.torc.memory.NativeBuffer;
import dev.torc.memory.PageHeap;
import dev.torc.store.Change;
import dev.torc.store.CollectionView;
import dev.torc.store.Cut;
import dev.torc.store.Extension;
import dev.torc.store.FrozenCollection;
import dev.torc.store.PackedValue;
import dev.torc.store.Partition;
import dev.torc.store.Record;
import dev.torc.store.hashing.Slots;
import dev.torc.values.BufferSpace;
import dev.torc.values.Collection;
import dev.torc.values.Kind;
import dev.torc.values.Operations;
import dev.torc.values.opaque.OpaqueBuffer;
import dev.torc.values.opaque.OpaqueBytes;
import dev.torc.values.opaque.Patch;
import dev.torc.values.stream.Rows;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Turns a record into the native form of an entry: the effects that recreate it, with its expiry time and extension.
 * Replicas, slot migrations, base snapshots, backups and ENTRY GET all get an entry in this form.
 *
 * <pre>
 * a small value        SET
 * a long string        SET of its first bytes and SET_RANGE of its last byte, then a SET_RANGE for each further piece,
 *                      then EXTEND if it has memcached's unique number, which SET_RANGE clears
 * a long opaque value  SET of its first bytes, marked as incomplete, and an EDIT that gives it its length; then an EDIT
 *                      for each further piece, of which the last takes the mark away
 * a large collection   SET of its first entries, then an EDIT for each further piece
 * </pre>
 *
 * <p>The value is valid or marked after each piece, so the target may save it at any moment. A hash whose fields expire
 * begins with the last of them, so that its key lives until the last piece.
 *
 * <p>The object is reusable: open it, and call {@link #next} until it returns false.
 */
public final class EntryPieces implements AutoCloseable {
    /** Values up to this many bytes are one piece. It is also the size of a long string's pieces. */
    public static final int WHOLE_MAX = 256 << 10;

    /** A collection's pieces are small, because the target adds their entries one by one while it holds a lock. */
    private static final int COLLECTION_PIECE = 8 << 10;

    /** Receives effects. Each is valid only during the call. */
    @FunctionalInterface
    public interface Taker<E extends Exception> {
        void take(Change effect) throws E;
    }

    private final PageHeap pages;
    private final PackedValue value;
    private final Operations operations;
    private final Patch patch;

    /** The entry as one SET. It has no value if {@link #entries} has it. */
    private final Change whole = new Change();

    private final Change piece = new Change();
    private @Nullable FrozenCollection entries;

    /** Holds the key and the extension of a record that may change while its collection is read. */
    private NativeBuffer kept = NativeBuffer.EMPTY;

    /** Number of a string's bytes or a collection's entries that were handed out. */
    private int done;

    /** Number of entries that the target has. It is ahead of {@link #done} in a stream, see {@link Rows#add}. */
    private int size;

    /** Whether a stream's rows stay in their order. A journal needs the very same rows in its base. */
    private boolean keepsRows;

    public EntryPieces(PageHeap pages) {
        this.pages = pages;
        this.value = new PackedValue(pages);
        this.operations = new Operations(pages);
        this.patch = new Patch(pages);
    }

    /** Returns whether a record has a collection of several pieces, which {@link #freeze} can read. */
    public static boolean isLargeCollection(long record) {
        return FrozenCollection.isWorthIt(record, WHOLE_MAX);
    }

    /** Hands over strings that were read from the SSD before the partition was locked: {@link PackedValue#ahead}. */
    public void ahead(Map<Long, byte[]> values) {
        value.ahead(values);
    }

    /**
     * Opens a record. The caller keeps its partition locked as long as it calls {@link #next}.
     *
     * @param db the database that the effects name
     * @return false if the SSD has lost the value; nothing is open then
     */
    public boolean open(Partition partition, int db, long record) {
        closeEntries();
        if (isLargeCollection(record)) {
            begin(db, record, 0, 0);
            entries = FrozenCollection.locked(partition, record, isBackwards(), pages);
            return true;
        }
        value.of(partition, record);
        begin(db, record, value.address(), value.length());
        return !value.isLost();
    }

    /** Opens a large record of a snapshot like the other method of this name. The caller holds no lock. */
    public boolean open(Cut.Large large) {
        if (!FrozenCollection.isWorthIt(large.record(), 0)) {
            return open(large.partition(), large.db(), large.record());
        }
        closeEntries();
        begin(large.db(), large.record(), 0, 0);
        keepsRows = true;
        entries = FrozenCollection.of(large, isBackwards(), pages);
        return true;
    }

    /**
     * Opens a record for which {@link #isLargeCollection} is true, as it is now. The caller holds the partition's lock,
     * and must have released it before it calls {@link #next} or {@link #close}.
     */
    public EntryPieces freeze(Partition partition, int db, long record) {
        closeEntries();
        begin(db, record, 0, 0);
        byte[] key = whole.keyToArray();
        byte[] extension = Extension.toArray(whole.extension());
        kept = NativeBuffer.automatic(key.length + extension.length).put(0, key).put(key.length, extension);
        whole.key(kept.address(), key.length).extension(extension.length == 0 ? 0 : kept.address() + key.length);
        Collection all = new CollectionView().open(partition, record);
        entries = new FrozenCollection(partition, all, 0, all.count(), isBackwards(), pages);
        return this;
    }

    /** Returns a record's SET, for a caller that supplies the value. */
    public Change withoutValue(int db, long record) {
        begin(db, record, 0, 0);
        return whole;
    }

    private boolean isBackwards() {
        return whole.type() == Record.EXPIRING_HASH;
    }

    private void begin(int db, long record, long address, int length) {
        long layout = Record.layout(record);
        long key = Record.keyAddress(record, layout);
        whole.begin(Change.Effect.SET, Change.Cause.COMMAND, db, Slots.of(key, Record.keyLength(layout)))
                .key(key, Record.keyLength(layout))
                .value(Record.type(record), Record.effectEncoding(record), address, length)
                .expireAtMs(Record.expireAtMs(record, layout))
                .extension(Record.extension(record, layout));
        done = 0;
        size = 0;
        keepsRows = false;
    }

    /** Returns how many bytes of a long string or opaque value were handed out. */
    public int offset() {
        return done;
    }

    /**
     * Goes on with a long string or opaque value of which the target has the bytes before an {@link #offset}. The value
     * was opened anew, and the target has followed its changes.
     *
     * @return false if the value has no bytes from there on, or is a collection now
     */
    public boolean resume(int offset) {
        done = offset;
        return !Record.isCollectionType(whole.type()) && offset < whole.valueLength();
    }

    /** Hands out all effects. */
    public <E extends Exception> void all(Taker<E> to) throws E {
        boolean hasMore = true;
        while (hasMore) {
            hasMore = next(to);
        }
    }

    /** Hands out the effects of the next piece, up to two. Returns whether another piece follows. */
    public <E extends Exception> boolean next(Taker<E> to) throws E {
        if (entries != null) {
            return nextEntries(entries, to);
        }
        // Each effect repeats the key, so a piece is never shorter than it.
        int pieceBytes = Math.max(WHOLE_MAX, whole.keyLength());
        int length = whole.valueLength();
        if (done == 0 && (Record.isCollectionType(whole.type()) || length <= pieceBytes)) {
            to.take(whole);
            return false;
        }
        int bytes = Math.min(pieceBytes, length - done);
        if (Record.isOpaqueType(whole.type())) {
            nextOpaque(bytes, to);
        } else if (done == 0) {
            to.take(first().value(Record.STRING, Record.RAW, whole.value(), bytes));
            // The last byte gives the string its length, so the other pieces are written at their final place.
            to.take(range(length - 1, 1).sizeBefore(bytes));
        } else {
            to.take(range(done, bytes).sizeBefore(length));
        }
        done += bytes;
        if (done == length && Extension.uniqueOf(whole.extension()) != 0) {
            to.take(effect(Change.Effect.EXTEND).extension(whole.extension()));
        }
        return done < length;
    }

    private <E extends Exception> void nextOpaque(int bytes, Taker<E> to) throws E {
        OpaqueBytes all = value.bytes();
        patch.begin(all.length());
        if (done == 0) {
            try (OpaqueBuffer head = new OpaqueBuffer(pages)) {
                head.add(all, 0, bytes);
                head.putByte(0, whole.type() | OpaqueBytes.INCOMPLETE);
                to.take(first().value(whole.type(), 0, head.address(0, bytes), bytes));
            }
        } else {
            patch.put(done, all, done, bytes);
            if (done + bytes == all.length() && !all.isIncomplete()) {
                patch.markAsLastPiece();
            }
        }
        to.take(effect(Change.Effect.EDIT)
                .value(whole.type(), 0, patch.address(), patch.length())
                .sizeBefore(done == 0 ? bytes : all.length()));
    }

    private <E extends Exception> boolean nextEntries(FrozenCollection from, Taker<E> to) throws E {
        Collection some = Objects.requireNonNull(from.next(Math.max(COLLECTION_PIECE, whole.keyLength())));
        operations.clear();
        int added = some.count();
        boolean pairsRows = some.kind() == Kind.STREAM && !keepsRows;
        if (pairsRows) {
            added = Rows.add(some, operations);
        } else if (size > 0) {
            operations.add(some, size);
        }
        if (size == 0) {
            try (BufferSpace space = new BufferSpace(pages)) {
                if (pairsRows) {
                    Collection rows = new Collection(space, 0).open(Kind.STREAM, null);
                    Operations.apply(rows, operations.address(), (int) operations.length());
                    value.of(rows);
                } else {
                    value.of(some);
                }
                to.take(first().value(whole.type(), whole.encoding(), value.address(), value.length()));
            }
        } else if (added > 0) {
            to.take(effect(Change.Effect.EDIT)
                    .value(whole.type(), 0, operations.address(), (int) operations.length())
                    .sizeBefore(size));
        }
        size += added;
        done += some.count();
        return done < from.count();
    }

    private Change first() {
        return effect(Change.Effect.SET).expireAtMs(whole.expireAtMs()).extension(whole.extension());
    }

    private Change range(int offset, int length) {
        return effect(Change.Effect.SET_RANGE)
                .value(0, 0, whole.value() + offset, length)
                .offset(offset);
    }

    private Change effect(Change.Effect effect) {
        return piece.begin(effect, Change.Cause.COMMAND, whole.db(), whole.slot())
                .key(whole.key(), whole.keyLength());
    }

    private void closeEntries() {
        if (entries != null) {
            entries.close();
            entries = null;
        }
    }

    /** Frees the memory. The object can be used again. */
    @Override
    public void close() {
        closeEntries();
        operations.close();
        patch.close();
        value.close();
    }
}
