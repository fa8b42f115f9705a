package dev.torc.relay;

import dev.torc.text.Plural;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts what a relay does, for those who watch. */
final class Traffic {
    private static final Logger LOG = LoggerFactory.getLogger(Traffic.class);
    private static final long LOG_NS = TimeUnit.SECONDS.toNanos(10);

    private final AtomicLong refusedLoggedNs = new AtomicLong(System.nanoTime() - LOG_NS - 1);
    private final AtomicLong tooLargeLoggedNs = new AtomicLong(System.nanoTime() - LOG_NS - 1);
    private final LongAdder told = new LongAdder();
    private final LongAdder merged = new LongAdder();
    private final LongAdder refused = new LongAdder();
    private final LongAdder tooLarge = new LongAdder();

    void told() {
        told.increment();
    }

    void merged() {
        merged.increment();
    }

    /** Counts an event that the cluster does not take, and logs the first one of a while. */
    void refused(String why) {
        refused.increment();
        if (isDue(refusedLoggedNs)) {
            LOG.warn("The cluster refuses an event: {}", why);
        }
    }

    private static boolean isDue(AtomicLong loggedNs) {
        long nowNs = System.nanoTime();
        long lastNs = loggedNs.get();
        return nowNs - lastNs > LOG_NS && loggedNs.compareAndSet(lastNs, nowNs);
    }

    /** Counts an event that is too large for Kafka, and logs the first one of a while. */
    void tooLarge() {
        tooLarge.increment();
        if (isDue(tooLargeLoggedNs)) {
            LOG.warn("A value is larger than Kafka's topic allows. Other regions invalidate the key instead");
        }
    }

    /** Returns a line with the totals. */
    String line() {
        String problems = (refused.sum() == 0 ? "" : ", " + refused.sum() + " refused by the cluster")
                + (tooLarge.sum() == 0 ? "" : ", " + tooLarge.sum() + " too large and invalidated");
        return Plural.of(told.sum(), "event") + " sent, " + merged.sum() + " received" + problems;
    }
}
