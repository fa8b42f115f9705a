package dev.torc.jcache;

import static java.util.Objects.requireNonNull;

import java.util.function.Function;
import javax.cache.processor.MutableEntry;
import org.jspecify.annotations.Nullable;

/** An entry while a processor has it: nothing reaches the cache before the processor has returned. */
final class ProcessedEntry<K, V> implements MutableEntry<K, V> {
    /** What becomes of the entry. */
    enum Fate {
        UNTOUCHED,
        READ,
        LOADED,
        SET,
        /** The value was set, and the writer has it already. */
        WRITTEN,
        REMOVED
    }

    private final K key;
    private final boolean existed;
    private final Function<K, @Nullable V> loader;
    private @Nullable V value;
    private Fate fate = Fate.UNTOUCHED;

    /** @param value null: there is none */
    ProcessedEntry(K key, @Nullable V value, Function<K, @Nullable V> loader) {
        this.key = key;
        this.value = value;
        this.existed = value != null;
        this.loader = loader;
    }

    Fate fate() {
        return fate;
    }

    @Nullable V value() {
        return value;
    }

    @Override
    public K getKey() {
        return key;
    }

    @Override
    @SuppressWarnings("NullAway") // The interface has no annotations: null says that there is none.
    public V getValue() {
        if (fate == Fate.UNTOUCHED) {
            if (value != null) {
                fate = Fate.READ;
            } else {
                value = loader.apply(key);
                fate = value == null ? Fate.UNTOUCHED : Fate.LOADED;
            }
        }
        return value;
    }

    @Override
    public boolean exists() {
        return value != null;
    }

    @Override
    public void setValue(V newValue) {
        value = requireNonNull(newValue, "value");
        fate = Fate.SET;
    }

    @Override
    public void remove() {
        // An entry that only this processor has created needs no removal.
        fate = !existed && (fate == Fate.SET || fate == Fate.LOADED) ? Fate.UNTOUCHED : Fate.REMOVED;
        value = null;
    }

    @Override
    public <T> T unwrap(Class<T> type) {
        return Pair.unwrap(this, type);
    }
}
