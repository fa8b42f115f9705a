package dev.torc.transport.tls;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/**
 * Bounds what new connections take of an event loop. A TLS handshake costs as much as a hundred requests, and thousands
 * come at once after a deployment or a fault of the network.
 *
 * <p>So the steps of logins wait here. They run in slices, and the loop polls its sockets after each. While connected
 * clients have requests, these get as much time as the last slice took. Time that they leave goes to logins.
 *
 * <p>Handshakes could run on other threads. But their results would wait for a loop that a script holds up, and so
 * would the client that wants to send SCRIPT KILL.
 *
 * <p>Only the loop's thread, or the thread that attends in its place, uses this object.
 */
final class Logins {
    /** Time after which a slice begins no further step. */
    static final long SLICE_NS = 200_000;

    private final Executor afterNextPoll;
    private final LongSupplier nanoTime;
    private final Queue<Runnable> urgent = new ArrayDeque<>();
    private final Queue<Runnable> others = new ArrayDeque<>();
    private boolean scheduled;
    private boolean clientsAreBusy;
    private long clientsUntilNs;

    Logins(Executor afterNextPoll, LongSupplier nanoTime) {
        this.afterNextPoll = afterNextPoll;
        this.nanoTime = nanoTime;
        this.clientsUntilNs = nanoTime.getAsLong();
    }

    /** @param isUrgent whether the step goes before all that are not urgent */
    void add(Runnable step, boolean isUrgent) {
        (isUrgent ? urgent : others).add(step);
        schedule();
    }

    /** Notes that a connected client has had a turn. */
    void clientWasServed() {
        clientsAreBusy = true;
    }

    /** Runs the next step. Returns false if there is none. */
    private boolean runStep() {
        Runnable step = urgent.isEmpty() ? others.poll() : urgent.poll();
        if (step != null) {
            step.run();
        }
        return step != null;
    }

    private void schedule() {
        if (!scheduled && !(urgent.isEmpty() && others.isEmpty())) {
            scheduled = true;
            afterNextPoll.execute(this::afterPoll);
        }
    }

    private void afterPoll() {
        try {
            long nowNs = nanoTime.getAsLong();
            if (!clientsAreBusy || nowNs - clientsUntilNs >= 0) {
                runSlice(nowNs);
            }
        } finally {
            clientsAreBusy = false;
            scheduled = false;
            schedule();
        }
    }

    private void runSlice(long startNs) {
        long spentNs = 0;
        while (spentNs < SLICE_NS && runStep()) {
            spentNs = nanoTime.getAsLong() - startNs;
        }
        clientsUntilNs = startNs + 2 * spentNs;
    }
}
