package dev.torc.transport.epoll;

import java.util.PriorityQueue;
import java.util.Queue;

/** The tasks of one loop that wait for a time. Only the loop's thread uses this object. */
final class Timers {
    private record Timer(Runnable task, long dueNs) {}

    private final Queue<Timer> timers = new PriorityQueue<>((a, b) -> Long.signum(a.dueNs - b.dueNs));

    void add(Runnable task, long dueNs) {
        timers.add(new Timer(task, dueNs));
    }

    /** Returns the time until the next task is due, or {@link Long#MAX_VALUE} if there is no task. */
    long leftNs(long nowNs) {
        Timer next = timers.peek();
        return next == null ? Long.MAX_VALUE : next.dueNs - nowNs;
    }

    /** Moves the tasks that are due to a queue. */
    void moveDue(long nowNs, Queue<Runnable> to) {
        while (leftNs(nowNs) <= 0) {
            to.add(timers.remove().task);
        }
    }
}
