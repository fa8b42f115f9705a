package dev.torc.transport;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** What the loops of all transports do alike: they count their connections, stop in order, and can be handed over. */
public abstract class AbstractLoop implements EventLoop {
    protected final int index;
    protected long turnStartNs = System.nanoTime();

    /** Number of connections assigned to this loop, including those that have not arrived yet. */
    protected final AtomicInteger load = new AtomicInteger();

    /** Held by the thread that attends this loop's connections. Guards {@link #handedOver}. */
    protected final Object attendance = new Object();

    protected volatile boolean handedOver;
    protected volatile boolean wantedBack;
    protected boolean draining;
    private long connectionTurns;
    private @Nullable CountDownLatch drained;

    protected AbstractLoop(int index) {
        this.index = index;
    }

    /** Starts the loop's turns. */
    protected abstract void start(LoopTask housekeeping);

    /** Has each connection read no more, and close when it has finished its requests. */
    protected abstract void drainConnections();

    /** Closes every connection, even with output unsent. */
    protected abstract void cutOff();

    @Override
    public final int index() {
        return index;
    }

    @Override
    public final long turnStartNs() {
        return turnStartNs;
    }

    @Override
    public final void handOver() {
        handedOver = true;
    }

    @Override
    public final void takeBack() {
        wantedBack = true;
        synchronized (attendance) {
            handedOver = false;
            wantedBack = false;
        }
    }

    public final boolean isHandedOver() {
        return handedOver;
    }

    /**
     * Lets every connection finish what it has read. {@code done} counts down when the last is closed. Any thread may
     * call it.
     */
    final void drain(CountDownLatch done) {
        execute(() -> {
            draining = true;
            drained = done;
            drainConnections();
            reportDrained();
        });
    }

    protected final void reportDrained() {
        if (drained != null && load.get() == 0) {
            drained.countDown();
            drained = null;
        }
    }

    /** Counts a connection's turn in which its handler got input or ran buffered requests. */
    public final void countConnectionTurn() {
        connectionTurns++;
    }

    public final long connectionTurns() {
        return connectionTurns;
    }
}
