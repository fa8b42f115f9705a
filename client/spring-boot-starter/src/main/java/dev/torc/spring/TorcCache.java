package dev.torc.spring;

import dev.torc.client.PutOptions;
import dev.torc.client.Stored;
import dev.torc.client.error.LoadException;
import dev.torc.client.error.TorcException;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cache.support.AbstractValueAdaptingCache;

/** Spring's view of a cache, for one call of a method or for all. It remembers that a method has returned null. */
final class TorcCache extends AbstractValueAdaptingCache {
    private static final Logger LOG = LoggerFactory.getLogger(TorcCache.class);
    private static final int LOGGED_MAX = 1_000;

    /** The causes that were logged. */
    private static final Set<String> LOGGED = ConcurrentHashMap.newKeySet();

    private final dev.torc.client.Cache<Object, Object> cache;
    private final String name;
    private final Layout layout;
    private final @Nullable CachedCall call;
    private final MissedKeys missed;

    /** @param call null: somebody uses the cache without an annotation */
    TorcCache(String name, dev.torc.client.Cache<Object, Object> cache, Layout layout, @Nullable CachedCall call) {
        super(layout.storesNull());
        this.name = name;
        this.layout = layout;
        this.cache = cache;
        this.call = call;
        missed = call == null ? new MissedKeys() : call.missed;
    }

    @Override
    public String getName() {
        return name;
    }

    @Override
    public dev.torc.client.Cache<Object, Object> getNativeCache() {
        return cache;
    }

    @Override
    protected @Nullable Object lookup(Object given) {
        Object key = layout.resolve(given);
        Object value = cache.getIfPresent(key);
        if (value == null) {
            missed.add(key);
        }
        return value;
    }

    /** For methods that return a {@code CompletableFuture} or a reactive type. */
    @Override
    public CompletableFuture<?> retrieve(Object given) {
        Object key = layout.resolve(given);
        return CompletableFuture.supplyAsync(() -> toValueWrapper(lookup(key)), Waiting.EXECUTOR);
    }

    @Override
    public <T> CompletableFuture<T> retrieve(Object given, Supplier<CompletableFuture<T>> loader) {
        Object key = layout.resolve(given);
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return get(key, () -> loader.get().join());
                    } catch (ValueRetrievalException e) {
                        Throwable cause = e.getCause();
                        throw cause instanceof CompletionException failed ? failed : new CompletionException(cause);
                    }
                },
                Waiting.EXECUTOR);
    }

    /** Of all processes only one loads; the others wait for its value. */
    @Override
    @SuppressWarnings("unchecked") // The loader makes what the caller wants.
    public <T> @Nullable T get(Object key, Callable<T> loader) {
        try {
            return (T) fromStoreValue(Tagged.unwrap(cache.get(layout.resolve(key), missing -> {
                T value = loader.call();
                return value == null && !isAllowNullValues() ? null : new Tagged(toStoreValue(value), tags(value));
            })));
        } catch (LoadException e) {
            throw new ValueRetrievalException(key, loader, e.getCause() == null ? e : e.getCause());
        } catch (RuntimeException e) {
            throw new ValueRetrievalException(key, loader, e);
        }
    }

    private Collection<String> tags(@Nullable Object value) {
        return call == null ? List.of() : call.tags(value);
    }

    private PutOptions options(@Nullable Object value) {
        return PutOptions.DEFAULT.withTags(tags(value));
    }

    @Override
    public void put(Object given, @Nullable Object value) {
        Object key = layout.resolve(given);
        boolean isFound = call == null ? missed.take(key) : missed.contains(key);
        try {
            cache.put(key, toStoreValue(value), isFound ? options(value).tryOnce() : options(value));
        } catch (TorcException e) {
            if (!isFound && (call == null || !call.returnsMany())) {
                throw e;
            }
            String cause = e.getClass().getSimpleName() + " " + cache.name();
            if (LOGGED.size() < LOGGED_MAX && LOGGED.add(cause)) {
                LOG.warn("Cache {}: a method's result was not cached: {}", cache.name(), e.getMessage());
            }
        }
    }

    @Override
    public @Nullable ValueWrapper putIfAbsent(Object key, @Nullable Object value) {
        Stored<Object> there = null;
        while (!cache.replace(key, there, toStoreValue(value), options(value))) {
            there = cache.find(key);
            if (there != null && there.value() != null) {
                return toValueWrapper(there.value());
            }
            // It has gone in the meantime, or is of another version and so counts as missing.
        }
        return null;
    }

    @Override
    public void evict(Object key) {
        cache.remove(key);
    }

    @Override
    public boolean evictIfPresent(Object key) {
        return cache.remove(key);
    }

    @Override
    public void clear() {
        layout.clear(cache);
    }
}
