package dev.torc.client;

import static dev.torc.client.TorcBuilder.check;

import dev.torc.client.value.ValueCodec;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The options of a cache. Not thread-safe.
 *
 * @param <K> the type of the keys
 * @param <V> the type of the values
 */
public final class CacheBuilder<K, V> {
    final TorcClient torc;
    final String name;
    final KeyCodec<K> keys;
    final ValueCodec<V> values;
    String keyPrefix;

    @Nullable Duration expireAfterWrite;

    BiFunction<? super K, ? super V, @Nullable Duration> expireEach = (key, value) -> null;

    @Nullable Duration refreshAfterWrite;

    Duration staleWhileFailing = Duration.ZERO;
    Duration cacheNulls = Duration.ZERO;
    Duration loadTimeout = Duration.ofSeconds(10);
    int parallelLoads = 64;
    int nearCache;
    boolean onlyHotKeys;
    boolean readFromReplicas;
    boolean recordKeys;
    int version;
    int compressAbove = 4096;
    BiFunction<? super K, ? super V, ? extends Collection<String>> tags = (key, value) -> List.of();

    @Nullable BulkLoader<K, V> bulkLoader;

    @Nullable Writer<K, V> writer;

    CacheBuilder(TorcClient torc, String name, KeyCodec<K> keys, ValueCodec<V> values) {
        check(
                name.matches("[^\\s:*?\\[\\]{}\\\\]{1,200}"),
                "name",
                name,
                "1 to 200 characters, none of space : * ? [ ] { } \\");
        this.torc = torc;
        this.name = name;
        this.keyPrefix = name + ":";
        this.keys = keys;
        this.values = values;
    }

    /**
     * Sets another type of keys, for example {@code keys(KeyCodec.longs())}. Call this first, because it resets all
     * other options.
     */
    public <T> CacheBuilder<T, V> keys(KeyCodec<T> codec) {
        return new CacheBuilder<>(torc, name, codec, values);
    }

    /**
     * Sets how keys begin in the server, to share entries with another library. The default is the name and a colon.
     */
    public CacheBuilder<K, V> keyPrefix(String prefix) {
        keyPrefix = prefix;
        return this;
    }

    /** Sets the time after which a value expires. By default values stay until the server needs their memory. */
    public CacheBuilder<K, V> expireAfterWrite(Duration time) {
        expireAfterWrite = atLeastOneMs("expireAfterWrite", time);
        return this;
    }

    /** Gives each value its own time until it expires, unless {@link #expireAfterWrite} is set. Null means never. */
    public CacheBuilder<K, V> expireEach(BiFunction<? super K, ? super V, @Nullable Duration> time) {
        expireEach = time;
        return this;
    }

    /**
     * Sets the time after which a value is loaded again in the background when somebody reads it. Meanwhile all readers
     * get the old value at once.
     */
    public CacheBuilder<K, V> refreshAfterWrite(Duration time) {
        refreshAfterWrite = atLeastOneMs("refreshAfterWrite", time);
        return this;
    }

    /**
     * Sets for how long after its expiry a value is still returned if the loader fails. The default is 0. Needs
     * {@link #expireAfterWrite}.
     */
    public CacheBuilder<K, V> staleWhileFailing(Duration time) {
        staleWhileFailing = atLeastOneMs("staleWhileFailing", time);
        return this;
    }

    /** Sets for how long the cache remembers that the loader returned null. The default is 0. */
    public CacheBuilder<K, V> cacheNulls(Duration time) {
        cacheNulls = atLeastOneMs("cacheNulls", time);
        return this;
    }

    /**
     * Sets the maximum time of a load. After that, another process or thread may load the same value. The default is 10
     * seconds.
     */
    public CacheBuilder<K, V> loadTimeout(Duration time) {
        check(time.toMillis() >= 1 && time.toMillis() <= 600_000, "loadTimeout", time, "1 ms to 10 minutes");
        loadTimeout = time;
        return this;
    }

    /**
     * Sets the maximum number of loads that run in this process at the same time. More loads wait. This protects the
     * database if there is no cache. The default is 64.
     */
    public CacheBuilder<K, V> parallelLoads(int loads) {
        check(loads > 0, "parallelLoads", loads, "at least 1");
        parallelLoads = loads;
        return this;
    }

    /** Sets a loader that loads all missing values of a {@link Cache#getAll} with one call. */
    public CacheBuilder<K, V> bulkLoader(BulkLoader<K, V> loader) {
        bulkLoader = loader;
        return this;
    }

    /**
     * Sets a writer that gets each value which a call stores or removes, before the cache changes. If it throws, the
     * cache does not change. Conditional calls such as {@link Cache#putIfAbsent} and {@link Cache#replace} are refused
     * then.
     */
    public CacheBuilder<K, V> writeThrough(Writer<K, V> writer) {
        this.writer = writer;
        return this;
    }

    /**
     * Also keeps values in this process's memory. The server reports their changes. If it cannot,
     * {@link TorcBuilder#nearStaleness} limits their age.
     *
     * @param values maximum number of values, or 0 for none
     */
    public CacheBuilder<K, V> nearCache(int values) {
        check(values >= 0, "nearCache", values, "at least 0");
        nearCache = values;
        return this;
    }

    /**
     * Only keeps frequently read keys in the near cache. This suits caches with many keys of which few are hot, and
     * saves load on the server and memory in this process.
     */
    public CacheBuilder<K, V> onlyHotKeys() {
        onlyHotKeys = true;
        return this;
    }

    /**
     * Sends reads to the nearest replica. It is mostly some milliseconds behind, and at most the cluster's node
     * timeout. While no replica can answer, the primary does. Loads and near caches always use primaries.
     */
    public CacheBuilder<K, V> readFromReplicas() {
        readFromReplicas = true;
        return this;
    }

    /** Records which keys are read most, for {@link Cache#warm}. */
    public CacheBuilder<K, V> recordKeys() {
        recordKeys = true;
        return this;
    }

    /**
     * Sets the version of the values' class. Raise it when old values can no longer be read. Values of other versions
     * count as missing. Old and new processes can run at the same time, but replace each other's values.
     */
    public CacheBuilder<K, V> version(int version) {
        this.version = version;
        return this;
    }

    /**
     * Sets the length in bytes from which on values are compressed. The default is 4096. {@code Integer.MAX_VALUE}
     * turns compression off.
     */
    public CacheBuilder<K, V> compressAbove(int bytes) {
        check(bytes >= 0, "compressAbove", bytes, "at least 0");
        compressAbove = bytes;
        return this;
    }

    /**
     * Sets the tags of each value for {@link Cache#invalidateTag}, for example {@code tags((id, user) ->
     * List.of("team:" + user.team()))}. A value can have up to 49 tags.
     */
    public CacheBuilder<K, V> tags(BiFunction<? super K, ? super V, ? extends Collection<String>> tags) {
        this.tags = tags;
        return this;
    }

    /** Returns a cache that loads missing values. */
    public Cache<K, V> build(Loader<K, V> loader) {
        return torc.build(this, loader);
    }

    /** Returns a cache without a loader. */
    public Cache<K, V> build() {
        return torc.build(this, null);
    }

    /** Returns a cache that loads missing values, and whose calls return at once. */
    public AsyncCache<K, V> buildAsync(AsyncLoader<K, V> loader) {
        return build(key -> AsyncView.await(loader, key)).async();
    }

    /** Returns a cache without a loader, whose calls return at once. */
    public AsyncCache<K, V> buildAsync() {
        return build().async();
    }

    private static Duration atLeastOneMs(String what, Duration time) {
        check(time.toMillis() >= 1, what, time, "at least 1 ms");
        return time;
    }
}
