package dev.torc.store;

import dev.torc.store.Partition.Access;
import dev.torc.store.compression.RunningCommand;
import dev.torc.store.hashing.Key;
import dev.torc.values.Collection;
import dev.torc.values.Kind;
import dev.torc.values.View;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Finds values for the commands of one event loop. A command says what it needs, and this class decides what that means
 * for each form of a value. The caller holds the lock of the key's partition.
 *
 * <pre>
 * need                        plain      compressed                   on the SSD
 * metadata (Partition.find)   untouched  untouched                    untouched
 * a read-only view            in place   decompressed into a buffer   fetched
 * a value to modify           in place   decompressed in the store    fetched
 * a collection to edit        in place   the same, or edited in a draft
 * </pre>
 *
 * <p>A view is a record whose bytes are read through {@link #address}. It takes no memory, and stays valid until the
 * command changes the key or looks it up for modification. A command may hold any number of views, but the bytes of
 * only two at a time. Viewing a hot value makes it plain if there is room ({@link CompressedValues#forReading}).
 */
public final class ValueLookup {
    private record Modified(int db, long hash) {}

    private final Keyspace keyspace;
    private final BooleanSupplier mayRerun;
    private final PackedValue first;
    private final PackedValue second;
    private final View hashBytes = new View();
    private final Collection hash;
    private final RunningCommand command = new RunningCommand();
    private boolean readsPart;
    private boolean readsWhole;
    private boolean hasFoundCompressed;

    /** The keys that the command may decompress, and cannot leave to the background compressor. */
    private final List<Modified> excess = new ArrayList<>();

    /** A Bloom filter of the keys whose compressed records the command holds, and which must not be replaced. */
    private long viewed;

    /** @param mayRerun whether the command can take a {@link ValueOffloadedException} instead of blocking on the SSD */
    public ValueLookup(Keyspace keyspace, BooleanSupplier mayRerun) {
        this.keyspace = keyspace;
        this.mayRerun = mayRerun;
        this.first = new PackedValue(keyspace.pages());
        this.second = new PackedValue(keyspace.pages());
        this.hash = new Collection(hashBytes, keyspace.hasher().valueSeed());
    }

    /** Invalidates all views, because another command begins. */
    public void releaseViews() {
        viewed = 0;
        readsPart = false;
        readsWhole = false;
    }

    /**
     * Ends a command while it still holds its locks. Recompresses the values that it has edited if memory is short and
     * the compressor cannot help, because it is off or a transaction or script keeps it out.
     */
    public void endCommand() {
        if (hasFoundCompressed) {
            compressExcess();
        }
    }

    private void compressExcess() {
        for (int i = 0; i < excess.size(); i++) {
            Modified key = excess.get(i);
            keyspace.partitionOf(key.hash).compressed().compressNow(key.db, key.hash);
        }
        abortCommand();
    }

    /** Replaces {@link #endCommand} for a command that has failed, and may have lost its locks. */
    public void abortCommand() {
        hasFoundCompressed = false;
        command.end();
        excess.clear();
    }

    /** Declares that decompressing a value would cost much more than the rest of the command. */
    public void expectPartialRead() {
        readsPart = true;
    }

    /** Declares that the command returns its whole value, even if {@link #expectPartialRead} follows. */
    public void expectWholeRead() {
        readsWhole = true;
    }

    /** Returns a read-only view of a key's value, or 0 if the key is missing. */
    public long view(int db, Key key, long nowMs, Access access) {
        long record = keyspace.partitionOf(key).find(db, key, nowMs, access);
        if (record == 0 || !Record.hasTrailer(record)) {
            return record;
        }
        return Record.isCompressed(record) ? viewCompressed(db, key, record, access) : fetch(db, key, record, access);
    }

    /**
     * Returns a key's record with its plain value inside, or 0 if the key is missing. A value of another type is left
     * as it is. So is a compressed document, which {@link StringEditor} decompresses only if it changes.
     */
    public long toModify(int db, Key key, int type, long nowMs, Access access) {
        return toModify(db, key, type, nowMs, access, false);
    }

    /** Like {@link #toModify} for a {@link CollectionEditor}, which can edit a hash without making its record plain. */
    public long toEdit(int db, Key key, int type, long nowMs, Access access) {
        return toModify(db, key, type, nowMs, access, true);
    }

    private long toModify(int db, Key key, int type, long nowMs, Access access, boolean mayUseDraft) {
        Partition partition = keyspace.partitionOf(key);
        long record = partition.find(db, key, nowMs, access);
        if (record == 0 || !Record.hasTrailer(record) || Record.plainType(record) != type) {
            return record;
        }
        if (!Record.isCompressed(record)) {
            return fetch(db, key, record, access);
        }
        CompressedValues values = partition.compressed();
        hasFoundCompressed = true;
        values.usedBy(command, key.hash(), record, true);
        if (values.isActive()
                ? keyspace.memory().isShortOf(-Compression.MAX_INFLATED_EXCESS_BYTES)
                : !keyspace.memory().hasPlentyOfRoom(Record.stringLength(record))) {
            excess.add(new Modified(db, key.hash()));
        }
        return type == Record.JSON || mayUseDraft && values.takesDraft(db, key, record)
                ? record
                : values.inflate(db, key, record, address(record), Record.stringLength(record));
    }

    private long viewCompressed(int db, Key key, long record, Access access) {
        long bit = 1L << key.hash();
        boolean isInPart = readsPart && !readsWhole && access != Access.LOOK && access != Access.OBSERVE;
        CompressedValues values = keyspace.partitionOf(key).compressed();
        hasFoundCompressed = true;
        if (isInPart || access == Access.READ || access == Access.WRITE) {
            values.usedBy(command, key.hash(), record, isInPart);
        }
        long view = values.forReading(db, key, record, (viewed & bit) == 0);
        viewed |= view == record ? bit : 0;
        return view;
    }

    private long fetch(int db, Key key, long record, Access access) {
        Partition partition = keyspace.partitionOf(key);
        boolean isCounted = access == Access.READ || access == Access.INSPECT;
        if (Record.isOffloaded(record) && mayRerun.getAsBoolean()) {
            if (isCounted) {
                partition.forgetHit(db, key); // the rerun counts it
            }
            throw new ValueOffloadedException(SsdTier.place(db, key.hash(), record));
        }
        long fetched = partition.fetch(db, key, record);
        if (fetched == 0 && isCounted) {
            partition.forgetHit(db, key);
            partition.countMiss(db, key);
        }
        return fetched;
    }

    /** Returns the address of a view's {@link Record#stringLength} bytes, valid until the next call; 0 for no view. */
    public long address(long view) {
        return view == 0 ? 0 : first.plainAddress(keyspace, view);
    }

    /**
     * Opens a hash that is not {@linkplain #isInPlace in place} for reading. It is valid as long as an
     * {@link #address}.
     */
    public Collection hash(long view) {
        hashBytes.of(address(view), Record.stringLength(view));
        return hash.open(Kind.of(Record.type(view)), null);
    }

    /** Like {@link #address} with a buffer of its own, for comparing two values. */
    public long secondAddress(long view) {
        return view == 0 ? 0 : second.plainAddress(keyspace, view);
    }

    /** Whether a view's bytes are in its record, from where a reply can be sent without a copy. */
    public static boolean isInPlace(long view) {
        return !Record.isCompressed(view);
    }

    /** Whether a read may cache a result inside a viewed value, without risking an eviction. */
    public boolean mayCacheIn(long view) {
        return keyspace.mayDelete()
                && (isInPlace(view) || keyspace.memory().hasPlentyOfRoom(Record.stringLength(view)));
    }
}
