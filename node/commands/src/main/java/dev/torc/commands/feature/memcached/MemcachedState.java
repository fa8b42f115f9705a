package dev.torc.commands.feature.memcached;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.environment.Cluster;
import dev.torc.commands.call.state.StateKey;
import dev.torc.store.Keyspace;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/** State that all memcached clients share: counters and a delayed flush. Any thread. */
public final class MemcachedState {
    private static final StateKey<ServerState, MemcachedState> KEY = new StateKey<>(server -> new MemcachedState());

    /** The database that memcached clients use. */
    public static final int DATABASE = 0;

    private static final long RELATIVE_MAX = 30 * 24 * 3600;

    /** The greatest Unix time in seconds that fits in milliseconds with room to spare. */
    private static final long SECONDS_MAX = 1L << 40;

    private static final long NO_FLUSH = Long.MAX_VALUE;

    /** Counters of "stats", under their names there. */
    public enum Counter {
        GET_HITS,
        GET_MISSES,
        CMD_SET,
        CMD_FLUSH,
        CMD_META,
        DELETE_HITS,
        DELETE_MISSES,
        INCR_HITS,
        INCR_MISSES,
        DECR_HITS,
        DECR_MISSES,
        CAS_HITS,
        CAS_MISSES,
        CAS_BADVAL,
        TOUCH_HITS,
        TOUCH_MISSES,
        STORE_TOO_LARGE,
        AUTH_CMDS,
        AUTH_ERRORS
    }

    private final LongAdder[] counters = new LongAdder[Counter.values().length];
    private final AtomicLong flushAtMs = new AtomicLong(NO_FLUSH);

    public static MemcachedState of(ServerState server) {
        return server.states().get(KEY);
    }

    public MemcachedState() {
        Arrays.setAll(counters, i -> new LongAdder());
    }

    public void count(Counter counter) {
        counters[counter.ordinal()].increment();
    }

    public long get(Counter counter) {
        return counters[counter.ordinal()].sum();
    }

    /** "stats reset". */
    public void resetCounters() {
        for (LongAdder counter : counters) {
            counter.reset();
        }
    }

    /**
     * Converts a time of memcached's protocol to Unix milliseconds. Up to 30 days it counts from now; a greater one is
     * Unix time.
     *
     * @param exptime above 0
     */
    public static long timeMs(long exptime, long nowMs) {
        return exptime <= RELATIVE_MAX ? nowMs + exptime * 1000 : Math.min(exptime, SECONDS_MAX) * 1000;
    }

    // ---- flush_all with a delay

    /** Orders a flush at a time, in place of an earlier order. */
    public void flushAt(long atMs) {
        flushAtMs.set(atMs);
    }

    /** Forgets the ordered flush, because everything was just deleted. */
    public void flushed() {
        flushAtMs.set(NO_FLUSH);
    }

    /**
     * Flushes if {@link #flushAt} has ordered it for now. A server that has become a replica forgets the order. The
     * caller holds no locks.
     */
    public void flushIfDue(ServerState server, long nowMs) {
        long at = flushAtMs.get();
        Cluster cluster = server.cluster();
        boolean later = nowMs < at
                || server.pause().isOn(nowMs)
                || server.persistence().loading() != null
                || cluster != null && cluster.view().hasFrozen(); // slots are between two owners
        if (later
                || !flushAtMs.compareAndSet(at, NO_FLUSH)
                || server.replication().primary() != null) {
            return;
        }
        Keyspace keyspace = server.keyspace();
        keyspace.runAllLocked(() -> keyspace.flush(DATABASE));
    }
}
