package dev.torc.jcache;

import java.util.concurrent.atomic.LongAdder;
import javax.cache.management.CacheStatisticsMXBean;

/** What this process has done with a cache, for JMX. Counts only while statistics are enabled. */
final class Counts implements CacheStatisticsMXBean {
    /** A kind of operation, and the time it has taken. */
    private static final class Timed {
        final LongAdder count = new LongAdder();
        final LongAdder nanos = new LongAdder();

        void clear() {
            count.reset();
            nanos.reset();
        }

        float averageMicros(long operations) {
            return operations == 0 ? 0 : nanos.sum() / 1000f / operations;
        }
    }

    private final LongAdder misses = new LongAdder();
    private final Timed gets = new Timed();
    private final Timed puts = new Timed();
    private final Timed removals = new Timed();
    private volatile boolean enabled;

    void enable(boolean enable) {
        enabled = enable;
    }

    void read(boolean isHit) {
        reads(1, isHit ? 1 : 0);
    }

    void reads(int all, int hits) {
        if (enabled) {
            gets.count.add(hits);
            misses.add(all - hits);
        }
    }

    void puts(int number) {
        if (enabled) {
            puts.count.add(number);
        }
    }

    void removals(long number) {
        if (enabled) {
            removals.count.add(number);
        }
    }

    void getTook(long start) {
        took(gets, start);
    }

    void putTook(long start) {
        took(puts, start);
    }

    void removalTook(long start) {
        took(removals, start);
    }

    private void took(Timed timed, long start) {
        if (enabled) {
            timed.nanos.add(System.nanoTime() - start);
        }
    }

    @Override
    public void clear() {
        misses.reset();
        gets.clear();
        puts.clear();
        removals.clear();
    }

    @Override
    public long getCacheHits() {
        return gets.count.sum();
    }

    @Override
    public float getCacheHitPercentage() {
        return percentage(getCacheHits());
    }

    @Override
    public long getCacheMisses() {
        return misses.sum();
    }

    @Override
    public float getCacheMissPercentage() {
        return percentage(getCacheMisses());
    }

    private float percentage(long part) {
        return getCacheGets() == 0 ? 0 : 100f * part / getCacheGets();
    }

    @Override
    public long getCacheGets() {
        return getCacheHits() + getCacheMisses();
    }

    @Override
    public long getCachePuts() {
        return puts.count.sum();
    }

    @Override
    public long getCacheRemovals() {
        return removals.count.sum();
    }

    /** Always 0: servers evict entries, and their INFO has the number. */
    @Override
    public long getCacheEvictions() {
        return 0;
    }

    @Override
    public float getAverageGetTime() {
        return gets.averageMicros(getCacheGets());
    }

    @Override
    public float getAveragePutTime() {
        return puts.averageMicros(getCachePuts());
    }

    @Override
    public float getAverageRemoveTime() {
        return removals.averageMicros(getCacheRemovals());
    }
}
