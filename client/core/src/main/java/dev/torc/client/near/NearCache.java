package dev.torc.client.near;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.torc.client.node.Servers.Route;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The values of one cache that this process has read and the server watches.
 *
 * <p>A reply and the message that it is outdated are handled by different threads. So each key has a counter, shared
 * with others, of what was forgotten: a value is only kept if its counter is the same as before the read was sent.
 *
 * @param <V> the type of the values
 */
public final class NearCache<V> {
    private static final int COUNTERS = 4096;
    private static final int HOT_READS = 3;
    private static final long HOT_NANOS = 10_000_000_000L;

    private final NearCaches all;
    final String prefix;
    private final boolean onlyHot;
    private final Cache<String, Value<V>> values;
    private final LongAdder evictions = new LongAdder();
    private final AtomicIntegerArray forgotten = new AtomicIntegerArray(COUNTERS);
    private final AtomicInteger generation = new AtomicInteger();
    private final AtomicIntegerArray reads = new AtomicIntegerArray(COUNTERS);
    private volatile long countedSince = System.nanoTime();
    private volatile int max;

    NearCache(NearCaches all, String prefix, int max, boolean onlyHot) {
        this.all = all;
        this.prefix = prefix;
        this.onlyHot = onlyHot;
        this.max = max;
        values = Caffeine.newBuilder()
                .maximumSize(max)
                .evictionListener((key, value, cause) -> evictions.increment())
                .build();
    }

    /**
     * A value in memory.
     *
     * @param value null if the cache remembers that there is none
     * @param expiresNanos time at which the value is too old, whether the server reports a change or not
     * @param count number of its confirmation's extensions when it came
     * @param generation number of calls of {@link #forgetAll} before it came
     */
    public record Value<V>(
            @Nullable V value, Confirmation confirmation, long expiresNanos, int count, int generation) {}

    /** A read whose value may be kept. */
    public record Read(Route route, Confirmation confirmation, int forgotten) {}

    /** Returns a value if it exists and may be used. */
    public @Nullable Value<V> get(String key) {
        Value<V> value = max == 0 ? null : values.getIfPresent(key);
        if (value == null || value.generation != generation.get()) {
            return null;
        }
        long now = System.nanoTime();
        return value.confirmation.holds(now) && now - value.expiresNanos < 0 ? value : null;
    }

    /** Begins a read. Returns null if the value will not be kept, so that any connection may be used. */
    public @Nullable Read read(String key, byte[] name) {
        if (max == 0 || onlyHot && !isHot(key)) {
            return null;
        }
        Tracker.Live live = all.live(name);
        return live == null ? null : new Read(live.route(), live.confirmation(), forgotten.get(counter(key)));
    }

    private boolean isHot(String key) {
        long now = System.nanoTime();
        if (now - countedSince > HOT_NANOS) {
            countedSince = now;
            for (int i = 0; i < COUNTERS; i++) {
                reads.lazySet(i, 0);
            }
        }
        // Two keys may share a counter. Then a key may enter that is not hot, which is harmless.
        return reads.incrementAndGet(counter(key)) >= HOT_READS;
    }

    private static int counter(String key) {
        int hash = key.hashCode() * 0x9E3779B9;
        return (hash ^ hash >>> 15) & COUNTERS - 1;
    }

    /** Keeps a value that was read, unless it has changed since. */
    public void keep(String key, Read read, @Nullable V value, long lifeNanos) {
        Value<V> entry = new Value<>(
                value, read.confirmation, System.nanoTime() + lifeNanos, read.confirmation.count(), generation.get());
        // A thread that drops a key first counts and then removes it. So one of the two threads notices the other.
        values.asMap().compute(key, (k, old) -> forgotten.get(counter(key)) == read.forgotten ? entry : old);
    }

    /** Drops a value that has changed or is about to change. */
    public void forget(String key) {
        if (max != 0) {
            forgotten.incrementAndGet(counter(key));
            values.invalidate(key);
        }
    }

    public void forgetAll() {
        for (int i = 0; i < COUNTERS; i++) {
            forgotten.incrementAndGet(i);
        }
        // invalidateAll misses a new key that is just being kept. Its value then has an earlier generation.
        generation.incrementAndGet();
        values.invalidateAll();
    }

    public void resize(int max) {
        this.max = max;
        values.policy().eviction().ifPresent(eviction -> eviction.setMaximum(max));
    }

    /**
     * Passes on the keys whose values a confirmation covers, except those that came after its last but one extension. A
     * value may come while a heartbeat is in flight, so one more extension is required.
     *
     * @param count number of the confirmation's extensions
     */
    void keysOf(Confirmation of, int count, Consumer<String> each) {
        values.asMap().forEach((key, value) -> {
            if (value.confirmation == of && value.count + 1 < count) {
                each.accept(key);
            }
        });
    }

    /** Moves a value to another confirmation if it still exists. */
    void adopt(String key, Confirmation from, Confirmation to) {
        values.asMap()
                .computeIfPresent(
                        key,
                        (name, value) -> value.confirmation == from
                                ? new Value<>(value.value, to, value.expiresNanos, -1, value.generation)
                                : value);
    }

    /** Removes the values that a confirmation covers. */
    void drop(Confirmation of) {
        values.asMap().values().removeIf(value -> value.confirmation == of);
    }

    public long size() {
        return values.estimatedSize();
    }

    public long evictions() {
        return evictions.sum();
    }
}
