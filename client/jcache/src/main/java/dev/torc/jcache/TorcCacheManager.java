package dev.torc.jcache;

import static java.util.Objects.requireNonNull;

import dev.torc.client.Torc;
import dev.torc.client.TorcBuilder;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import javax.cache.Cache;
import javax.cache.CacheException;
import javax.cache.CacheManager;
import javax.cache.configuration.Configuration;
import javax.cache.spi.CachingProvider;
import org.jspecify.annotations.Nullable;

/** The caches that this process has open on one server or cluster. It connects when the first one is created. */
final class TorcCacheManager implements CacheManager {
    private final TorcCachingProvider provider;
    private final URI uri;
    private final ClassLoader classLoader;
    private final Properties properties;
    private final Map<String, TorcCache<?, ?>> caches = new ConcurrentHashMap<>();
    private final ListenerThread listenerThread = new ListenerThread();
    private @Nullable Torc torc;
    private volatile boolean closed;

    TorcCacheManager(TorcCachingProvider provider, URI uri, ClassLoader classLoader, Properties properties) {
        this.provider = provider;
        this.uri = uri;
        this.classLoader = classLoader;
        this.properties = properties;
    }

    @Override
    public CachingProvider getCachingProvider() {
        return provider;
    }

    @Override
    public URI getURI() {
        return uri;
    }

    @Override
    public ClassLoader getClassLoader() {
        return classLoader;
    }

    @Override
    public Properties getProperties() {
        return properties;
    }

    @Override
    public synchronized <K, V, C extends Configuration<K, V>> Cache<K, V> createCache(String name, C configuration) {
        checkOpen();
        requireNonNull(name, "name");
        requireNonNull(configuration, "configuration");
        if (caches.containsKey(name)) {
            throw new CacheException("There is a cache named " + name + " already");
        }
        if (!configuration.isStoreByValue()) {
            throw new UnsupportedOperationException("Entries leave the process, so they are stored by value only");
        }
        if (torc == null) {
            torc = connect();
        }
        TorcConfiguration<K, V> own = TorcConfiguration.copy(configuration);
        TorcCache<K, V> cache = new TorcCache<>(this, torc, name, own, listenerThread);
        caches.put(name, cache);
        cache.showManagement(own.isManagementEnabled());
        cache.showStatistics(own.isStatisticsEnabled());
        return cache;
    }

    private Torc connect() {
        TorcBuilder builder = Torc.builder(uri.toString());
        time("torc.jcache.timeout-ms").ifPresent(builder::timeout);
        time("torc.jcache.connect-timeout-ms").ifPresent(builder::connectTimeout);
        return builder.connect();
    }

    /** Reads a property of this manager, or else of the system. */
    private Optional<Duration> time(String property) {
        String text = properties.getProperty(property, System.getProperty(property));
        if (text == null) {
            return Optional.empty();
        }
        if (!text.strip().matches("[1-9][0-9]{0,8}")) {
            throw new CacheException(property + ", " + text + " (expected: milliseconds, at least 1)");
        }
        return Optional.of(Duration.ofMillis(Long.parseLong(text.strip())));
    }

    @Override
    public <K, V> @Nullable Cache<K, V> getCache(String name, Class<K> keyType, Class<V> valueType) {
        checkOpen();
        requireNonNull(keyType, "keyType");
        requireNonNull(valueType, "valueType");
        TorcCache<K, V> cache = getCache(name);
        if (cache != null) {
            checkType("keys", keyType, cache.configuration().getKeyType());
            checkType("values", valueType, cache.configuration().getValueType());
        }
        return cache;
    }

    private static void checkType(String what, Class<?> asked, Class<?> configured) {
        if (!configured.equals(asked)) {
            throw new ClassCastException(
                    "The cache's " + what + " are " + configured.getName() + ", not " + asked.getName());
        }
    }

    @Override
    @SuppressWarnings("unchecked") // The specification leaves the types to the caller.
    public <K, V> @Nullable TorcCache<K, V> getCache(String name) {
        checkOpen();
        return (TorcCache<K, V>) caches.get(requireNonNull(name, "name"));
    }

    @Override
    public Iterable<String> getCacheNames() {
        checkOpen();
        return List.copyOf(caches.keySet());
    }

    /** Closes the cache and removes its entries for all processes, as the specification says. */
    @Override
    public synchronized void destroyCache(String name) {
        TorcCache<?, ?> cache = getCache(name);
        if (cache != null) {
            cache.clear();
            cache.close();
        }
    }

    void forget(TorcCache<?, ?> cache) {
        caches.remove(cache.getName(), cache);
    }

    @Override
    public void enableManagement(String name, boolean enabled) {
        TorcCache<?, ?> cache = getCache(name);
        if (cache != null) {
            cache.showManagement(enabled);
        }
    }

    @Override
    public void enableStatistics(String name, boolean enabled) {
        TorcCache<?, ?> cache = getCache(name);
        if (cache != null) {
            cache.showStatistics(enabled);
        }
    }

    @Override
    public void close() {
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
            List.copyOf(caches.values()).forEach(TorcCache::close);
            listenerThread.close();
            if (torc != null) {
                torc.close();
            }
        }
        provider.forget(this);
    }

    @Override
    public boolean isClosed() {
        return closed;
    }

    @Override
    public <T> T unwrap(Class<T> type) {
        Torc connection = torc;
        return Pair.unwrap(connection == null || type.isInstance(this) ? this : connection, type);
    }

    private void checkOpen() {
        if (closed) {
            throw new IllegalStateException("The cache manager is closed");
        }
    }
}
