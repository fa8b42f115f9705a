package dev.torc.jcache;

import javax.cache.Cache;

/** An entry as it was when somebody asked for it. */
record Pair<K, V>(K key, V value) implements Cache.Entry<K, V> {
    @Override
    public K getKey() {
        return key;
    }

    @Override
    public V getValue() {
        return value;
    }

    @Override
    public <T> T unwrap(Class<T> type) {
        return unwrap(this, type);
    }

    /** Does the work of each {@code unwrap} in the specification. */
    static <T> T unwrap(Object object, Class<T> type) {
        if (type.isInstance(object)) {
            return type.cast(object);
        }
        throw new IllegalArgumentException("This is no " + type.getName());
    }
}
