package dev.torc.observability;

import dev.torc.client.Cache;
import dev.torc.client.CacheStatistics;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;

/**
 * A cache's figures as Micrometer meters. Names and tags are those of Micrometer's own binders for caches, so that
 * existing dashboards work: {@code cache.gets} with {@code result} hit or miss, {@code cache.puts},
 * {@code cache.evictions}, {@code cache.size}. What only Torc has begins with {@code torc.cache}.
 *
 * <pre>new CacheMeters(users).bindTo(registry);</pre>
 */
public final class CacheMeters implements MeterBinder {
    private final Cache<?, ?> cache;
    private final Tags tags;

    public CacheMeters(Cache<?, ?> cache) {
        this(cache, Tags.empty());
    }

    /** @param tags in addition to the cache's name */
    public CacheMeters(Cache<?, ?> cache, Iterable<Tag> tags) {
        this.cache = cache;
        this.tags = Tags.of(tags).and("cache", cache.name());
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        count(registry, "cache.gets", "Reads that found a value", now -> now.nearHits() + now.hits(), "result", "hit");
        count(registry, "cache.gets", "Reads that found none", CacheStatistics::misses, "result", "miss");
        count(registry, "cache.puts", "Values stored by a call", CacheStatistics::puts);
        count(registry, "cache.evictions", "Near cache evictions", CacheStatistics::nearEvictions);
        Gauge.builder("cache.size", cache, of -> of.statistics().nearSize())
                .description("Values in this process's memory")
                .tags(tags)
                .register(registry);
        count(registry, "torc.cache.near.hits", "Reads answered by this process's memory", CacheStatistics::nearHits);
        count(
                registry,
                "torc.cache.stale.hits",
                "Reads that got a stale value because loading failed",
                CacheStatistics::staleHits);
        count(registry, "torc.cache.loads", "Calls of the loader", CacheStatistics::loads, "result", "success");
        count(registry, "torc.cache.loads", "Calls of the loader", CacheStatistics::loadFailures, "result", "failure");
        TimeGauge.builder(
                        "torc.cache.load.time",
                        cache,
                        TimeUnit.MILLISECONDS,
                        of -> of.statistics().loadTime().toMillis())
                .description("Time spent in the loader so far, by all threads together")
                .tags(tags)
                .register(registry);
        count(registry, "torc.cache.failures", "Calls to a server that failed", CacheStatistics::failures);
        count(
                registry,
                "torc.cache.codec.failures",
                "Values that could not be stored, or not be read, because of their type",
                CacheStatistics::codecFailures);
    }

    private void count(
            MeterRegistry registry,
            String name,
            String description,
            ToDoubleFunction<CacheStatistics> figure,
            String... more) {
        FunctionCounter.builder(name, cache, of -> figure.applyAsDouble(of.statistics()))
                .description(description)
                .tags(tags.and(more))
                .register(registry);
    }
}
