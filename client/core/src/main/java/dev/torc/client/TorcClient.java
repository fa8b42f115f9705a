package dev.torc.client;

import dev.torc.client.error.TorcException;
import dev.torc.client.near.NearCaches;
import dev.torc.client.node.Discovery;
import dev.torc.client.node.Regions;
import dev.torc.client.node.Request;
import dev.torc.client.node.Servers;
import dev.torc.client.node.SourceWait;
import dev.torc.client.value.ValueCodec;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A connection with everything that its caches share. */
final class TorcClient implements Torc {
    private static final int BACKGROUND_THREADS_MAX = 64;
    private static final long POLICIES_MS = 3_000;
    private static final long USED_KEYS_MS = 60_000;

    final Servers servers;
    final NearCaches nearCaches;
    private final CallObserver observer;
    final Policies policies;
    final List<UsedKeys> usedKeys = new CopyOnWriteArrayList<>();
    private final long timeoutNanos;

    /** Whether a server of an early version has refused FETCH. */
    volatile boolean lacksFetch;

    /** How often {@link #awaitDatabase} has returned. Loads that began before may have read old rows. */
    final AtomicLong databaseWaits = new AtomicLong();

    private volatile boolean readsFromReplicas;

    /** Runs loads in the background, for which no caller waits. */
    private final ExecutorService background;

    TorcClient(TorcBuilder options) {
        observer = options.observer;
        timeoutNanos = options.timeout.toNanos();
        List<Discovery> all = options.regions.stream()
                .map(uris -> new Discovery(
                        uris, options.timeout, options.connectTimeout, options.waitingCallsMax, options.regionTimeout))
                .toList();
        Discovery discovery = all.get(0);
        Regions regions = new Regions(all, options.regionTimeout);
        servers = new Servers(regions, timeoutNanos);
        nearCaches = new NearCaches(servers, discovery, options.nearStaleness);
        regions.watch(nearCaches::forgetAll);
        background = new ThreadPoolExecutor(
                0, BACKGROUND_THREADS_MAX, 10, TimeUnit.SECONDS, new SynchronousQueue<>(), task -> {
                    Thread thread = new Thread(task, "torc-load");
                    thread.setDaemon(true);
                    return thread;
                });
        policies = new Policies(servers);
        every(discovery, POLICIES_MS, policies::look);
        every(discovery, USED_KEYS_MS, () -> usedKeys.forEach(UsedKeys::tell));
    }

    /** Runs a task repeatedly that may wait for servers. */
    private void every(Discovery discovery, long periodMs, Runnable task) {
        long firstMs = ThreadLocalRandom.current().nextLong(periodMs / 2, periodMs);
        Runnable quiet = () -> {
            try {
                task.run();
            } catch (TorcException e) {
                // The next run tries again.
            }
        };
        discovery.timer().scheduleWithFixedDelay(() -> inBackground(quiet), firstMs, periodMs, TimeUnit.MILLISECONDS);
    }

    @Override
    @SuppressWarnings("unchecked") // The codec is the type's.
    public <V> CacheBuilder<String, V> cache(String name, Class<V> type) {
        ValueCodec<?> codec = type == byte[].class
                ? ValueCodec.bytes()
                : type == String.class ? ValueCodec.strings() : ValueCodec.json(type);
        return cache(name, (ValueCodec<V>) codec);
    }

    @Override
    public <V> CacheBuilder<String, V> cache(String name, ValueCodec<V> codec) {
        return new CacheBuilder<>(this, name, KeyCodec.strings(), codec);
    }

    <K, V> Cache<K, V> build(CacheBuilder<K, V> options, @Nullable Loader<K, V> loader) {
        if (options.readFromReplicas) {
            readsFromReplicas = true;
        }
        return new RemoteCache<>(this, options, loader);
    }

    UsedKeys record(String cache) {
        UsedKeys keys = new UsedKeys(servers, cache);
        usedKeys.add(keys);
        return keys;
    }

    @Override
    public void setPolicy(String cache, @Nullable CachePolicy policy) {
        policies.set(cache, policy);
    }

    @Override
    public void invalidateTag(String tag) {
        invalidateTag("", tag);
    }

    void invalidateTag(String cache, String tag) {
        observed(cache, "INVALIDATE", 1, () -> {
            servers.callPrimaries(Request.of("INVALIDATE", "TAG", tag).patient());
            return true;
        });
        nearCaches.catchUp(timeoutNanos);
    }

    @Override
    public void ping() {
        servers.callPrimaries(Request.of("PING"));
    }

    @Override
    public void awaitDatabase(String name, Duration timeout) {
        TorcBuilder.check(!timeout.isNegative() && !timeout.isZero(), "timeout", timeout, "more than 0");
        observed("", "REGION", 0, () -> {
            new SourceWait(servers, "database:" + name, readsFromReplicas).await(timeout);
            return true;
        });
        nearCaches.catchUp(timeoutNanos);
        databaseWaits.incrementAndGet();
    }

    /** Returns whether the servers have FETCH and tags. Redis has not, and then each process loads for itself. */
    boolean hasLeases() {
        return !lacksFetch && servers.areTorc();
    }

    /** Runs a call to a server, and reports it to the observer. */
    <T> T observed(String cache, String command, int keys, Supplier<T> call) {
        CallObserver.Call observation = observer.begin(cache, command, keys);
        Throwable failure = null;
        try {
            return call.get();
        } catch (RuntimeException e) {
            failure = e;
            throw e;
        } finally {
            observation.end(failure);
        }
    }

    /** Runs a task in the background. Returns false if there is no room for it now. */
    boolean inBackground(Runnable task) {
        try {
            background.execute(task);
            return true;
        } catch (RejectedExecutionException e) {
            return false;
        }
    }

    @Override
    public void close() {
        background.shutdownNow();
        servers.close();
        nearCaches.close();
    }
}
