package dev.torc.jcache;

import javax.cache.Cache;
import javax.cache.event.CacheEntryEvent;
import javax.cache.event.EventType;
import org.jspecify.annotations.Nullable;

/** A change of an entry, as listeners hear of it. */
final class Event<K, V> extends CacheEntryEvent<K, V> {
    private static final long serialVersionUID = 1;

    private final transient K key;
    private final transient V value;
    private final transient @Nullable V old;

    /**
     * @param value the new one; of a removed entry the last one
     * @param old null: there was none
     */
    Event(Cache<K, V> source, EventType type, K key, V value, @Nullable V old) {
        super(source, type);
        this.key = key;
        this.value = value;
        this.old = old;
    }

    @Override
    public K getKey() {
        return key;
    }

    @Override
    public V getValue() {
        return value;
    }

    @Override
    @SuppressWarnings("NullAway") // The interface has no annotations: null says that there is none.
    public V getOldValue() {
        return old;
    }

    @Override
    public boolean isOldValueAvailable() {
        return old != null;
    }

    @Override
    public <T> T unwrap(Class<T> type) {
        return Pair.unwrap(this, type);
    }
}
