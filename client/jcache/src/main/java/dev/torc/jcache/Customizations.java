package dev.torc.jcache;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import javax.cache.Cache;
import javax.cache.configuration.CompleteConfiguration;
import javax.cache.configuration.Factory;
import javax.cache.integration.CacheLoader;
import javax.cache.integration.CacheLoaderException;
import javax.cache.integration.CacheWriter;
import javax.cache.integration.CacheWriterException;
import org.jspecify.annotations.Nullable;

/** A cache's loader and writer, with the exceptions that the specification wants. */
final class Customizations<K, V> {
    private final @Nullable CacheLoader<K, V> loader;
    private final @Nullable CacheWriter<? super K, ? super V> writer;
    private final boolean readThrough;
    private final boolean writeThrough;

    Customizations(CompleteConfiguration<K, V> configuration) {
        loader = create(configuration.getCacheLoaderFactory());
        writer = create(configuration.getCacheWriterFactory());
        readThrough = configuration.isReadThrough();
        writeThrough = configuration.isWriteThrough();
    }

    static <T> @Nullable T create(@Nullable Factory<T> factory) {
        return factory == null ? null : factory.create();
    }

    boolean loadsMisses() {
        return readThrough && loader != null;
    }

    boolean hasLoader() {
        return loader != null;
    }

    boolean writes() {
        return writeThrough && writer != null;
    }

    /** Loads a missing value, if the cache reads through. */
    @Nullable V load(K key) {
        if (loader == null || !readThrough) {
            return null;
        }
        try {
            return loader.load(key);
        } catch (RuntimeException e) {
            throw e instanceof CacheLoaderException ? e : new CacheLoaderException("The loader failed: " + e, e);
        }
    }

    Map<K, V> loadAll(Set<? extends K> keys) {
        if (loader == null) {
            return Map.of();
        }
        try {
            Map<K, V> loaded = loader.loadAll(keys);
            return loaded == null ? new HashMap<>() : loaded;
        } catch (RuntimeException e) {
            throw e instanceof CacheLoaderException ? e : new CacheLoaderException("The loader failed: " + e, e);
        }
    }

    void write(K key, V value) {
        if (writes()) {
            attempt(() -> writer().write(new Pair<>(key, value)));
        }
    }

    void delete(K key) {
        if (writes()) {
            attempt(() -> writer().delete(key));
        }
    }

    /**
     * Writes many entries, and takes those out of the map that the writer has not written.
     *
     * @return what the writer threw: to be thrown when the cache has the others
     */
    @Nullable RuntimeException writeAll(Map<K, V> entries) {
        if (!writes() || entries.isEmpty()) {
            return null;
        }
        List<Cache.Entry<? extends K, ? extends V>> left = new ArrayList<>();
        entries.forEach((key, value) -> left.add(new Pair<>(key, value)));
        try {
            attempt(() -> writeAll(writer(), left));
            return null;
        } catch (RuntimeException e) {
            left.forEach(entry -> entries.remove(entry.getKey()));
            return e;
        }
    }

    /** Removes many keys by the writer, and takes those out of the collection that it has not removed. */
    @Nullable RuntimeException deleteAll(Set<K> keys) {
        if (!writes() || keys.isEmpty()) {
            return null;
        }
        Collection<K> left = new ArrayList<>(keys);
        try {
            attempt(() -> writer().deleteAll(left));
            return null;
        } catch (RuntimeException e) {
            keys.removeAll(left);
            return e;
        }
    }

    @SuppressWarnings({"unchecked", "rawtypes"}) // The interface's signature allows no writer of a supertype.
    private static void writeAll(CacheWriter writer, Collection<?> entries) {
        writer.writeAll(entries);
    }

    private CacheWriter<? super K, ? super V> writer() {
        return Objects.requireNonNull(writer);
    }

    private static void attempt(Runnable write) {
        try {
            write.run();
        } catch (RuntimeException e) {
            throw e instanceof CacheWriterException ? e : new CacheWriterException("The writer failed: " + e, e);
        }
    }

    void close() {
        close(loader);
        close(writer);
    }

    /** Closes a loader or a writer, if it can be closed. Its exceptions are ignored. */
    static void close(@Nullable Object customization) {
        if (customization instanceof AutoCloseable closeable) {
            try {
                closeable.close();
            } catch (Exception e) {
                System.getLogger(Customizations.class.getName())
                        .log(System.Logger.Level.WARNING, "Could not close " + customization.getClass(), e);
            }
        }
    }
}
