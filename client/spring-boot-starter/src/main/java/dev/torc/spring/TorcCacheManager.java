package dev.torc.spring;

import dev.torc.client.CacheBuilder;
import dev.torc.client.KeyCodec;
import dev.torc.client.Torc;
import dev.torc.client.value.FieldJson;
import dev.torc.client.value.ValueCodec;
import dev.torc.spring.TorcProperties.CacheSettings;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;

/** Opens each cache when somebody first asks for its name. */
public final class TorcCacheManager implements CacheManager {
    private final Torc torc;
    private final TorcProperties properties;
    private final FieldJson json;
    private final ValueCodec<Object> values;
    private final Map<String, dev.torc.client.Cache<Object, Object>> caches = new ConcurrentHashMap<>();
    private final List<Consumer<dev.torc.client.Cache<Object, Object>>> listeners = new CopyOnWriteArrayList<>();

    /**
     * @param classLoader finds the classes of values
     * @param applicationPackages whose classes values may have, in addition to those of the properties
     */
    public TorcCacheManager(
            Torc torc, TorcProperties properties, ClassLoader classLoader, Collection<String> applicationPackages) {
        this(torc, properties, classLoader, applicationPackages, null);
    }

    /** @param codec stores all values; null: they are JSON with the names of their classes */
    public TorcCacheManager(
            Torc torc,
            TorcProperties properties,
            ClassLoader classLoader,
            Collection<String> applicationPackages,
            @Nullable ValueCodec<Object> codec) {
        this.torc = torc;
        this.properties = properties;
        this.json = new FieldJson(
                classLoader,
                Stream.concat(
                                applicationPackages.stream().map(name -> name + "."),
                                properties.getValueClasses().stream())
                        .toList());
        values = codec == null ? json.values(Object.class) : codec;
    }

    /** The cache of this name, as the current call of a cached method sees it. */
    @Override
    public Cache getCache(String name) {
        dev.torc.client.Cache<Object, Object> cache = caches.get(name);
        return new TorcCache(cache == null ? open(name) : cache, CachedCall.current());
    }

    /** Hears of all caches: of those that are open now, and of later ones. */
    synchronized void onOpen(Consumer<dev.torc.client.Cache<Object, Object>> listener) {
        listeners.add(listener);
        caches.values().forEach(listener);
    }

    @Override
    public Collection<String> getCacheNames() {
        return List.copyOf(caches.keySet());
    }

    private synchronized dev.torc.client.Cache<Object, Object> open(String name) {
        dev.torc.client.Cache<Object, Object> there = caches.get(name);
        if (there != null) {
            return there;
        }
        CacheBuilder<Object, Object> builder = torc.cache(name, new WithNulls(values))
                .keys(KeyCodec.of(json.values(Object.class)))
                .tags((key, value) -> value instanceof Tagged tagged ? tagged.tags() : List.of());
        set(name, CacheSettings::getExpireAfterWrite, builder::expireAfterWrite);
        set(name, CacheSettings::getRefreshAfterWrite, builder::refreshAfterWrite);
        set(name, CacheSettings::getStaleWhileFailing, builder::staleWhileFailing);
        set(name, CacheSettings::getNearCache, builder::nearCache);
        set(name, CacheSettings::getVersion, builder::version);
        dev.torc.client.Cache<Object, Object> cache = builder.build();
        caches.put(name, cache);
        listeners.forEach(listener -> listener.accept(cache));
        return cache;
    }

    private <T> void set(String cache, Function<CacheSettings, @Nullable T> setting, Consumer<T> to) {
        Optional.ofNullable(properties.getCaches().get(cache))
                .map(setting)
                .or(() -> Optional.of(properties.getDefaults()).map(setting))
                .ifPresent(to);
    }
}
