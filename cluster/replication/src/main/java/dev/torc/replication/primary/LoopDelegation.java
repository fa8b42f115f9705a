package dev.torc.replication.primary;

import dev.torc.commands.call.client.ClientConnection;
import dev.torc.journal.PositionGoneException;
import java.io.IOException;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Lets a connection's event loop do a thread's work for a while. Between {@link #begin} and {@link #end}, the loop runs
 * steps and the thread keeps away from what they use. This object's monitor passes that state back and forth.
 */
final class LoopDelegation {
    /** Result of a step: the next one follows {@link #wake}. */
    static final long UNTIL_WOKEN = -1;

    /** Result of a step: the work would hold up the loop, so the thread has to go on. */
    static final long HAND_BACK = -2;

    /** A short piece of work that never waits. */
    interface Step {
        /** Returns the nanoseconds until the next step, {@link #UNTIL_WOKEN} or {@link #HAND_BACK}. */
        long run() throws IOException, PositionGoneException;
    }

    private final ClientConnection connection;
    private final Thread thread = Thread.currentThread();
    private final Runnable runStep = this::runStep;
    private final Runnable endPause = this::endPause;
    private @Nullable Step step;
    private @Nullable Throwable failure;

    /** Whether the loop has a timer for the next step. Only the loop uses this field. */
    private boolean pausing;

    /** Creates shifts for the work of the calling thread. */
    LoopDelegation(ClientConnection connection) {
        this.connection = connection;
    }

    synchronized void begin(Step work) {
        step = work;
    }

    /** Whether the loop still has the work. It unparks the thread when it hands the work back. */
    synchronized boolean isOn() {
        return step != null;
    }

    /** Lets the loop run a step soon, if it has the work. Any thread may call this. */
    void wake() {
        connection.onLoop(runStep);
    }

    /** Takes the work from the loop, and throws what a step has thrown. */
    synchronized void end() throws IOException, PositionGoneException {
        step = null;
        // A switch on types would generate a class while clients wait for the first failover.
        if (failure instanceof IOException e) {
            throw e;
        }
        if (failure instanceof PositionGoneException e) {
            throw e;
        }
        if (failure != null) {
            throw failure instanceof RuntimeException e ? e : new IllegalStateException(failure);
        }
    }

    private void endPause() {
        pausing = false;
        runStep();
    }

    private synchronized void runStep() {
        if (step == null) {
            return;
        }
        long next = HAND_BACK;
        try {
            next = step.run();
        } catch (Throwable e) {
            failure = e;
        }
        if (next == HAND_BACK) {
            step = null;
            LockSupport.unpark(thread);
        } else if (next != UNTIL_WOKEN && !pausing) {
            pausing = true;
            connection.schedule(endPause, next);
        }
    }
}
