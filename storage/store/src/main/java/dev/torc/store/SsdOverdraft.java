package dev.torc.store;

import dev.torc.store.ssd.Place;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.SequencedMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Memory that values from the SSD have borrowed in a full cache. Eviction disregards it. A loan is due once the
 * commands that wait for the value have read it, and is repaid by moving this value or another one to the SSD.
 * Thread-safe.
 */
final class SsdOverdraft {
    /** A waiting client may be gone, and a prefetched value may never be read. */
    private static final long MAX_WAIT_MS = 1_000;

    private static final long MAX_AWAITED_BYTES = 32 << 20;
    private static final int MAX_DUE_LOANS = 1 << 17;

    static final class Loan {
        final Place place;

        /** Whether the value did not fit when it arrived. */
        final boolean isOverLimit;

        private final long bytes;
        private final long sinceMs;
        private int readers;

        private Loan(Place place, boolean isOverLimit, long bytes, long sinceMs) {
            this.place = place;
            this.isOverLimit = isOverLimit;
            this.bytes = bytes;
            this.sinceMs = sinceMs;
        }
    }

    private final LongSupplier nowMs;
    private final SequencedMap<Long, Loan> awaitedByPosition = new LinkedHashMap<>();
    private final Queue<Loan> due = new ArrayDeque<>();
    private final AtomicLong bytes = new AtomicLong();

    SsdOverdraft(LongSupplier nowMs) {
        this.nowMs = nowMs;
    }

    long bytes() {
        return bytes.get();
    }

    /** Call it before the value takes its memory. */
    synchronized void borrow(Place place, long loanBytes, boolean isOverLimit, int readers) {
        Loan loan = new Loan(place, isOverLimit, loanBytes, nowMs.getAsLong());
        loan.readers = readers;
        bytes.addAndGet(loanBytes);
        Loan ended = awaitedByPosition.put(place.position(), loan);
        if (ended != null) {
            due.add(ended);
        }
        if (due.size() > MAX_DUE_LOANS) {
            bytes.addAndGet(-due.remove().bytes);
        }
    }

    /** Changes the number of commands that wait for a value, if it has a loan. */
    synchronized void addReaders(long position, int more) {
        if (awaitedByPosition.get(position) instanceof Loan loan) {
            loan.readers += more;
            if (loan.readers <= 0) {
                awaitedByPosition.remove(position);
                due.add(loan);
            }
        }
    }

    synchronized boolean isAwaited(long position) {
        return awaitedByPosition.containsKey(position);
    }

    /** Hands each loan that is due to an action that frees its memory. */
    void repay(Consumer<Loan> action) {
        while (bytes() > 0 && nextDue() instanceof Loan loan) {
            try {
                action.accept(loan);
            } finally {
                bytes.addAndGet(-loan.bytes);
            }
        }
    }

    private synchronized @Nullable Loan nextDue() {
        if (due.isEmpty()
                && awaitedByPosition.firstEntry() instanceof Map.Entry<Long, Loan> oldest
                && (bytes() > MAX_AWAITED_BYTES
                        || Math.abs(nowMs.getAsLong() - oldest.getValue().sinceMs) > MAX_WAIT_MS)) {
            return awaitedByPosition.remove(oldest.getKey());
        }
        return due.poll();
    }
}
