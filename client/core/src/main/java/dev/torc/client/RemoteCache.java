package dev.torc.client;

import static dev.torc.client.TorcBuilder.check;

import dev.torc.client.error.LoadException;
import dev.torc.client.near.NearCache;
import dev.torc.client.node.Request;
import dev.torc.client.node.Result;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A cache that combines near cache, servers and loader. */
final class RemoteCache<K, V> implements Cache<K, V> {
    private final String name;
    private final KeyCodec<K> keys;
    private final @Nullable Loader<K, V> loader;
    private final @Nullable Writer<K, V> writer;
    private final Counters counters = new Counters();
    private final TorcClient torc;
    private final RemoteStore<K, V> store;
    private final Loads<K, V> loads;
    private final BulkReads<K, V> bulk;
    private final @Nullable UsedKeys usedKeys;

    RemoteCache(TorcClient torc, CacheBuilder<K, V> options, @Nullable Loader<K, V> loader) {
        this.torc = torc;
        this.loader = loader;
        name = options.name;
        keys = options.keys;
        writer = options.writer;
        Times times = new Times(options);
        store = new RemoteStore<>(torc, options, times, counters);
        usedKeys = options.recordKeys ? torc.record(name) : null;
        torc.policies.follow(name, policy -> {
            times.set(
                    policy.expireAfterWrite() == null ? options.expireAfterWrite : policy.expireAfterWrite(),
                    policy.refreshAfterWrite() == null ? options.refreshAfterWrite : policy.refreshAfterWrite());
            store.near.resize(policy.nearCache() == null ? options.nearCache : policy.nearCache());
        });
        loads = new Loads<>(torc, options, store, counters);
        bulk = new BulkReads<>(options, store, loads, counters, loader);
    }

    @Override
    public String name() {
        return name;
    }

    // ---- reads

    @Override
    public @Nullable V get(K key) {
        return loader == null ? getIfPresent(key) : get(key, loader);
    }

    @Override
    public @Nullable V get(K key, Loader<? super K, ? extends V> loader) {
        String text = used(key);
        NearCache.Value<V> near = store.near.get(text);
        if (near != null) {
            counters.nearHits.increment();
            return near.value();
        }
        Fetched<V> found = loads.fetch(text);
        if (found != null && found.isUsable()) {
            counters.hits.increment();
            if (found.token() != null) {
                loads.refresh(key, text, loader, found);
            }
            return found.value();
        }
        counters.misses.increment();
        return loads.find(key, text, loader, found);
    }

    @Override
    public @Nullable V getIfPresent(K key) {
        String text = used(key);
        NearCache.Value<V> near = store.near.get(text);
        if (near != null) {
            counters.nearHits.increment();
            return near.value();
        }
        Fetched<V> found = store.get(text);
        (found.isUsable() ? counters.hits : counters.misses).increment();
        return found.isUsable() ? found.value() : null;
    }

    /** Counts a read. Returns the key as text. */
    private String used(K key) {
        String text = keys.encode(key);
        if (usedKeys != null) {
            usedKeys.count(text);
        }
        return text;
    }

    @Override
    public Map<K, V> getAll(Collection<? extends K> keys) {
        if (usedKeys != null) {
            keys.forEach(this::used);
        }
        return bulk.getAll(keys);
    }

    @Override
    public Map<K, V> getAllPresent(Collection<? extends K> keys) {
        if (usedKeys != null) {
            keys.forEach(this::used);
        }
        return bulk.getAllPresent(keys);
    }

    @Override
    public @Nullable Stored<V> find(K key) {
        byte[] bytes = (byte[])
                store.call(Request.onKey("GET", store.name(keys.encode(key)))).get(0);
        return bytes == null
                ? null
                : new Stored<>(store.reader.decode(bytes, false, null).value(), bytes);
    }

    @Override
    public Stream<K> keys() {
        return torc.servers.scan(store.pattern()).map(name -> keys.decode(store.key(name)));
    }

    @Override
    public List<K> mostUsedKeys(int max) {
        return new UsedKeys(torc.servers, name)
                .most(max).stream().map(keys::decode).toList();
    }

    @Override
    public int warm(List<? extends K> keys, int keysPerSecond, WarmProgress progress) {
        check(keysPerSecond > 0, "keysPerSecond", keysPerSecond, "at least 1");
        long start = System.nanoTime();
        int failed = 0;
        for (int done = 0; done < keys.size(); ) {
            long dueNanos = start + done * 1_000_000_000L / keysPerSecond;
            while (System.nanoTime() - dueNanos < 0) {
                LockSupport.parkNanos(dueNanos - System.nanoTime());
                if (Thread.interrupted()) {
                    Thread.currentThread().interrupt();
                    throw new LoadException("interrupted");
                }
            }
            List<? extends K> some = keys.subList(done, Math.min(keys.size(), done + bulk.warmAtOnce(keysPerSecond)));
            try {
                bulk.getAll(some);
            } catch (RuntimeException e) {
                failed += some.size();
            }
            done += some.size();
            progress.at(done, failed, keys.size());
        }
        return failed;
    }

    // ---- writes

    @Override
    public void put(K key, @Nullable V value, PutOptions options) {
        writeThrough(key, value);
        String text = keys.encode(key);
        store.write(text, store.set(key, text, value, options));
        counters.puts.increment();
    }

    @Override
    public void putAll(Map<? extends K, ? extends V> entries) {
        putAll(entries, PutOptions.DEFAULT);
    }

    @Override
    public void putAll(Map<? extends K, ? extends V> entries, PutOptions options) {
        List<String> texts = new ArrayList<>(entries.size());
        List<Request> requests = new ArrayList<>(entries.size());
        entries.forEach((key, value) -> {
            writeThrough(key, value);
            String text = keys.encode(key);
            texts.add(text);
            requests.add(store.set(key, text, value, options));
        });
        store.writeAll(texts, requests).forEach(Result::get);
        counters.puts.add(entries.size());
    }

    @Override
    public boolean replace(K key, @Nullable Stored<V> expected, @Nullable V value, PutOptions options) {
        checkNoWriter();
        Object[] condition = expected == null ? new Object[] {"NX"} : new Object[] {"IFEQ", expected.bytes};
        String text = keys.encode(key);
        boolean done = store.write(text, store.set(key, text, value, options, condition))
                        .get(0)
                != null;
        if (done) {
            counters.puts.increment();
        }
        return done;
    }

    @Override
    public boolean remove(K key, Stored<V> expected) {
        checkNoWriter();
        String text = keys.encode(key);
        return removed(store.write(
                text,
                Request.onKey("DELEX", store.name(text), "IFEQ", expected.bytes).patient()));
    }

    @Override
    public boolean remove(K key) {
        writeThrough(key, null);
        String text = keys.encode(key);
        return removed(store.write(text, Request.onKey("DEL", store.name(text)).patient()));
    }

    @Override
    public void invalidateAll(Collection<? extends K> keys) {
        removeAll(keys);
    }

    @Override
    public long removeAll(Collection<? extends K> keys) {
        keys.forEach(key -> writeThrough(key, null));
        long removed = 0;
        for (Result result :
                store.deleteAll(keys.stream().map(this.keys::encode).toList())) {
            long count = (Long) result.get().get(0);
            counters.removals.add(count);
            removed += count;
        }
        return removed;
    }

    private boolean removed(List<Object> reply) {
        boolean done = !reply.get(0).equals(0L);
        if (done) {
            counters.removals.increment();
        }
        return done;
    }

    /** A writer must run before the server is asked, but only the server knows whether the condition holds. */
    private void checkNoWriter() {
        if (writer != null) {
            throw new UnsupportedOperationException(
                    "the cache " + name
                            + " writes through (see CacheBuilder.writeThrough): only put and remove without a condition can do so");
        }
    }

    private void writeThrough(K key, @Nullable V value) {
        if (writer != null) {
            try {
                writer.write(key, value);
            } catch (RuntimeException e) {
                throw e;
            } catch (Exception e) {
                throw new LoadException("the writer failed: " + e, e);
            }
        }
    }

    @Override
    public void invalidateAll() {
        store.invalidateAll();
    }

    @Override
    public void invalidateTag(String tag) {
        torc.invalidateTag(name, tag);
    }

    @Override
    public boolean expire(K key, Duration after) {
        String text = keys.encode(key);
        Request expire =
                Request.onKey("PEXPIRE", store.name(text), after.toMillis()).patient();
        return !store.write(text, expire).get(0).equals(0L);
    }

    @Override
    public AsyncCache<K, V> async() {
        return new AsyncView<>(this, key -> {
            NearCache.Value<V> near = store.near.get(keys.encode(key));
            if (near == null) {
                return null;
            }
            used(key);
            counters.nearHits.increment();
            return CompletableFuture.completedFuture(near.value());
        });
    }

    @Override
    public CacheStatistics statistics() {
        return counters.read(store.near.size(), store.near.evictions());
    }
}
