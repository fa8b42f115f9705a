package dev.torc.jcache;

import static java.util.Objects.requireNonNull;

import dev.torc.client.Stored;
import dev.torc.client.Torc;
import dev.torc.jcache.Changes.Decision;
import dev.torc.jcache.ProcessedEntry.Fate;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.cache.Cache;
import javax.cache.CacheManager;
import javax.cache.configuration.CacheEntryListenerConfiguration;
import javax.cache.configuration.Configuration;
import javax.cache.integration.CompletionListener;
import javax.cache.processor.EntryProcessor;
import javax.cache.processor.EntryProcessorException;
import javax.cache.processor.EntryProcessorResult;
import org.jspecify.annotations.Nullable;

/**
 * What each operation does, in the specification's order: ask the writer, change the entry, tell the listeners, count.
 *
 * <p>Operations that depend on the entry's state run in {@link Changes}. Where nobody needs the old state, {@link #put}
 * and {@link #clear} go to the server at once.
 */
final class TorcCache<K, V> implements Cache<K, V> {
    private final TorcCacheManager manager;
    private final String name;
    private final TorcConfiguration<K, V> configuration;
    private final Entries<K, V> entries;
    private final Expiry expiry;
    private final Customizations<K, V> customizations;
    private final Listeners<K, V> listeners;
    private final ListenerThread thread;
    private final Counts counts = new Counts();
    private final Changes<K, V> changes;
    private volatile boolean closed;

    TorcCache(
            TorcCacheManager manager,
            Torc torc,
            String name,
            TorcConfiguration<K, V> configuration,
            ListenerThread thread) {
        this.manager = manager;
        this.name = name;
        this.configuration = configuration;
        this.thread = thread;
        this.entries = new Entries<>(Stores.open(torc, name, configuration, manager));
        this.expiry = new Expiry(configuration.getExpiryPolicyFactory().create());
        this.customizations = new Customizations<>(configuration);
        this.listeners = new Listeners<>(thread);
        this.changes = new Changes<>(this, entries, expiry, customizations, listeners, counts);
        configuration.getCacheEntryListenerConfigurations().forEach(listeners::add);
    }

    // ---- reads

    @Override
    @SuppressWarnings("NullAway") // The interface has no annotations: null says that there is none.
    public V get(K key) {
        checkKey(key);
        long start = System.nanoTime();
        V value = entries.read(key);
        counts.read(value != null);
        if (value != null) {
            changes.accessed(key);
        } else {
            value = customizations.load(key);
            if (value != null) {
                changes.addLoaded(key, value);
            }
        }
        counts.getTook(start);
        return value;
    }

    @Override
    public Map<K, V> getAll(Set<? extends K> keys) {
        checkKeys(keys);
        long start = System.nanoTime();
        Map<K, V> found = new HashMap<>(entries.readAll(keys));
        found.keySet().forEach(changes::accessed);
        counts.reads(keys.size(), found.size());
        if (customizations.loadsMisses() && found.size() < keys.size()) {
            Set<K> missing = new HashSet<>(keys);
            missing.removeAll(found.keySet());
            customizations.loadAll(missing).forEach((key, value) -> {
                if (value != null) {
                    changes.addLoaded(key, value);
                    found.put(key, value);
                }
            });
        }
        counts.getTook(start);
        return found;
    }

    @Override
    public boolean containsKey(K key) {
        checkKey(key);
        Stored<V> found = entries.find(key);
        return found != null && found.value() != null;
    }

    @Override
    public void loadAll(Set<? extends K> keys, boolean replaceExistingValues, @Nullable CompletionListener completion) {
        checkKeys(keys);
        Set<K> wanted = new HashSet<>(keys);
        thread.run(() -> {
            try {
                loadNow(wanted, replaceExistingValues);
            } catch (RuntimeException e) {
                if (completion != null) {
                    completion.onException(e);
                }
                return;
            }
            if (completion != null) {
                completion.onCompletion();
            }
        });
    }

    private void loadNow(Set<K> keys, boolean replace) {
        if (!customizations.hasLoader()) {
            return;
        }
        if (!replace) {
            keys.removeAll(entries.readAll(keys).keySet());
        }
        customizations.loadAll(keys).forEach((key, value) -> {
            if (value != null && replace) {
                changes.change(key, old -> new Decision<>(Fate.LOADED, value, true));
            } else if (value != null) {
                changes.addLoaded(key, value);
            }
        });
    }

    // ---- writes

    @Override
    public void put(K key, V value) {
        checkEntry(key, value);
        long start = System.nanoTime();
        if (mayPutBlindly()) {
            customizations.write(key, value);
            entries.put(key, value, expiry.forCreation());
            counts.puts(1);
        } else {
            changes.change(key, old -> Decision.set(value, true));
        }
        counts.putTook(start);
    }

    /** Returns whether a value can be stored without reading the old one, because nothing depends on that. */
    private boolean mayPutBlindly() {
        return listeners.isEmpty()
                && expiry.isSameForUpdate()
                && !expiry.forCreation().isZero();
    }

    @Override
    @SuppressWarnings("NullAway") // The interface has no annotations: null says that there was none.
    public V getAndPut(K key, V value) {
        checkEntry(key, value);
        long start = System.nanoTime();
        V before = changes.change(key, old -> Decision.set(value, Optional.ofNullable(old)))
                .orElse(null);
        counts.read(before != null);
        counts.getTook(start);
        counts.putTook(start);
        return before;
    }

    @Override
    public void putAll(Map<? extends K, ? extends V> map) {
        checkOpen();
        map.forEach(this::checkEntry);
        long start = System.nanoTime();
        Map<K, V> left = new HashMap<>(map);
        RuntimeException failure = customizations.writeAll(left);
        if (mayPutBlindly()) {
            entries.putAll(left, expiry.forCreation());
            counts.puts(left.size());
        } else {
            left.forEach((key, value) -> changes.change(key, old -> new Decision<>(Fate.WRITTEN, value, true)));
        }
        counts.putTook(start);
        if (failure != null) {
            throw failure;
        }
    }

    @Override
    public boolean putIfAbsent(K key, V value) {
        checkEntry(key, value);
        long start = System.nanoTime();
        boolean stored = changes.change(key, old -> old == null ? Decision.set(value, true) : Decision.leave(false));
        counts.read(!stored);
        counts.putTook(start);
        return stored;
    }

    @Override
    public boolean replace(K key, V oldValue, V newValue) {
        checkEntry(key, newValue);
        checkValue(oldValue);
        return changes.change(key, old -> {
            counts.read(old != null);
            if (old == null) {
                return Decision.leave(false);
            }
            return old.equals(oldValue) ? Decision.set(newValue, true) : Decision.read(false);
        });
    }

    @Override
    public boolean replace(K key, V value) {
        checkEntry(key, value);
        return changes.change(key, old -> {
            counts.read(old != null);
            return old == null ? Decision.leave(false) : Decision.set(value, true);
        });
    }

    @Override
    @SuppressWarnings("NullAway") // The interface has no annotations: null says that there was none.
    public V getAndReplace(K key, V value) {
        checkEntry(key, value);
        V before = changes.change(
                        key,
                        old -> old == null
                                ? Decision.leave(Optional.<V>empty())
                                : Decision.set(value, Optional.of(old)))
                .orElse(null);
        counts.read(before != null);
        return before;
    }

    // ---- removals

    @Override
    public boolean remove(K key) {
        checkKey(key);
        long start = System.nanoTime();
        boolean removed = changes.change(key, old -> Decision.remove(old != null));
        counts.removalTook(start);
        return removed;
    }

    @Override
    public boolean remove(K key, V oldValue) {
        checkEntry(key, oldValue);
        long start = System.nanoTime();
        boolean removed = changes.change(key, old -> {
            counts.read(old != null);
            if (old == null) {
                return Decision.leave(false);
            }
            return old.equals(oldValue) ? Decision.remove(true) : Decision.read(false);
        });
        counts.removalTook(start);
        return removed;
    }

    @Override
    @SuppressWarnings("NullAway") // The interface has no annotations: null says that there was none.
    public V getAndRemove(K key) {
        checkKey(key);
        long start = System.nanoTime();
        V before = changes.change(key, old -> Decision.<V, Optional<V>>remove(Optional.ofNullable(old)))
                .orElse(null);
        counts.read(before != null);
        counts.removalTook(start);
        return before;
    }

    @Override
    public void removeAll(Set<? extends K> keys) {
        checkKeys(keys);
        Set<K> left = new HashSet<>(keys);
        RuntimeException failure = customizations.deleteAll(left);
        if (listeners.isEmpty()) {
            counts.removals(entries.removeAll(left));
        } else {
            left.forEach(changes::drop);
        }
        if (failure != null) {
            throw failure;
        }
    }

    @Override
    public void removeAll() {
        checkOpen();
        Set<K> keys = new HashSet<>();
        entries.keys().forEachRemaining(keys::add);
        removeAll(keys);
    }

    @Override
    public void clear() {
        checkOpen();
        entries.clear();
    }

    // ---- entry processors

    @Override
    @SuppressWarnings("NullAway") // The interface has no annotations: processors may return null.
    public <T> T invoke(K key, EntryProcessor<K, V, T> processor, Object... arguments) {
        checkKey(key);
        requireNonNull(processor, "processor");
        long start = System.nanoTime();
        Optional<T> result = changes.change(key, old -> {
            counts.read(old != null);
            ProcessedEntry<K, V> entry = new ProcessedEntry<>(key, old, customizations::load);
            T answer;
            try {
                answer = processor.process(entry, arguments);
            } catch (EntryProcessorException e) {
                throw e;
            } catch (Throwable e) {
                throw new EntryProcessorException("The entry processor failed: " + e, e);
            }
            return new Decision<>(entry.fate(), entry.value(), Optional.ofNullable(answer));
        });
        counts.getTook(start);
        return result.orElse(null);
    }

    @Override
    public <T> Map<K, EntryProcessorResult<T>> invokeAll(
            Set<? extends K> keys, EntryProcessor<K, V, T> processor, Object... arguments) {
        checkKeys(keys);
        requireNonNull(processor, "processor");
        Map<K, EntryProcessorResult<T>> results = new HashMap<>();
        for (K key : keys) {
            try {
                T result = invoke(key, processor, arguments);
                if (result != null) {
                    results.put(key, () -> result);
                }
            } catch (RuntimeException e) {
                EntryProcessorException failure = e instanceof EntryProcessorException known
                        ? known
                        : new EntryProcessorException("The entry processor failed: " + e, e);
                results.put(key, () -> {
                    throw failure;
                });
            }
        }
        return results;
    }

    // ---- iteration

    /** Reads entries while it goes on: what others change meanwhile may be seen or not. */
    @Override
    public Iterator<Entry<K, V>> iterator() {
        checkOpen();
        return new EntryIterator<>(this, entries, entry -> {
            counts.read(true);
            changes.accessed(entry.getKey());
        });
    }

    // ---- management

    @Override
    public String getName() {
        return name;
    }

    @Override
    public CacheManager getCacheManager() {
        return manager;
    }

    TorcConfiguration<K, V> configuration() {
        return configuration;
    }

    @Override
    public <C extends Configuration<K, V>> C getConfiguration(Class<C> type) {
        if (type.isInstance(configuration)) {
            return type.cast(configuration);
        }
        throw new IllegalArgumentException("The configuration is no " + type.getName());
    }

    @Override
    public void registerCacheEntryListener(CacheEntryListenerConfiguration<K, V> listener) {
        checkOpen();
        // Refuses a listener that is registered already.
        configuration.addCacheEntryListenerConfiguration(listener);
        listeners.add(listener);
    }

    @Override
    public void deregisterCacheEntryListener(CacheEntryListenerConfiguration<K, V> listener) {
        checkOpen();
        configuration.removeCacheEntryListenerConfiguration(requireNonNull(listener, "listener"));
        listeners.remove(listener);
    }

    void showManagement(boolean show) {
        configuration.setManagementEnabled(show);
        Beans.show(this, Beans.CONFIGURATION, new ConfigurationBean(configuration), show);
    }

    void showStatistics(boolean show) {
        configuration.setStatisticsEnabled(show);
        counts.enable(show);
        Beans.show(this, Beans.STATISTICS, counts, show);
    }

    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        manager.forget(this);
        showManagement(false);
        showStatistics(false);
        listeners.close();
        customizations.close();
        expiry.close();
    }

    @Override
    public boolean isClosed() {
        return closed;
    }

    @Override
    public <T> T unwrap(Class<T> type) {
        return Pair.unwrap(this, type);
    }

    // ---- checks

    void checkOpen() {
        if (closed) {
            throw new IllegalStateException("The cache " + name + " is closed");
        }
    }

    private void checkKey(K key) {
        checkOpen();
        checkType("key", requireNonNull(key, "key"), configuration.getKeyType());
    }

    private void checkKeys(Set<? extends K> keys) {
        checkOpen();
        keys.forEach(this::checkKey);
    }

    private void checkValue(V value) {
        checkType("value", requireNonNull(value, "value"), configuration.getValueType());
    }

    private void checkEntry(K key, V value) {
        checkKey(key);
        checkValue(value);
    }

    private static void checkType(String what, Object object, Class<?> type) {
        if (!type.isInstance(object)) {
            throw new ClassCastException(
                    "The " + what + " is a " + object.getClass().getName() + ", and the cache's are " + type.getName());
        }
    }
}
