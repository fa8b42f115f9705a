package dev.torc.commands.feature.stats;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.state.StateKey;
import dev.torc.memory.Memory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The largest entries that one event loop has found. It checks the entries of large requests at once, and others when
 * the sampler meets them. An entry may have changed since, so whoever shows it looks again, and reports what has gone
 * ({@link #forget}).
 *
 * <p>One more table has the large values that the store reports, so that they are known after a restart or a failover
 * too. Any thread may add, read copies and forget. All use the object's monitor.
 */
public final class BigKeys {
    /** Smaller entries are not kept. */
    public static final long BYTES_MIN = 1024;

    private static final int PLACES = 64;
    private static final StateKey<ServerState, BigKeys> STORED = new StateKey<>(server -> new BigKeys());

    private final long[] ids = new long[PLACES];
    private final long[] sizes = new long[PLACES];
    private final int[] databases = new int[PLACES];
    private final String[] keys = new String[PLACES];

    /** The size from which an entry is kept: in a full table, more than the smallest there. */
    private volatile long worthTelling = BYTES_MIN;

    /**
     * An entry as it was when it was found.
     *
     * @param key in Latin-1, a character a byte
     */
    public record Entry(long id, int db, String key, long bytes) {}

    BigKeys() {
        Arrays.fill(keys, "");
    }

    /** Lets the store report its large values. Call it before data is loaded. */
    public static void follow(ServerState server) {
        BigKeys stored = server.states().get(STORED);
        server.keyspace()
                .largeValues((db, key, bytes) ->
                        stored.add(KeySampler.id(db, key.hash()), db, key.address(), key.length(), bytes));
    }

    /** Returns the tables of the store and of all event loops. */
    public static List<BigKeys> all(ServerState server) {
        List<BigKeys> all = new ArrayList<>(List.of(server.states().get(STORED)));
        LoopStats.of(server).all().forEach(loop -> all.add(loop.keys().bigKeys()));
        return all;
    }

    /** Adds an entry that was found, if it is large enough. */
    void add(long id, int db, long key, int length, long bytes) {
        if (bytes >= worthTelling && length <= KeySampler.NAME_BYTES_MAX) {
            put(id, db, key, length, bytes);
        }
    }

    private synchronized void put(long id, int db, long key, int length, long bytes) {
        int place = -1;
        int least = 0;
        for (int i = 0; i < PLACES; i++) {
            if (sizes[i] != 0 && ids[i] == id) {
                place = i;
            }
            if (sizes[i] < sizes[least]) {
                least = i;
            }
        }
        if (place < 0) {
            place = least;
            keys[place] = Memory.toLatin1(key, length);
            ids[place] = id;
            databases[place] = db;
        }
        sizes[place] = bytes;
        updateWorthTelling();
    }

    private void updateWorthTelling() {
        long least = Long.MAX_VALUE;
        for (long size : sizes) { // no stream: this is on the way of every large SET
            least = Math.min(least, size);
        }
        worthTelling = Math.max(BYTES_MIN, least + 1);
    }

    /** Returns all entries in no order. */
    public synchronized List<Entry> entries() {
        List<Entry> entries = new ArrayList<>();
        for (int i = 0; i < PLACES; i++) {
            if (sizes[i] != 0) {
                entries.add(new Entry(ids[i], databases[i], keys[i], sizes[i]));
            }
        }
        return entries;
    }

    /** Removes an entry that was deleted or has become small. */
    public synchronized void forget(long id) {
        for (int i = 0; i < PLACES; i++) {
            if (sizes[i] != 0 && ids[i] == id) {
                sizes[i] = 0;
            }
        }
        updateWorthTelling();
    }
}
