package dev.torc.snapshot;

import dev.torc.memory.Memory;
import dev.torc.store.AccessHistory;
import dev.torc.store.Change;
import dev.torc.store.Cut;
import dev.torc.store.Extension;
import dev.torc.store.Partition;
import dev.torc.store.Record;
import dev.torc.store.SsdTier;
import dev.torc.store.hashing.Slots;
import dev.torc.store.ssd.Place;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Records copied under a partition's lock, so that another thread can serialise them without it. Compressing takes much
 * longer than copying. A thread that loses its core while it holds the lock also delays everyone who waits for that
 * partition.
 *
 * <p>The copies stand one after the other in a block's memory. Each has a head, followed by the bytes of key, value and
 * extension. One large record may follow them, which is not copied. Of a value that is on the SSD only, its place is
 * copied: position, hash and length.
 */
final class Copies implements Cut.Saver {
    private static final int DB = 0;
    private static final int KEY_LENGTH = 4;
    private static final int VALUE_LENGTH = 8;
    private static final int HISTORY = 12;
    private static final int EXPIRE_AT = 16;
    private static final int FORM = 24;
    private static final int EXTENSION_LENGTH = 28;
    private static final int HEAD_BYTES = 32;

    /** Bit of {@link #FORM}: the value is on the SSD only. */
    private static final int OFFLOADED = 1 << 8;

    private static final int PLACE_BYTES = 20;

    private final long start;
    private final long cutMs;
    private final Change entry = new Change();
    private long end;
    private long next;
    private Cut.@Nullable Large large;
    private int largeHistory;

    /**
     * @param memory an empty block
     * @param cutMs time of the snapshot, Unix milliseconds
     */
    Copies(Block memory, long cutMs) {
        this.start = memory.address;
        this.cutMs = cutMs;
        clear();
    }

    // ---- copying

    @Override
    public boolean save(Partition partition, int db, long record, int evictionState) {
        long layout = Record.layout(record);
        int keyLength = Record.keyLength(layout);
        boolean isOffloaded = Record.isOffloaded(record);
        int valueLength = isOffloaded ? PLACE_BYTES : Record.storedLength(record);
        int encoding = Record.effectEncoding(record) | (Record.isCompressed(record) ? EntryFile.COMPRESSED : 0);
        long extension = Record.extension(record, layout);
        int extensionLength = Extension.length(extension);
        if (end + HEAD_BYTES + keyLength + valueLength + extensionLength > start + Block.BYTES) {
            return false;
        }
        long copy = end;
        Memory.putInt(copy + DB, db);
        Memory.putInt(copy + KEY_LENGTH, keyLength);
        Memory.putInt(copy + VALUE_LENGTH, valueLength);
        Memory.putInt(copy + HISTORY, AccessHistory.of(partition, evictionState, cutMs));
        Memory.putInt(copy + FORM, Record.type(record) | encoding << 4 | (isOffloaded ? OFFLOADED : 0));
        Memory.putInt(copy + EXTENSION_LENGTH, extensionLength);
        Memory.putLong(copy + EXPIRE_AT, Record.expireAtMs(record, layout));
        Memory.copy(Record.keyAddress(record, layout), copy + HEAD_BYTES, keyLength);
        if (isOffloaded) {
            putPlace(copy + HEAD_BYTES + keyLength, SsdTier.place(partition, db, record));
        } else {
            Memory.copy(Record.valueAddress(record, layout), copy + HEAD_BYTES + keyLength, valueLength);
        }
        end = copy + HEAD_BYTES + keyLength + valueLength;
        Memory.copy(extension, end, extensionLength);
        end += extensionLength;
        return true;
    }

    private static void putPlace(long to, Place place) {
        Memory.putLong(to, place.position());
        Memory.putLong(to + 8, place.hash());
        Memory.putInt(to + 16, place.length());
    }

    /** Returns where the value of the {@link #next} copy is, or null if the copy has it. */
    @Nullable Place place() {
        return place(next);
    }

    private static @Nullable Place place(long copy) {
        long at = value(copy);
        return (Memory.getInt(copy + FORM) & OFFLOADED) == 0
                ? null
                : new Place(db(copy), Memory.getLong(at + 8), Memory.getLong(at), Memory.getInt(at + 16));
    }

    /** Returns the places of the next values that are on the SSD only, of about {@code bytes} bytes. */
    List<Place> nextPlaces(long bytes) {
        List<Place> places = new ArrayList<>();
        long left = bytes;
        for (long copy = next; copy != end && left > 0; copy = after(copy)) {
            Place place = place(copy);
            if (place != null) {
                places.add(place);
                left -= place.length();
            }
        }
        return places;
    }

    private static long after(long copy) {
        return value(copy) + valueLength(copy) + Memory.getInt(copy + EXTENSION_LENGTH);
    }

    /** Adds a large record, which stays where it lies. The caller holds its partition's lock. */
    void append(Cut.Large record) {
        large = record;
        largeHistory = AccessHistory.of(record.partition(), record.evictionState(), cutMs);
    }

    /** Returns the size of all copies in bytes. */
    long bytes() {
        return end - start;
    }

    // ---- reading

    /**
     * Returns the first copy that is not serialised yet as a SET, or null if there is none. The next call reuses the
     * object.
     *
     * @param withSlot false saves the work of finding the key's hash slot, which RDB does not need
     */
    @Nullable Change next(boolean withSlot) {
        if (next == end) {
            return null;
        }
        long key = next + HEAD_BYTES;
        int keyLength = Memory.getInt(next + KEY_LENGTH);
        int form = Memory.getInt(next + FORM);
        return entry.begin(Change.Effect.SET, Change.Cause.COMMAND, db(next), withSlot ? Slots.of(key, keyLength) : 0)
                .key(key, keyLength)
                .value(form & 15, form >>> 4 & 15, value(next), valueLength(next))
                .expireAtMs(Memory.getLong(next + EXPIRE_AT))
                .extension(Memory.getInt(next + EXTENSION_LENGTH) == 0 ? 0 : value(next) + valueLength(next))
                .history(Memory.getInt(next + HISTORY));
    }

    /** Moves on to the next copy. */
    void pass() {
        next = after(next);
    }

    /** Returns the large record that follows the copies, or null. */
    Cut.@Nullable Large large() {
        return large;
    }

    /** Returns the {@link AccessHistory} of {@link #large}. */
    int largeHistory() {
        return largeHistory;
    }

    void clear() {
        end = start;
        next = start;
        large = null;
    }

    private static int db(long copy) {
        return Memory.getInt(copy + DB);
    }

    private static long value(long copy) {
        return copy + HEAD_BYTES + Memory.getInt(copy + KEY_LENGTH);
    }

    private static int valueLength(long copy) {
        return Memory.getInt(copy + VALUE_LENGTH);
    }
}
