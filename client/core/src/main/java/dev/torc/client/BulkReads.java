package dev.torc.client;

import dev.torc.client.error.ValueException;
import dev.torc.client.node.Request;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads many keys. This takes one round trip to each shard. Missing values add one for the permissions to load them,
 * one call of the bulk loader, and one round trip to store them.
 */
final class BulkReads<K, V> {
    /**
     * Number of keys that are requested together without a bulk loader. With more keys, permissions to load would
     * expire unused.
     */
    private static final int LOADED_ALONE = 1_000;

    private final KeyCodec<K> keys;
    private final RemoteStore<K, V> store;
    private final Loads<K, V> loads;
    private final Counters counters;
    private final @Nullable Loader<K, V> loader;
    private final @Nullable BulkLoader<K, V> bulkLoader;

    BulkReads(
            CacheBuilder<K, V> options,
            RemoteStore<K, V> store,
            Loads<K, V> loads,
            Counters counters,
            @Nullable Loader<K, V> loader) {
        this.keys = options.keys;
        this.store = store;
        this.loads = loads;
        this.counters = counters;
        this.loader = loader;
        this.bulkLoader = options.bulkLoader;
    }

    /** A key whose value must be loaded, with the server's answer, or null if there was none. */
    private record Missing<K, V>(
            K key, String text, @Nullable Fetched<V> found) {
        /** Returns whether another process is loading the value. */
        boolean isComing() {
            return found != null && found.isComing();
        }
    }

    Map<K, V> getAll(Collection<? extends K> wanted) {
        if (bulkLoader != null || wanted.size() <= LOADED_ALONE) {
            return getTogether(wanted);
        }
        Map<K, V> values = new LinkedHashMap<>();
        List<K> keys = new ArrayList<>(wanted);
        for (int from = 0; from < keys.size(); from += LOADED_ALONE) {
            values.putAll(getTogether(keys.subList(from, Math.min(keys.size(), from + LOADED_ALONE))));
        }
        return values;
    }

    private Map<K, V> getTogether(Collection<? extends K> wanted) {
        Map<K, @Nullable V> values = places(wanted);
        List<Missing<K, V>> missing = new ArrayList<>();
        List<Missing<K, V>> coming = new ArrayList<>();
        Far<K, V> far = far(values);
        List<ReadOutcome<V>> outcomes = store.fetchMany(far.texts);
        for (int i = 0; i < outcomes.size(); i++) {
            Map.Entry<K, @Nullable V> place = far.places.get(i);
            Fetched<V> found = outcomes.get(i).found();
            if (found == null) {
                counters.failures.increment();
            }
            if (found != null && found.isUsable()) {
                place.setValue(found.value());
                refresh(place.getKey(), far.texts.get(i), found);
            } else {
                Missing<K, V> one = new Missing<>(place.getKey(), far.texts.get(i), found);
                (one.isComing() ? coming : missing).add(one);
            }
        }
        counters.misses.add(missing.size() + coming.size());
        counters.hits.add(outcomes.size() - missing.size() - coming.size());
        // Values that others load come last, because this process must not wait while it has permissions to load.
        load(missing, values);
        coming.forEach(one -> loadAlone(one, values));
        return withoutNulls(values);
    }

    /** Returns how many keys are read together when a cache is warmed. More than one only helps with a bulk loader. */
    int warmAtOnce(int keysPerSecond) {
        return bulkLoader == null ? 1 : Math.min(100, Math.max(1, keysPerSecond / 10));
    }

    Map<K, V> getAllPresent(Collection<? extends K> wanted) {
        Map<K, @Nullable V> values = places(wanted);
        Far<K, V> far = far(values);
        List<Fetched<V>> found = store.getMany(far.texts);
        for (int i = 0; i < found.size(); i++) {
            Fetched<V> one = found.get(i);
            (one.isUsable() ? counters.hits : counters.misses).increment();
            far.places.get(i).setValue(one.isUsable() ? one.value() : null);
        }
        return withoutNulls(values);
    }

    /** Returns the result's map: each key once, in the caller's order, still without a value. */
    private Map<K, @Nullable V> places(Collection<? extends K> wanted) {
        Map<K, @Nullable V> values = new LinkedHashMap<>(wanted.size() / 3 * 4 + 4);
        wanted.forEach(key -> values.put(key, null));
        return values;
    }

    @SuppressWarnings("NullAway") // The nulls are removed.
    private Map<K, V> withoutNulls(Map<K, @Nullable V> values) {
        values.values().removeIf(Objects::isNull);
        return values;
    }

    /** The keys that a server must be asked for: their entries in the result, and their texts. */
    private record Far<K, V>(List<Map.Entry<K, @Nullable V>> places, List<String> texts) {}

    /** Sets the values that are in this process's memory, and returns the other keys. */
    private Far<K, V> far(Map<K, @Nullable V> values) {
        Far<K, V> far = new Far<>(new ArrayList<>(values.size()), new ArrayList<>(values.size()));
        for (Map.Entry<K, @Nullable V> place : values.entrySet()) {
            String text = keys.encode(place.getKey());
            var near = store.near.get(text);
            if (near == null) {
                far.places.add(place);
                far.texts.add(text);
            } else {
                counters.nearHits.increment();
                place.setValue(near.value());
            }
        }
        return far;
    }

    private void refresh(K key, String text, Fetched<V> found) {
        if (found.token() == null) {
            return;
        }
        if (loader != null) {
            loads.refresh(key, text, loader, found);
        } else {
            loads.release(text, found.token());
        }
    }

    private void load(List<Missing<K, V>> missing, Map<K, @Nullable V> values) {
        if (missing.isEmpty()) {
            return;
        }
        BulkLoader<K, V> bulk = bulkLoader;
        if (bulk == null) {
            int done = 0;
            try {
                for (Missing<K, V> one : missing) {
                    done++;
                    loadAlone(one, values);
                }
            } finally {
                missing.subList(done, missing.size()).forEach(this::release);
            }
            return;
        }
        Map<K, V> loaded;
        try {
            LinkedHashSet<K> which = new LinkedHashSet<>();
            missing.forEach(one -> which.add(one.key));
            loaded = loads.timed(() -> bulk.loadAll(which));
        } catch (RuntimeException e) {
            missing.forEach(this::release);
            if (missing.stream().allMatch(one -> one.found != null && one.found.readable())) {
                counters.staleHits.add(missing.size());
                missing.forEach(one -> values.put(one.key, one.found == null ? null : one.found.value()));
                return;
            }
            throw e;
        }
        store(missing, loaded);
        missing.forEach(one -> values.put(one.key, loaded.get(one.key)));
    }

    private void store(List<Missing<K, V>> missing, Map<K, V> loaded) {
        List<String> texts = new ArrayList<>();
        List<Request> requests = new ArrayList<>();
        for (Missing<K, V> one : missing) {
            V value = loaded.get(one.key);
            if (one.found == null) {
                continue;
            }
            if (value == null && !loads.remembersNull(one.found)) {
                release(one);
            } else {
                try {
                    requests.add(loads.setLoaded(one.key, one.text, value, one.found));
                    texts.add(one.text);
                } catch (ValueException e) {
                    store.codecFailures.notStored(e);
                    release(one);
                }
            }
        }
        store.writeAll(texts, requests).forEach(result -> {
            if (result.failure() != null) {
                counters.failures.increment();
            }
        });
    }

    private void loadAlone(Missing<K, V> one, Map<K, @Nullable V> values) {
        Loader<K, V> single = loader;
        BulkLoader<K, V> bulk = bulkLoader;
        if (single == null && bulk != null) {
            single = key -> bulk.loadAll(Set.of(key)).get(key);
        }
        if (single == null) {
            release(one);
        } else {
            values.put(one.key, loads.find(one.key, one.text, single, one.found));
        }
    }

    private void release(Missing<K, V> one) {
        if (one.found != null) {
            loads.release(one.text, one.found.token());
        }
    }
}
