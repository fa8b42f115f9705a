package dev.torc.client;

import dev.torc.client.error.LoadException;
import dev.torc.client.error.TorcException;
import dev.torc.client.error.ValueException;
import dev.torc.client.node.Request;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * One load for each missing value, over all threads and processes.
 *
 * <p>The server gives one process a token, which permits it to load. The others ask again until the value is there; of
 * each process one thread does that for a key, and its other threads wait for this one's outcome. The server refuses a
 * loaded value if the key was changed or invalidated meanwhile, so that nobody can store old data after a change.
 * Threads that have waited take only what was stored; otherwise they ask again.
 *
 * <p>Without a server each process loads for itself, still once for all of its threads.
 *
 * <p>A process asks again instead of waiting at the server, because a command that waits would delay all others on its
 * connection.
 */
final class Loads<K, V> {
    private static final long PAUSE_MS_MIN = 2;
    private static final long PAUSE_MS_MAX = 50;

    /** After a failed load, expired values are used for this time without another attempt. */
    private static final long FAILING_NANOS = 1_000_000_000;

    /** Storing a loaded value is only tried once, because the caller already has it. */
    private static final PutOptions LOADED = PutOptions.DEFAULT.tryOnce();

    private final TorcClient torc;
    private final RemoteStore<K, V> store;
    private final Counters counters;
    private final Semaphore permits;
    private final long timeoutNanos;
    private final boolean cacheNulls;
    private volatile long failedNanos = System.nanoTime() - FAILING_NANOS;

    /** The running load of each key in this process. */
    private final ConcurrentHashMap<Flight, CompletableFuture<Outcome<V>>> flights = new ConcurrentHashMap<>();

    Loads(TorcClient torc, CacheBuilder<K, V> options, RemoteStore<K, V> store, Counters counters) {
        this.torc = torc;
        this.store = store;
        this.counters = counters;
        permits = new Semaphore(options.parallelLoads);
        timeoutNanos = options.loadTimeout.toNanos();
        cacheNulls = !options.cacheNulls.isZero();
    }

    /** Names a running load. After {@link Torc#awaitDatabase} nobody joins one that began before it. */
    private record Flight(String key, long databaseWaits) {}

    /** @param current whether waiting callers may also use the value */
    private record Outcome<V>(@Nullable V value, boolean current) {}

    /**
     * Loads a value that the server does not have, or only as an expired one.
     *
     * @param missing the server's answer, or null if there was none
     */
    @Nullable V find(K key, String text, Loader<? super K, ? extends V> loader, @Nullable Fetched<V> missing) {
        long deadline = System.nanoTime() + timeoutNanos;
        Fetched<V> last = missing;
        while (true) {
            CompletableFuture<Outcome<V>> mine = new CompletableFuture<>();
            Flight flight = new Flight(text, torc.databaseWaits.get());
            CompletableFuture<Outcome<V>> other = flights.putIfAbsent(flight, mine);
            if (other == null || last != null && Fetched.isLease(last.token())) {
                return lead(key, flight, loader, last, deadline, mine).value();
            }
            Outcome<V> outcome = join(other, deadline);
            if (outcome.current()) {
                return outcome.value();
            }
            last = fetch(text);
            if (last != null && last.isUsable()) {
                return last.value();
            }
        }
    }

    private Outcome<V> lead(
            K key,
            Flight flight,
            Loader<? super K, ? extends V> loader,
            @Nullable Fetched<V> missing,
            long deadline,
            CompletableFuture<Outcome<V>> mine) {
        try {
            Outcome<V> outcome = waitOrLoad(key, flight.key(), loader, missing, deadline);
            mine.complete(outcome);
            return outcome;
        } catch (Throwable e) {
            mine.completeExceptionally(e);
            throw e;
        } finally {
            flights.remove(flight, mine);
        }
    }

    private Outcome<V> waitOrLoad(
            K key, String text, Loader<? super K, ? extends V> loader, @Nullable Fetched<V> missing, long deadline) {
        Fetched<V> last = missing;
        long pauseMs = PAUSE_MS_MIN;
        while (last != null && last.isComing() && !useStale(last) && System.nanoTime() < deadline) {
            pause(pauseMs);
            pauseMs = Math.min(2 * pauseMs, PAUSE_MS_MAX);
            last = fetch(text);
            if (last != null && last.isUsable()) {
                return new Outcome<>(last.value(), true);
            }
        }
        if (last != null && useStale(last)) {
            release(text, last.token());
            counters.staleHits.increment();
            return new Outcome<>(last.value(), true);
        }
        if (last == null || last.isComing()) {
            // There is no server, or the process with the token is too slow.
            return new Outcome<>(load(key, loader), true);
        }
        return loadAndStore(key, text, loader, last);
    }

    /** Returns whether to use an expired value without calling the loader, because that has just failed. */
    private boolean useStale(Fetched<V> found) {
        return found.readable() && System.nanoTime() - failedNanos < FAILING_NANOS;
    }

    private Outcome<V> loadAndStore(K key, String text, Loader<? super K, ? extends V> loader, Fetched<V> missing) {
        byte[] token = missing.token();
        V value;
        try {
            value = load(key, loader);
        } catch (RuntimeException e) {
            release(text, token);
            if (missing.readable()) {
                counters.staleHits.increment();
                return new Outcome<>(missing.value(), true);
            }
            throw e;
        }
        if (value == null && !remembersNull(missing)) {
            release(text, token);
            return new Outcome<>(null, true);
        }
        return new Outcome<>(value, store(key, text, value, missing));
    }

    /** Returns whether the server must be told that there is no value, to remember that or to remove an old one. */
    boolean remembersNull(Fetched<V> missing) {
        return cacheNulls || missing.bytes() != null;
    }

    /**
     * Stores a loaded value. Returns false if the key has changed since the load began, so that the value may be old.
     */
    private boolean store(K key, String text, @Nullable V value, Fetched<V> missing) {
        try {
            return store.write(text, setLoaded(key, text, value, missing)).get(0) != null;
        } catch (ValueException e) {
            store.codecFailures.notStored(e);
            release(text, missing.token());
            return true;
        } catch (TorcException e) {
            counters.failures.increment();
            return true;
        }
    }

    /**
     * Returns a request that stores a loaded value unless somebody has changed the key meanwhile. A null that is not to
     * be remembered removes the old value.
     */
    Request setLoaded(K key, String text, @Nullable V value, Fetched<V> missing) {
        byte[] token = missing.token();
        byte[] old = missing.bytes();
        if (value == null && !cacheNulls && old != null) {
            return torc.hasLeases()
                    ? Request.onKey("DELEX", store.name(text), "IFEQ", old)
                    : Request.onKey("DEL", store.name(text));
        }
        if (!torc.hasLeases()) {
            return store.set(key, text, value, LOADED);
        }
        // A fresh value that this version cannot read comes without a token.
        return token != null
                ? store.set(key, text, value, LOADED, "LEASE", token)
                : store.set(key, text, value, LOADED, "IFEQ", old == null ? new byte[0] : old);
    }

    /** Loads a value again in the background, while others use the old one. */
    void refresh(K key, String text, Loader<? super K, ? extends V> loader, Fetched<V> old) {
        boolean begun = System.nanoTime() - failedNanos >= FAILING_NANOS
                && torc.inBackground(() -> {
                    try {
                        loadAndStore(key, text, loader, old);
                    } catch (RuntimeException e) {
                        // The failure is counted. The old value stays until it expires.
                    }
                });
        if (!begun) {
            release(text, old.token());
        }
    }

    private @Nullable V load(K key, Loader<? super K, ? extends V> loader) {
        return timed(() -> loader.load(key));
    }

    /** Calls a loader as soon as fewer than {@code parallelLoads} run, and counts the call. */
    <T extends @Nullable Object> T timed(Callable<T> loader) {
        try {
            if (!permits.tryAcquire(timeoutNanos, TimeUnit.NANOSECONDS)) {
                throw new LoadException("too many loads at the same time (see CacheBuilder.parallelLoads)");
            }
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
        long start = System.nanoTime();
        boolean loaded = false;
        try {
            T value = loader.call();
            loaded = true;
            return value;
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new LoadException("the loader failed: " + e, e);
        } finally {
            permits.release();
            counters.loadNanos.add(System.nanoTime() - start);
            (loaded ? counters.loads : counters.loadFailures).increment();
            if (!loaded) {
                failedNanos = System.nanoTime();
            }
        }
    }

    /** Returns the permission to load, so that another process can use it at once. */
    void release(String text, byte @Nullable [] token) {
        if (token != null && Fetched.isLease(token)) {
            try {
                store.call(Request.onKey("RELEASE", store.name(text), token));
            } catch (TorcException e) {
                counters.failures.increment();
            }
        }
    }

    /** Returns the server's answer about a key, or null if there is none. */
    @Nullable Fetched<V> fetch(String text) {
        try {
            return store.fetch(text);
        } catch (TorcException e) {
            counters.failures.increment();
            return null;
        }
    }

    private Outcome<V> join(CompletableFuture<Outcome<V>> other, long deadline) {
        try {
            return other.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            throw new LoadException("timed out waiting for another thread to load this value");
        } catch (InterruptedException e) {
            throw interrupted(e);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException failure) {
                throw failure;
            }
            throw new LoadException("the loader failed: " + e.getCause(), e.getCause());
        }
    }

    private static void pause(long ms) {
        try {
            Thread.sleep(ms);
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    private static LoadException interrupted(InterruptedException e) {
        Thread.currentThread().interrupt();
        return new LoadException("interrupted", e);
    }
}
