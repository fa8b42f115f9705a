package dev.torc.commands.feature.survey;

import dev.torc.protocol.kinds.KindCounter;
import java.util.EnumMap;
import java.util.Map;

/** What was counted for one kind of keys. Any thread. */
final class KindFigures {
    private static final KindCounter[] SIGNS = KindCounter.values();

    private final long[] counts = new long[SIGNS.length];

    void add(KindCounter sign, long count) {
        if (count > 0) {
            synchronized (this) {
                counts[sign.ordinal()] = sign.join(counts[sign.ordinal()], count);
            }
        }
    }

    /** Returns the figures that are not 0. */
    synchronized Map<KindCounter, Long> signs() {
        Map<KindCounter, Long> signs = new EnumMap<>(KindCounter.class);
        for (KindCounter sign : SIGNS) {
            if (counts[sign.ordinal()] != 0) {
                signs.put(sign, counts[sign.ordinal()]);
            }
        }
        return signs;
    }
}
