package dev.torc.client.node;

import dev.torc.client.error.UnavailableException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts the requests of one connection that have no reply yet, and limits their number and their age.
 *
 * <p>Replies come in order, so a request needs no timer of its own. The requests of a short period share one check:
 * when their time is over, there must be as many replies as there were requests at the end of that period.
 */
final class Backlog {
    /** Number of periods within {@link Limits#silenceNanos}. A missing reply is noticed at most one period late. */
    private static final int PERIODS = 50;

    /**
     * @param waitingMax maximum number of requests without a reply
     * @param silenceNanos how long a reply may take
     */
    record Limits(int waitingMax, long silenceNanos) {}

    private final Limits limits;
    private final ScheduledExecutorService timer;
    private final Runnable overdue;
    private final AtomicLong requests = new AtomicLong();
    private final AtomicLong replies = new AtomicLong();
    private final AtomicBoolean inPeriod = new AtomicBoolean();

    /** @param overdue runs on the timer when a reply has taken too long */
    Backlog(Limits limits, ScheduledExecutorService timer, Runnable overdue) {
        this.limits = limits;
        this.timer = timer;
        this.overdue = overdue;
    }

    /**
     * Counts requests that are about to be sent. A batch that is larger than the limit may be sent alone.
     *
     * @throws UnavailableException if too many would wait
     */
    void add(int count) {
        long before;
        do {
            before = requests.get();
            long waiting = before - replies.get();
            if (waiting > 0 && waiting + count > limits.waitingMax) {
                throw new UnavailableException("more than " + limits.waitingMax + " calls wait for this server");
            }
        } while (!requests.compareAndSet(before, before + count));
        if (!inPeriod.get() && inPeriod.compareAndSet(false, true)) {
            schedule(this::endPeriod, limits.silenceNanos / PERIODS);
        }
    }

    /** Counts a request that has its reply, or has failed. */
    void remove() {
        replies.incrementAndGet();
    }

    private void endPeriod() {
        // In this order, a request is either counted here or begins the next period.
        inPeriod.set(false);
        long due = requests.get();
        if (replies.get() < due) {
            schedule(() -> check(due), limits.silenceNanos);
        }
    }

    private void check(long due) {
        if (replies.get() < due) {
            overdue.run();
        }
    }

    private void schedule(Runnable task, long nanos) {
        try {
            timer.schedule(task, nanos, TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException e) {
            // The client is being closed, and its connections with it.
        }
    }
}
