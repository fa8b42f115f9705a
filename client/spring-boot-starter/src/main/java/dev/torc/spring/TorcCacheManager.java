package dev.torc.spring;

import dev.torc.client.CacheBuilder;
import dev.torc.client.KeyCodec;
import dev.torc.client.Torc;
import dev.torc.client.value.FieldJson;
import dev.torc.client.value.ValueCodec;
import dev.torc.spring.TorcProperties.CacheSettings;
import java.util.ArrayList;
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
    /** {@code Page}, {@code Slice} and their parts. */
    private static final String SPRING_DATA_VALUES = "org.springframework.data.domain.";

    private record Open(dev.torc.client.Cache<Object, Object> cache, Layout layout) {}

    private final Torc torc;
    private final List<String> configured;
    private final TorcProperties properties;
    private final Function<String, @Nullable Layout> layouts;
    private final Map<String, Open> caches = new ConcurrentHashMap<>();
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
        this(torc, properties, ownLayouts(properties, classLoader, applicationPackages, codec), List.of());
    }

    /** @param layouts returns null for a cache that does not exist */
    TorcCacheManager(
            Torc torc,
            TorcProperties properties,
            Function<String, @Nullable Layout> layouts,
            Collection<String> configured) {
        this.configured = List.copyOf(configured);
        this.torc = torc;
        this.properties = properties;
        this.layouts = layouts;
    }

    private static Function<String, @Nullable Layout> ownLayouts(
            TorcProperties properties,
            ClassLoader classLoader,
            Collection<String> applicationPackages,
            @Nullable ValueCodec<Object> codec) {
        ValueCodec<Object> json = json(properties, classLoader, applicationPackages);
        return name -> torc ->
                torc.cache(name, new WithNulls(codec == null ? json : codec)).keys(KeyCodec.of(json));
    }

    static ValueCodec<Object> json(
            TorcProperties properties, ClassLoader classLoader, Collection<String> applicationPackages) {
        List<String> allowed = new ArrayList<>(properties.getValueClasses());
        applicationPackages.forEach(name -> allowed.add(name + "."));
        allowed.add(SPRING_DATA_VALUES);
        return new FieldJson(classLoader, allowed).values(Object.class);
    }

    /** The cache of this name, as the current call of a cached method sees it. */
    @Override
    public @Nullable Cache getCache(String name) {
        Open known = caches.get(name);
        Open open = known == null ? open(name) : known;
        return open == null
                ? null
                : open.layout.decorate(new TorcCache(name, open.cache, open.layout, CachedCall.current()));
    }

    /** Hears of all caches: of those that are open now, and of later ones. */
    synchronized void onOpen(Consumer<dev.torc.client.Cache<Object, Object>> listener) {
        listeners.add(listener);
        caches.values().forEach(open -> listener.accept(open.cache));
    }

    @Override
    public Collection<String> getCacheNames() {
        return Stream.concat(configured.stream(), caches.keySet().stream())
                .distinct()
                .toList();
    }

    private synchronized @Nullable Open open(String name) {
        if (caches.containsKey(name)) {
            return caches.get(name);
        }
        Layout layout = layouts.apply(name);
        if (layout == null) {
            return null;
        }
        CacheBuilder<Object, Object> builder =
                layout.begin(torc).tags((key, value) -> value instanceof Tagged tagged ? tagged.tags() : List.of());
        set(name, CacheSettings::getExpireAfterWrite, builder::expireAfterWrite);
        set(name, CacheSettings::getRefreshAfterWrite, builder::refreshAfterWrite);
        set(name, CacheSettings::getStaleWhileFailing, builder::staleWhileFailing);
        set(name, CacheSettings::getNearCache, builder::nearCache);
        set(name, CacheSettings::getVersion, builder::version);
        dev.torc.client.Cache<Object, Object> cache = builder.build();
        caches.put(name, new Open(cache, layout));
        listeners.forEach(listener -> listener.accept(cache));
        return caches.get(name);
    }

    private <T> void set(String cache, Function<CacheSettings, @Nullable T> setting, Consumer<T> to) {
        Optional.ofNullable(properties.getCaches().get(cache))
                .map(setting)
                .or(() -> Optional.of(properties.getDefaults()).map(setting))
                .ifPresent(to);
    }
}
