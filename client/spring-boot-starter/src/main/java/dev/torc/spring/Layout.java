package dev.torc.spring;

import dev.torc.client.CacheBuilder;
import dev.torc.client.Torc;
import org.springframework.cache.Cache;

/** How one cache's entries look in the server: Torc's own form, or that of {@link RedisLayout}. */
interface Layout {
    CacheBuilder<Object, Object> begin(Torc torc);

    /** Resolves a key on the caller's thread, on which its prefix may depend. */
    default Object resolve(Object key) {
        return key;
    }

    default boolean storesNull() {
        return true;
    }

    default void clear(dev.torc.client.Cache<Object, Object> cache) {
        cache.invalidateAll();
    }

    default Cache decorate(Cache cache) {
        return cache;
    }
}
