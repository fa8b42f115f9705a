package dev.torc.commands.call.client;

import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.LongSupplier;
import org.slf4j.Logger;

/** Counts how often shared budgets were reclaimed from clients, and logs the clients. Thread-safe. */
public final class Shortages {
    private static final long QUIET_MS = 60_000;

    private final Logger log;
    private final LongSupplier wallMs;
    private final AtomicLongArray counts = new AtomicLongArray(Shortage.values().length);
    private final AtomicLongArray quietUntilMs = new AtomicLongArray(Shortage.values().length);

    public Shortages(Logger log, LongSupplier wallMs) {
        this.log = log;
        this.wallMs = wallMs;
    }

    /** Counts a shortage without a line in the log. */
    public void count(Shortage shortage) {
        counts.incrementAndGet(shortage.ordinal());
    }

    /** Counts a shortage. The log gets one line a minute for each kind. */
    public void count(Shortage shortage, QuotaOwner largest) {
        count(shortage);
        long nowMs = wallMs.getAsLong();
        long untilMs = quietUntilMs.get(shortage.ordinal());
        if (nowMs >= untilMs && quietUntilMs.compareAndSet(shortage.ordinal(), untilMs, nowMs + QUIET_MS)) {
            log.warn("{}: {} so far. The largest holder: {}", shortage.description(), times(shortage), largest);
        }
    }

    public long times(Shortage shortage) {
        return counts.get(shortage.ordinal());
    }

    void reset() {
        for (int i = 0; i < counts.length(); i++) {
            counts.set(i, 0);
        }
    }
}
