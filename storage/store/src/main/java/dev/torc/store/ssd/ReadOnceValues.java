package dev.torc.store.ssd;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Values that were read from the SSD for the first time in a while. They stay in memory long enough for their commands,
 * and then make room for the next ones. So a single read displaces no hot value, and needs no search for a victim. A
 * value that is read from the SSD again soon stays until the eviction policy chooses it.
 *
 * <p>Any thread may call this.
 */
public final class ReadOnceValues {
    /** Such values may take this part of the memory limit before the oldest has to leave. */
    private static final int MEMORY_PART = 16;

    /** Number of such values from which on the oldest has to leave. */
    private static final int VALUES_MAX = 4_096;

    /** The values of one command may take this part of both limits. */
    private static final int COMMAND_PART = 4;

    private static final int REMEMBERED_MAX = 1 << 18;

    private final LongSupplier maxmemory;

    /** Halves of the hashes of keys that were read lately. A key overwrites the one that had its cell. */
    private final int[] remembered = new int[REMEMBERED_MAX];

    private final Queue<Place> queue = new ArrayDeque<>();
    private long queuedBytes;

    public ReadOnceValues(LongSupplier maxmemory) {
        this.maxmemory = maxmemory;
    }

    private long bytesMax() {
        return maxmemory.getAsLong() / MEMORY_PART;
    }

    /** Whether all of a command's values can wait here until the last one has arrived. */
    public boolean haveRoomFor(List<Place> places) {
        long bytes = 0;
        for (Place place : places) {
            bytes += place.length();
        }
        return places.size() <= VALUES_MAX / COMMAND_PART && bytes <= bytesMax() / COMMAND_PART;
    }

    /**
     * Queues a value that comes back to memory, unless it was read lately.
     *
     * @return a value that now stays in memory, which may be this one, or null
     */
    public synchronized @Nullable Place add(Place place) {
        // About as many keys are remembered as memory has room for such values.
        int cells = Math.clamp(maxmemory.getAsLong() / Math.max(1, place.length()), 1, REMEMBERED_MAX);
        int cell = Integer.remainderUnsigned((int) place.hash(), cells);
        int mark = (int) (place.hash() >>> Integer.SIZE);
        if (remembered[cell] == mark) {
            return place;
        }
        remembered[cell] = mark;
        Place staying = queue.size() == 2 * VALUES_MAX ? removeOldest() : null; // nobody has needed its room
        queue.add(place);
        queuedBytes += place.length();
        return staying;
    }

    /** Removes and returns the oldest value if there are too many. */
    public synchronized @Nullable Place nextToOffload() {
        return queue.size() < VALUES_MAX && queuedBytes <= bytesMax() ? null : removeOldest();
    }

    private Place removeOldest() {
        Place oldest = queue.remove();
        queuedBytes -= oldest.length();
        return oldest;
    }
}
