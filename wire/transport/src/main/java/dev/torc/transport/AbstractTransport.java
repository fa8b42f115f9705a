package dev.torc.transport;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** What all transports do alike with their loops and listeners. */
public abstract class AbstractTransport<L extends AbstractLoop, S extends Listener> implements Transport {
    protected final TransportConfig config;
    protected final List<L> loops = new CopyOnWriteArrayList<>();
    protected final List<S> listeners = new CopyOnWriteArrayList<>();
    protected volatile boolean started;
    private boolean closed;

    protected AbstractTransport(TransportConfig config) {
        this.config = config;
    }

    /** Ends all threads, and waits until they have ended. */
    protected abstract void stopLoops();

    @Override
    public final List<EventLoop> loops() {
        return List.copyOf(loops);
    }

    @Override
    public void start() {
        started = true;
        for (L loop : loops) {
            loop.start(config.tasks().apply(loop));
        }
    }

    /** Returns the loop with the fewest connections. */
    public final L leastLoaded() {
        return Collections.min(loops, Comparator.comparingInt(loop -> loop.load.get()));
    }

    /** Called by a listener that has closed. */
    public final void forget(S listener) {
        listeners.remove(listener);
    }

    @Override
    public final int connections() {
        return loops.stream().mapToInt(loop -> loop.load.get()).sum();
    }

    @Override
    public final boolean drain(long timeoutMs) throws InterruptedException {
        refuseOnLoop();
        long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        listeners.forEach(Listener::close);
        if (!started) {
            return true; // without running loops, no reply can be due
        }
        CountDownLatch drained = new CountDownLatch(loops.size());
        loops.forEach(loop -> loop.drain(drained));
        boolean inOrder = drained.await(deadlineNs - System.nanoTime(), TimeUnit.NANOSECONDS);
        if (!inOrder) {
            loops.forEach(loop -> loop.execute(loop::cutOff));
        }
        return inOrder;
    }

    @Override
    public final synchronized void close() {
        refuseOnLoop();
        if (!closed) {
            closed = true;
            listeners.forEach(Listener::close);
            stopLoops();
            tls().stopWatchingFiles();
        }
    }

    private void refuseOnLoop() {
        if (loops.stream().anyMatch(EventLoop::inLoop)) {
            throw new IllegalStateException("a loop cannot wait for its own end");
        }
    }
}
