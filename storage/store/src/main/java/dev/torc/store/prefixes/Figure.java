package dev.torc.store.prefixes;

import java.util.List;
import java.util.Locale;

/** What is counted for a prefix. */
public enum Figure {
    HITS,
    MISSES,
    EVICTIONS,
    EXPIRATIONS,
    KEYS,
    BYTES,
    UNEVICTABLE_BYTES;

    /** The figures that count events. Their ordinals begin at 0. */
    public static final List<Figure> COUNTERS = List.of(HITS, MISSES, EVICTIONS, EXPIRATIONS);

    /** Returns the figure's name in replies, JSON and metrics. */
    public String field() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Whether the figure counts reads. Only those of a replica add to its primary's. */
    public boolean isRead() {
        return this == HITS || this == MISSES;
    }
}
