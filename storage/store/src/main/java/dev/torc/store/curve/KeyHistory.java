package dev.torc.store.curve;

import java.util.Arrays;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;

/** What happened to each sampled key in the real store, also after it has gone. It tells why a read misses. */
final class KeyHistory {
    private static final MissCause[] CAUSES = MissCause.values();

    /** The state is the ordinal of the cause for which the key has gone, or this. */
    private static final int STORED = 0;

    private static final int FATE_MASK = 3;

    /** Bit of the state: a read has missed, so the next write brings what a client has loaded. */
    private static final int AWAITED = 4;

    private static final int EXPIRY = 0;
    private static final int LIFETIME = 1;
    private static final int TAGS = 2;

    private final KeyTable table = new KeyTable(3);
    private int forgotten;

    int keys() {
        return table.size();
    }

    long memoryBytes() {
        return table.memoryBytes();
    }

    /** Returns a key's row, or {@link KeyTable#NONE}. */
    int find(long id) {
        return table.find(id);
    }

    /** Returns whether the real store is known to have a key. The row may be {@link KeyTable#NONE}. */
    boolean isStored(int row) {
        return row != KeyTable.NONE && (table.state(row) & FATE_MASK) == STORED;
    }

    /** Returns whether a read has missed the key since its last write. The row may be {@link KeyTable#NONE}. */
    boolean isAwaited(int row) {
        return row != KeyTable.NONE && (table.state(row) & AWAITED) != 0;
    }

    long expireAtMs(int row) {
        return table.get(row, EXPIRY);
    }

    /** Returns the expiry time that a key would get if a client loaded it again now. */
    long renewedExpiry(int row, long nowMs) {
        return expireAtMs(row) == ScaledCache.NEVER ? ScaledCache.NEVER : nowMs + table.get(row, LIFETIME);
    }

    /**
     * Notes that the real store has a key.
     *
     * @param known the key's row, or {@link KeyTable#NONE}
     * @param tags hashes of the key's first two tags, or 0
     */
    void stored(int known, long id, long expireAtMs, long tags, long nowMs) {
        int row = known == KeyTable.NONE ? table.add(id) : known;
        if (known == KeyTable.NONE || expireAtMs != expireAtMs(row)) {
            table.set(row, EXPIRY, expireAtMs);
            table.set(row, LIFETIME, expireAtMs - nowMs);
        }
        table.set(row, TAGS, tags);
        table.state(row, STORED);
    }

    void gone(int row, MissCause cause) {
        table.state(row, table.state(row) & AWAITED | cause.ordinal());
    }

    /** Notes that a read has missed a known key, and returns why. */
    MissCause missed(int row, long nowMs) {
        MissCause fate = CAUSES[table.state(row) & FATE_MASK];
        if (fate != MissCause.INVALIDATED && expireAtMs(row) < nowMs) {
            fate = MissCause.EXPIRED; // more memory would not have kept an evicted key either
        } else if (isStored(row)) {
            fate = MissCause.INVALIDATED; // its tag is invalidated, and the store may not free it yet
        }
        table.state(row, AWAITED | fate.ordinal());
        return fate;
    }

    /** Marks all keys of a database as invalidated. */
    void flush(int db) {
        for (int row = 0; row < table.rows(); row++) {
            if (table.idAt(row) != 0 && KeyTable.isIn(table.idAt(row), db)) {
                gone(row, MissCause.INVALIDATED);
            }
        }
    }

    /**
     * Marks evicted keys with one of these tags as invalidated, and reports their ids. The store reports the keys that
     * it still has.
     */
    void invalidateEvicted(int[] sortedTags, int count, LongConsumer ids) {
        for (int row = 0; row < table.rows(); row++) {
            long tags = table.idAt(row) == 0 ? 0 : table.get(row, TAGS);
            if (tags != 0
                    && (table.state(row) & FATE_MASK) == MissCause.EVICTED.ordinal()
                    && (Arrays.binarySearch(sortedTags, 0, count, (int) tags) >= 0
                            || Arrays.binarySearch(sortedTags, 0, count, (int) (tags >>> 32)) >= 0)) {
                gone(row, MissCause.INVALIDATED);
                ids.accept(table.idAt(row));
            }
        }
    }

    /** Forgets one key that has gone and is not needed. Returns false if there is none among so many rows. */
    boolean forgetOne(int rows, LongPredicate isNeeded) {
        // Jump around: forgetting in the order of the rows would crowd the rest of the table.
        forgotten += 0x9E3779B9;
        int row = table.home((long) forgotten << 32);
        for (int i = 0; i < rows; i++, row = table.next(row)) {
            if (table.idAt(row) != 0 && !isStored(row) && !isNeeded.test(table.idAt(row))) {
                table.remove(row);
                return true;
            }
        }
        return false;
    }

    void removeIf(LongPredicate ids) {
        for (int row = 0; row < table.rows(); row++) {
            while (table.idAt(row) != 0 && ids.test(table.idAt(row))) {
                table.remove(row);
            }
        }
        table.trim();
    }
}
