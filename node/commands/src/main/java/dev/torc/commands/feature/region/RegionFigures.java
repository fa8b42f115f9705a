package dev.torc.commands.feature.region;

import java.util.concurrent.atomic.LongAdder;

/** What came of the events of other regions, and what is remembered of missing keys. Any thread. */
public final class RegionFigures {
    final LongAdder applied = new LongAdder();
    final LongAdder known = new LongAdder();
    final LongAdder refused = new LongAdder();
    final LongAdder tooLarge = new LongAdder();
    final LongAdder forgotten = new LongAdder();
    final LongAdder patternsForgotten = new LongAdder();
    volatile long missingBytes;

    /** Returns the number of events that have changed something here. */
    public long applied() {
        return applied.sum();
    }

    /** Returns the number of events that have brought nothing new. */
    public long known() {
        return known.sum();
    }

    /** Returns the number of events that got an error. */
    public long refused() {
        return refused.sum();
    }

    /** Returns how often a value was too large to be told. */
    public long tooLarge() {
        return tooLarge.sum();
    }

    /** Returns how many missing keys were forgotten early, because memory for them was full. */
    public long forgotten() {
        return forgotten.sum();
    }

    /** Returns how many patterns of INVALIDATE MATCH were forgotten early, because there were too many. */
    public long patternsForgotten() {
        return patternsForgotten.sum();
    }

    /** Returns the bytes that the stamps of missing keys took when they were visited last. */
    public long missingBytes() {
        return missingBytes;
    }
}
