package dev.torc.commands.feature.region;

import java.util.concurrent.atomic.LongAdder;

/** What came of the events of other regions, and what is remembered of missing keys. Any thread. */
public final class RegionFigures {
    /** Events that have changed something here. */
    public final LongAdder applied = new LongAdder();

    /** Events that have brought nothing new. */
    public final LongAdder known = new LongAdder();

    /** Events that got an error. */
    public final LongAdder refused = new LongAdder();

    /** Values that were too large to be told. */
    public final LongAdder tooLarge = new LongAdder();

    /** Tagged values that were ended after a gap, because another region could not tell whether it had done so. */
    public final LongAdder inDoubt = new LongAdder();

    /** Missing keys that were forgotten early, because memory for them was full. */
    public final LongAdder forgotten = new LongAdder();

    /** Patterns of INVALIDATE MATCH that were forgotten early, because there were too many. */
    public final LongAdder patternsForgotten = new LongAdder();

    volatile long missingBytes;

    /** Returns the bytes that the stamps of missing keys took when they were visited last. */
    public long missingBytes() {
        return missingBytes;
    }
}
