package dev.torc.client;

import dev.torc.client.error.LoadException;
import dev.torc.client.error.TorcException;
import dev.torc.client.error.UnavailableException;
import dev.torc.client.error.UnknownOutcomeException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A cache of values by key. All processes with the same cache name share the values. Thread-safe.
 *
 * <p><b>Reads</b> ({@code get…}) never fail because of the cache. Without a server they call the loader, or find
 * nothing. <b>Writes</b> throw {@link UnavailableException} if nothing was done, and {@link UnknownOutcomeException} if
 * the server may have done it. Both are {@link TorcException}s.
 *
 * <p>With a near cache, several callers may get the same object, so do not change it.
 *
 * @param <K> the type of the keys
 * @param <V> the type of the values
 */
public interface Cache<K, V> {
    /** Returns the name that was given to {@link Torc#cache}. */
    String name();

    /**
     * Returns the value, and loads it first if it is missing. Only one of all processes loads it, and the others wait
     * for that value.
     *
     * @return null if the loader returns null, or if the cache has neither a loader nor a value
     * @throws LoadException if the loader throws a checked exception; unchecked ones are thrown unchanged
     */
    @Nullable V get(K key);

    /** Returns the value like {@link #get(Object)}, but loads a missing one with the given loader. */
    @Nullable V get(K key, Loader<? super K, ? extends V> loader);

    /** Returns the value, or null if there is none. Does not call the loader. */
    @Nullable V getIfPresent(K key);

    /**
     * Returns the values of many keys with one round trip to each shard, and then loads missing ones. With
     * {@link CacheBuilder#bulkLoader}, one call loads them all.
     *
     * @return the existing values in the order of the keys
     * @throws LoadException as for {@link #get}
     */
    Map<K, V> getAll(Collection<? extends K> keys);

    /** Returns the existing values of these keys. Does not call the loader. */
    Map<K, V> getAllPresent(Collection<? extends K> keys);

    /**
     * Reads the value from the server, and not from the near cache. {@link #replace} and {@link #remove(Object,
     * Stored)} take the result, and do nothing if somebody has changed the value meanwhile.
     *
     * @return null if there is no value; a cached null is a {@link Stored} without a value
     * @throws TorcException if the server does not answer
     */
    @Nullable Stored<V> find(K key);

    /** Stores a value with the cache's times and tags. Null is stored as "there is no value". */
    default void put(K key, @Nullable V value) {
        put(key, value, PutOptions.DEFAULT);
    }

    /**
     * Stores a value.
     *
     * @throws TorcException if the server has not confirmed it
     */
    void put(K key, @Nullable V value, PutOptions options);

    /** Stores values with one round trip to each shard. If this fails, some values may be stored. */
    void putAll(Map<? extends K, ? extends V> entries);

    /** Stores values like {@link #putAll(Map)}, all with the same options. */
    default void putAll(Map<? extends K, ? extends V> entries, PutOptions options) {
        entries.forEach((key, value) -> put(key, value, options));
    }

    /** Stores a value if there is none. Returns whether it was stored. */
    default boolean putIfAbsent(K key, @Nullable V value) {
        return replace(key, null, value, PutOptions.DEFAULT);
    }

    /**
     * Stores a value if the current one has not changed since {@link #find} (compare and set).
     *
     * @param expected the result of {@link #find}, which may be null
     * @return whether the value was stored
     * @throws TorcException if the server has not confirmed it
     */
    boolean replace(K key, @Nullable Stored<V> expected, @Nullable V value, PutOptions options);

    /** Removes a value if it has not changed since {@link #find}. Returns whether it was removed. */
    boolean remove(K key, Stored<V> expected);

    /** Removes a value. Returns whether there was one. */
    boolean remove(K key);

    /** Removes values like {@link #invalidateAll(Collection)}. Returns how many there were. */
    default long removeAll(Collection<? extends K> keys) {
        return keys.stream().filter(this::remove).count();
    }

    /** Removes a value. A load that is running does not store its result. */
    default void invalidate(K key) {
        remove(key);
    }

    /** Removes values with one round trip to each shard. */
    void invalidateAll(Collection<? extends K> keys);

    /** Removes all values of this cache. This takes the same time for any number of values. */
    void invalidateAll();

    /** Removes all values with this tag, also those in other caches. */
    void invalidateTag(String tag);

    /**
     * Makes a value expire after this time. Returns whether there is a value.
     *
     * @param after time from now on; the value is removed at once if this is zero or negative
     */
    boolean expire(K key, Duration after);

    /**
     * Returns the keys of all values. They are read from the servers while the stream is used, so close the stream if
     * you do not read it to its end. Keys that are stored or removed meanwhile may be missing or come twice.
     */
    Stream<K> keys();

    /**
     * Returns the keys that were read most in the last days, the most used one first. Only processes whose cache was
     * built with {@link CacheBuilder#recordKeys} count.
     *
     * @param max maximum number of keys
     * @throws TorcException if the server does not answer
     */
    List<K> mostUsedKeys(int max);

    /**
     * Reads keys like {@link #get}, so that missing values are loaded. Use this before a new version or a new cluster
     * gets traffic. Returns when all keys are done.
     *
     * @param keys keys in the order in which they are read, for example {@link #mostUsedKeys} of this cache, or of the
     *     same cache in another cluster
     * @param keysPerSecond maximum rate
     * @return number of keys whose values could not be loaded
     */
    int warm(List<? extends K> keys, int keysPerSecond, WarmProgress progress);

    /** Returns this cache with calls that return at once. */
    default AsyncCache<K, V> async() {
        return new AsyncView<>(this, key -> null);
    }

    /** Returns what this process has counted since the cache was built. */
    CacheStatistics statistics();
}
