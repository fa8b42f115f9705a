package dev.torc.feed;

import dev.torc.journal.Effects;
import dev.torc.journal.EntryPieces;
import dev.torc.links.Buffer;
import dev.torc.memory.NativeBuffer;
import dev.torc.store.Change;
import dev.torc.store.Keyspace;
import dev.torc.store.Partition;
import dev.torc.store.RangeWalk;
import dev.torc.store.Record;
import dev.torc.store.SsdTier;
import dev.torc.store.hashing.Key;
import dev.torc.store.hashing.KeySelection;
import dev.torc.store.notes.Notes;
import dev.torc.store.ssd.Place;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;

/**
 * The slices of a {@link Feed}'s copy. Each is read under its partition's lock, for some hundred microseconds.
 *
 * <p><b>Large strings</b> and opaque values go in pieces, each read anew. Between two pieces the target makes the
 * changes of the string's first part, as of any key that it has; what a piece brings is newer than what it overwrites.
 *
 * <p><b>Large collections</b> go in pieces too, all as of the slice that they belong to: so no change comes between.
 *
 * <p>One thread at a time may use a source. Several sources may read different ranges of one copy
 * ({@link StripedSource}).
 *
 * <pre>
 *  0   8  last hash that is done
 *  8   8  1 while a large value of this source is there in part, so that the copy cannot be resumed; else 0
 * 16      effects, as in a frame
 * </pre>
 */
public final class RangeSource implements AutoCloseable {
    /** Bytes before a slice's effects. */
    public static final int HEADER = 16;

    /** Bytes of each database in a slice. */
    private static final long SLICE = 32 << 10;

    /** A string of which the target has the bytes before an offset. 0 means that it has nothing usable. */
    private record Partial(int db, byte[] key, int offset) {}

    /** Which part of a copy the ranges are. A copy begins with the notes, and ends with the spared keys. */
    enum Part {
        ALL,
        FIRST,
        MIDDLE,
        LAST
    }

    private final Keyspace keyspace;
    private final boolean endsCopy;
    private final KeySelection wanted;
    private final RangeWalk walk;
    private final ArrayDeque<HashRange> ranges;
    private final Key key = new Key();
    private final EntryPieces entry;
    private final ArrayDeque<Partial> partials = new ArrayDeque<>();
    private final ArrayDeque<EntryPieces> collections = new ArrayDeque<>();

    /** The journal's position as of which the {@link #collections} are frozen. */
    private long slicedAt;

    private long done;
    private boolean begun;
    private boolean owesSparedKeys;
    private int swaps;
    private long keys;

    RangeSource(Keyspace keyspace, KeySelection wanted, List<HashRange> ranges) {
        this(keyspace, wanted, ranges, Part.ALL);
    }

    RangeSource(Keyspace keyspace, KeySelection wanted, List<HashRange> ranges, Part part) {
        this.begun = part == Part.MIDDLE || part == Part.LAST;
        this.endsCopy = part == Part.ALL || part == Part.LAST;
        this.wanted = wanted;
        this.keyspace = keyspace;
        this.walk = RangeWalk.forValues(keyspace);
        this.ranges = new ArrayDeque<>(ranges);
        this.entry = new EntryPieces(keyspace.pages());
    }

    boolean isComplete() {
        return isWalked() && isWhole() && !owesSparedKeys;
    }

    /** Returns whether every key was handed out, at least in part. */
    boolean isWalked() {
        return ranges.isEmpty();
    }

    /** Returns whether the target has the complete value of every copied key. */
    private boolean isWhole() {
        return partials.isEmpty() && collections.isEmpty();
    }

    /** Returns whether the next slice is a piece of a collection, which no change may precede. */
    boolean owesCollection() {
        return !collections.isEmpty();
    }

    /** Returns the last hash that the slices have reached. */
    long done() {
        return done;
    }

    /** Returns how many keys were copied so far. */
    long keys() {
        return keys;
    }

    /**
     * Appends the next slice to a buffer.
     *
     * @param position of the journal's end, asked with the slice's partition locked
     * @return that position: everything before it must reach the target before the slice, and nothing behind it
     */
    long next(Buffer to, LongSupplier position) {
        long start = to.length();
        to.extend(HEADER);
        if (owesCollection()) {
            if (!collections.element().next(writerTo(to))) {
                collections.remove().close();
            }
        } else if (!partials.isEmpty()) {
            slicedAt = piece(to, position);
        } else {
            slicedAt = owesSparedKeys ? sparedKeys(to, position) : slice(to, position);
        }
        to.putLong(start, done);
        to.putLong(start + 8, isWhole() ? 0 : 1);
        return slicedAt;
    }

    private long slice(Buffer to, LongSupplier position) {
        HashRange range = ranges.remove();
        Partition partition = keyspace.partitionOf(range.first());
        SsdTier tier = keyspace.ssd();
        if (tier != null) {
            entry.ahead(tier.readAll(away(partition, range)));
        }
        boolean isFirst = !begun;
        if (isFirst) {
            keyspace.lockAll(); // the notes must be those of the slice's position, and marks change under another lock
        } else {
            partition.lock();
        }
        try {
            swaps = keyspace.swaps();
            if (isFirst) {
                begun = true;
                keyspace.invalidations().notesOfCopy().forEach(note -> write(to, note));
            }
            EntryPieces.Taker<RuntimeException> writer = writerTo(to);
            done = walk(range, (db, hash, record) -> {
                keys++;
                if (EntryPieces.isLargeCollection(record)) {
                    collections.add(new EntryPieces(keyspace.pages()).freeze(partition, db, record));
                } else if (open(partition, db, record)) {
                    add(writer, db, record);
                }
            });
            if (done != range.last()) {
                ranges.addFirst(new HashRange(done + 1, range.last()));
            }
            owesSparedKeys = endsCopy && isWalked() && keyspace.notes().hasPatterns();
            return position.getAsLong();
        } finally {
            if (isFirst) {
                keyspace.unlockAll();
            } else {
                partition.unlock();
            }
        }
    }

    /** Writes the keys that waiting patterns spare. The target learns further ones from the changes. */
    private long sparedKeys(Buffer to, LongSupplier position) {
        owesSparedKeys = false;
        keyspace.lockAll(); // then the journal has the deletion of each key's old value
        try {
            keyspace.notes().spared().notes().forEach(note -> write(to, note));
            return position.getAsLong();
        } finally {
            keyspace.unlockAll();
        }
    }

    private long walk(HashRange range, RangeWalk.Visitor visitor) {
        return walk.slice(range.first(), range.last(), SLICE, EntryPieces.WHOLE_MAX, visitor.within(wanted));
    }

    /**
     * Returns the places of the next slice's values that are only on the SSD. They are read before the slice is locked.
     */
    private List<Place> away(Partition partition, HashRange range) {
        List<Place> places = new ArrayList<>();
        partition.runLocked(() -> {
            walk(range, (db, hash, record) -> {
                if (Record.isOffloaded(record)) {
                    places.add(SsdTier.place(db, hash, record));
                }
            });
        });
        return places;
    }

    /**
     * Opens a record as {@link #entry}. Returns false if the SSD has lost its value. The key is then missing here too,
     * so that no later change builds on a value that the target lacks.
     */
    private boolean open(Partition partition, int db, long record) {
        if (!entry.open(partition, db, record)) {
            SsdTier.lose(record);
            return false;
        }
        return true;
    }

    /** Writes the open entry. Of a long string or opaque value it writes one piece, and notes the rest for later. */
    private void add(EntryPieces.Taker<RuntimeException> writer, int db, long record) {
        while (entry.next(writer)) {
            if (!Record.hasCollection(record)) {
                partials.addFirst(new Partial(db, Record.keyToArray(record), entry.offset()));
                return;
            }
        }
    }

    private long piece(Buffer to, LongSupplier position) {
        Partial partial = partials.remove();
        try (NativeBuffer name = NativeBuffer.copyOf(partial.key)) {
            key.set(name.address(), partial.key.length, keyspace.hasher());
            Partition partition = keyspace.partitionOf(key);
            return partition.callLocked(() -> {
                if (swaps == keyspace.swaps()) {
                    goOn(to, partition, partial);
                } else {
                    partials.add(partial);
                    lookEverywhere();
                }
                return position.getAsLong();
            });
        }
    }

    private void goOn(Buffer to, Partition partition, Partial partial) {
        long record = partition.findDeadOrAlive(keyspace.inner(partial.db), key);
        if (record == 0) {
            return;
        }
        if (!open(partition, partial.db, record)) { // the target has only a part of the lost value
            Change lost = new Change().begin(Change.Effect.DELETE, Change.Cause.EVICTED, partial.db, key.slot());
            write(to, lost.key(key.address(), key.length()));
        } else if (partial.offset == 0 || entry.resume(partial.offset)) {
            add(writerTo(to), partial.db, record);
        }
    }

    /** Copies all unfinished long strings again in each database, because SWAPDB may have moved them. */
    private void lookEverywhere() {
        Set<byte[]> names = new TreeSet<>(Arrays::compare);
        partials.forEach(partial -> names.add(partial.key));
        partials.clear();
        for (byte[] each : names) {
            for (int db = 0; db < keyspace.databases(); db++) {
                partials.add(new Partial(db, each, 0));
            }
        }
        swaps = keyspace.swaps();
    }

    /** Appends a note as an effect. */
    public static void write(Buffer to, Notes.Note note) {
        try (NativeBuffer text = NativeBuffer.copyOf(note.text())) {
            write(to, new Change().ofNote(note, text));
        }
    }

    private static EntryPieces.Taker<RuntimeException> writerTo(Buffer to) {
        return effect -> write(to, effect);
    }

    private static void write(Buffer to, Change what) {
        Effects.write(what, to.extend(Effects.size(what)));
    }

    @Override
    public void close() {
        collections.forEach(EntryPieces::close);
        collections.clear();
        entry.close();
    }
}
