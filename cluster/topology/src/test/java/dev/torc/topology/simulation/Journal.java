package dev.torc.topology.simulation;

import java.util.Arrays;
import java.util.List;

/** A log of changes and the contents that result from them. After a crash, the part that is not synced may be lost. */
final class Journal {
    private Entry[] entries = new Entry[64];
    private long[] arrivedNanos = new long[64];
    private int length;

    /** Number of entries that are certainly on disk. */
    private int synced;

    private Contents contents = new Contents();

    int length() {
        return length;
    }

    long lastEpoch() {
        return length == 0 ? 0 : entries[length - 1].epoch();
    }

    boolean isAsNewAs(Journal other) {
        return lastEpoch() != other.lastEpoch() ? lastEpoch() > other.lastEpoch() : length >= other.length;
    }

    Contents contents() {
        return contents;
    }

    void append(Entry entry, long nowNanos) {
        if (length == entries.length) {
            entries = Arrays.copyOf(entries, 2 * length);
            arrivedNanos = Arrays.copyOf(arrivedNanos, 2 * length);
        }
        entries[length] = entry;
        arrivedNanos[length++] = nowNanos;
        contents.apply(entry.change());
    }

    void truncate(int newLength) {
        if (newLength < length) {
            length = newLength;
            synced = Math.min(synced, length);
            contents = new Contents();
            from(0).forEach(entry -> contents.apply(entry.change()));
        }
    }

    void sync(int upTo) {
        synced = Math.max(synced, Math.min(upTo, length));
    }

    long arrivedNanos(int offset) {
        return arrivedNanos[offset];
    }

    List<Entry> from(int offset) {
        return List.of(Arrays.copyOfRange(entries, offset, length));
    }

    /**
     * Returns the number of entries that two journals have in common. Equal entries have equal predecessors, so a
     * binary search finds it.
     */
    int commonPrefix(Journal other) {
        int low = 0;
        int high = Math.min(length, other.length);
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            if (entries[middle - 1] == other.entries[middle - 1]) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    /**
     * Returns the journal that is left on disk after a crash at {@code nowNanos}, if the writes of the last
     * {@code unsyncedNanos} are lost.
     */
    Journal survivor(long nowNanos, long unsyncedNanos) {
        Journal survivor = new Journal();
        for (int i = 0; i < length && (i < synced || arrivedNanos[i] <= nowNanos - unsyncedNanos); i++) {
            survivor.append(entries[i], 0);
        }
        return survivor;
    }
}
