package dev.torc.replication.copy;

import dev.torc.journal.Effects;
import dev.torc.links.Buffer;
import dev.torc.memory.NativeBuffer;
import dev.torc.store.Change;
import dev.torc.store.FrozenCollection;
import dev.torc.store.Key;
import dev.torc.store.Keyspace;
import dev.torc.store.Notes;
import dev.torc.store.PackedValue;
import dev.torc.store.Partition;
import dev.torc.store.RangeWalk;
import dev.torc.store.Record;
import dev.torc.store.SsdTier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;

/**
 * The source of a copy: reads slice after slice, each under its partition's lock, for some hundred microseconds.
 *
 * <p><b>Why the copy is right.</b> The position is read under the same lock. So the journal before it has all changes
 * of the slice's keys, and none behind it is in the slice. The target has made the changes up to the position, as far
 * as they concern keys that it has already; then comes the slice. After the last one it has everything as of the last
 * position.
 *
 * <p><b>Large strings</b> go in pieces, each read anew. Between two pieces the target makes the changes of the string's
 * first part, as of any key that it has; what a piece brings is newer than what it overwrites.
 *
 * <p><b>Large collections</b> go in pieces too, all as of the slice that they belong to: so no change comes between.
 *
 * <pre>
 *  0   8  last hash that is done
 *  8   8  1 while a large value is there in part: the copy cannot be resumed from here; else 0
 * 16      effects, as in a frame
 * </pre>
 */
public final class RangeSource implements AutoCloseable {
    /** Bytes before a slice's effects. */
    public static final int HEADER = 16;

    /** Bytes of each database in a slice. */
    private static final long SLICE = 32 << 10;

    /** Bytes of a piece of a long string. */
    private static final int PIECE = 256 << 10;

    /** A string of which the target has the bytes before an offset. 0 means that it has nothing usable. */
    private record Partial(int db, byte[] key, int offset) {}

    private final Keyspace keyspace;
    private final RangeWalk walk;
    private final long last;
    private final Change change = new Change();
    private final Key key = new Key();
    private final Buffer name;
    private final PackedValue value;
    private final ArrayDeque<Partial> partials = new ArrayDeque<>();
    private final ArrayDeque<CollectionCopy> collections = new ArrayDeque<>();
    private long next;
    private long done;
    private boolean begun;
    private boolean walked;
    private int swaps;
    private long keys;

    /**
     * @param first lowest hash, unsigned
     * @param last highest hash, which is included
     */
    public RangeSource(Keyspace keyspace, long first, long last) {
        this.keyspace = keyspace;
        this.walk = new RangeWalk(keyspace);
        this.next = first;
        this.last = last;
        this.name = new Buffer(keyspace.pages());
        this.value = new PackedValue(keyspace.pages());
    }

    public boolean isComplete() {
        return walked && isWhole();
    }

    /** Returns whether the target has the complete value of every copied key. */
    private boolean isWhole() {
        return partials.isEmpty() && collections.isEmpty();
    }

    /** Returns how many keys were copied so far. */
    public long keys() {
        return keys;
    }

    /**
     * Appends the next slice to a buffer.
     *
     * @param position of the journal's end, asked with the slice's partition locked
     * @return that position: everything before it must reach the target before the slice, and nothing behind it
     */
    public long next(Buffer to, LongSupplier position) {
        long header = to.length();
        to.extend(HEADER);
        long at = !collections.isEmpty()
                ? collection(to, collections.element())
                : partials.isEmpty() ? slice(to, position) : piece(to, position);
        to.putLong(header, done);
        to.putLong(header + 8, isWhole() ? 0 : 1);
        return at;
    }

    private long slice(Buffer to, LongSupplier position) {
        Partition partition = keyspace.partitionOf(next);
        SsdTier tier = keyspace.ssd();
        if (tier != null) {
            value.ahead(tier.readAll(away(partition)));
        }
        partition.lock();
        try {
            swaps = keyspace.swaps();
            if (!begun) {
                begun = true;
                addNotes(to);
            }
            done = walk.slice(next, last, SLICE, PIECE, (db, hash, record) -> {
                keys++;
                if (FrozenCollection.isWorthIt(record, PIECE)) {
                    collections.add(
                            new CollectionCopy(partition, db, hash, record, position.getAsLong(), keyspace.pages()));
                    return;
                }
                if (read(partition, record)) {
                    add(to, change.ofRecord(db, hash, record, value));
                }
            });
            next = done + 1;
            walked = done == last;
            return position.getAsLong();
        } finally {
            partition.unlock();
        }
    }

    /**
     * Returns the places of the next slice's values that are only on the SSD. They are read before the slice is locked.
     */
    private List<SsdTier.Place> away(Partition partition) {
        List<SsdTier.Place> places = new ArrayList<>();
        partition.lock();
        try {
            walk.slice(next, last, SLICE, PIECE, (db, hash, record) -> {
                if (Record.isAway(record)) {
                    places.add(SsdTier.place(db, hash, record));
                }
            });
        } finally {
            partition.unlock();
        }
        return places;
    }

    /**
     * Points {@link #value} at a record's value. Returns false if the SSD has lost it. The key is then missing here
     * too, so that no later change builds on a value that the target lacks.
     */
    private boolean read(Partition partition, long record) {
        if (value.of(partition, record).isLost()) {
            SsdTier.lose(record);
            return false;
        }
        return true;
    }

    private void addNotes(Buffer to) {
        for (Notes.Note note : keyspace.notes().all()) {
            try (NativeBuffer text = NativeBuffer.copyOf(note.text())) {
                write(to, new Change().ofNote(note, text));
            }
        }
    }

    private long collection(Buffer to, CollectionCopy copy) {
        if (copy.next(change, nameOf(copy.key()))) {
            write(to, change);
        } else {
            collections.remove().close();
        }
        return copy.position();
    }

    private long nameOf(byte[] bytes) {
        name.clear();
        name.append(bytes, 0, bytes.length);
        return name.address();
    }

    private void add(Buffer to, Change whole) {
        int length = whole.valueLength();
        if (whole.type() != Record.STRING || length <= PIECE) {
            write(to, whole);
            return;
        }
        partials.add(new Partial(whole.db(), whole.keyToArray(), PIECE));
        long value = whole.value();
        write(to, whole.value(Record.STRING, Record.RAW, value, PIECE));
        // Writing the last byte first gives the string its length. The other pieces are then written at their final
        // place.
        write(to, range(whole, value, length - 1, 1).sizeBefore(PIECE));
    }

    /** Returns a part of a string as a change by SETRANGE. */
    private Change range(Change of, long value, int offset, int length) {
        long hash = of.hash();
        long keyAddress = of.key();
        int keyLength = of.keyLength();
        return of.begin(Change.Effect.SET_RANGE, Change.Cause.COMMAND, of.db(), (int) (hash >>> 50))
                .key(keyAddress, keyLength)
                .value(0, 0, value + offset, length)
                .offset(offset);
    }

    private long piece(Buffer to, LongSupplier position) {
        Partial partial = partials.remove();
        key.set(nameOf(partial.key), partial.key.length, keyspace.hasher());
        Partition partition = keyspace.partitionOf(key);
        partition.lock();
        try {
            if (swaps != keyspace.swaps()) {
                partials.add(partial);
                lookEverywhere();
            } else {
                long record = partition.findDeadOrAlive(keyspace.inner(partial.db), key);
                if (record != 0 && read(partition, record)) {
                    change.ofRecord(partial.db, key.hash(), record, value);
                    piece(to, partial);
                } else if (record != 0) {
                    // The SSD has lost the value, and the target has only a part of it.
                    write(
                            to,
                            change.begin(Change.Effect.DELETE, Change.Cause.EVICTED, partial.db, key.slot())
                                    .key(key.address(), key.length()));
                }
            }
            return position.getAsLong();
        } finally {
            partition.unlock();
        }
    }

    private void piece(Buffer to, Partial partial) {
        int left = change.type() == Record.STRING ? change.valueLength() - partial.offset : 0;
        if (partial.offset == 0) {
            add(to, change);
        } else if (left > 0) {
            int length = Math.min(PIECE, left);
            int whole = change.valueLength();
            write(to, range(change, change.value(), partial.offset, length).sizeBefore(whole));
            if (left > length) {
                partials.add(new Partial(partial.db, partial.key, partial.offset + length));
            }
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

    private static void write(Buffer to, Change what) {
        long size = Effects.size(what);
        Effects.write(what, to.extend(size));
    }

    @Override
    public void close() {
        collections.forEach(CollectionCopy::close);
        collections.clear();
        name.close();
        value.close();
    }
}
