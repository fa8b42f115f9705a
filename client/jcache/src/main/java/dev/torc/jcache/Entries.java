package dev.torc.jcache;

import dev.torc.client.Cache;
import dev.torc.client.PutOptions;
import dev.torc.client.Stored;
import dev.torc.client.error.TorcException;
import java.util.Collection;
import java.util.Iterator;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.cache.CacheException;
import javax.cache.expiry.Duration;
import org.jspecify.annotations.Nullable;

/** The entries in the servers, with the specification's times and exceptions. */
record Entries<K, V>(Cache<K, V> cache) {
    /** A thousand years: an entry's time can be set to it, but not taken away. */
    private static final long ETERNITY_MS = 1000 * 365 * 86_400_000L;

    /** The value, perhaps from the near cache. */
    @Nullable V read(K key) {
        return call(() -> cache.getIfPresent(key));
    }

    Map<K, V> readAll(Collection<? extends K> keys) {
        return call(() -> cache.getAllPresent(keys));
    }

    /** The value as the server has it now, for {@link #replace} and {@link #remove}. */
    @Nullable Stored<V> find(K key) {
        return call(() -> cache.find(key));
    }

    void put(K key, V value, Duration expiry) {
        run(() -> cache.put(key, value, options(expiry)));
    }

    void putAll(Map<K, V> entries, Duration expiry) {
        run(() -> cache.putAll(entries, options(expiry)));
    }

    /** Returns how many entries there were. */
    long removeAll(Collection<K> keys) {
        return call(() -> cache.removeAll(keys));
    }

    /**
     * Stores a value if nobody has changed the entry.
     *
     * @param expected what {@link #find} returned; null: there was none
     * @param expiry null: as it is
     */
    boolean replace(K key, @Nullable Stored<V> expected, V value, @Nullable Duration expiry) {
        return call(() -> cache.replace(key, expected, value, options(expiry)));
    }

    boolean remove(K key, Stored<V> expected) {
        return call(() -> cache.remove(key, expected));
    }

    /** Sets the time that an entry has left, whatever its value is now. */
    void expire(K key, Duration expiry) {
        call(() -> cache.expire(key, java.time.Duration.ofMillis(millis(expiry))));
    }

    /** Removes all entries, in a time that does not depend on their number. */
    void clear() {
        run(cache::invalidateAll);
    }

    /** The keys of all entries. The iterator holds no connection, so it need not be closed. */
    Iterator<K> keys() {
        Stream<K> keys = call(cache::keys);
        return keys.iterator();
    }

    private static PutOptions options(@Nullable Duration expiry) {
        if (expiry == null) {
            return PutOptions.KEEP_EXPIRY;
        }
        return expiry.isEternal()
                ? PutOptions.DEFAULT
                : PutOptions.expireAfter(java.time.Duration.ofMillis(Math.max(1, millis(expiry))));
    }

    private static long millis(Duration expiry) {
        return expiry.isEternal() ? ETERNITY_MS : expiry.getTimeUnit().toMillis(expiry.getDurationAmount());
    }

    private static void run(Runnable call) {
        call(() -> {
            call.run();
            return true;
        });
    }

    private static <T extends @Nullable Object> T call(Supplier<T> call) {
        try {
            return call.get();
        } catch (TorcException e) {
            throw new CacheException(e.getMessage(), e);
        }
    }
}
