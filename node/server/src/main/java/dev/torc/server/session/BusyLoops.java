package dev.torc.server.session;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.feature.scripting.RunningScripts;
import dev.torc.store.lock.LongWait;
import dev.torc.transport.EventLoop;
import dev.torc.transport.Transport;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Sees to the clients of event loops that a script holds up for longer than {@code busy-reply-threshold}: the one that
 * runs it, and those that wait for keys that it has locked. While there is any, a thread lets {@link BusyResponder}
 * answer what their clients send.
 */
final class BusyLoops implements LongWait {
    private static final long ROUND_NS = 10_000_000;

    private final ServerState server;
    private final Collection<EventLoop> loops;
    private @Nullable Transport transport;
    private boolean running;

    /** One responder serves all long scripts, because its buffers and statistics are never freed. */
    private @Nullable BusyResponder sharedResponder;

    private volatile @Nullable Thread attendant;

    /** @param loops all event loops, also those that come later */
    BusyLoops(ServerState server, Collection<EventLoop> loops) {
        this.server = server;
        this.loops = loops;
        server.keyspace().longWait(this);
    }

    /** Sets the transport whose connections are attended. */
    synchronized void transport(Transport attended) {
        transport = attended;
    }

    /** The calling event loop's turn takes long. */
    void handOver(EventLoop loop) {
        loop.handOver();
        start();
    }

    private synchronized void start() {
        if (!running && transport != null) {
            running = true;
            Thread.ofPlatform().daemon().name("torc-busy").start(this::attend);
        }
    }

    private synchronized BusyResponder responder() {
        if (sharedResponder == null) {
            sharedResponder = new BusyResponder(server);
        }
        return sharedResponder;
    }

    /** Returns the responder if the caller stands in for a loop that is held up, and null on a loop's own thread. */
    @Nullable BusyResponder responderOfThisThread() {
        return Thread.currentThread().equals(attendant) ? sharedResponder : null;
    }

    private void attend() {
        attendant = Thread.currentThread();
        BusyResponder responder = responder();
        try {
            while (goesOn(responder)) {
                LockSupport.parkNanos(ROUND_NS);
            }
        } catch (RuntimeException e) {
            server.log().error("Cannot answer clients while a script runs", e);
            synchronized (this) {
                running = false;
            }
        } finally {
            responder.finish();
        }
    }

    private synchronized boolean goesOn(BusyResponder responder) {
        running = transport != null && transport.attend(responder);
        return running;
    }

    /** Returns a future that completes when each loop has ended its current turn. */
    CompletableFuture<?> allHaveTurned() {
        return CompletableFuture.allOf(loops.stream()
                .map(loop -> CompletableFuture.runAsync(() -> {}, loop))
                .toArray(CompletableFuture[]::new));
    }

    // ---- loops that wait for a script's keys

    @Override
    public boolean begins() {
        EventLoop loop = RunningScripts.of(server).isBusy() ? ofThisThread() : null;
        if (loop == null) {
            return false;
        }
        handOver(loop);
        return true;
    }

    @Override
    public void ends() {
        EventLoop loop = ofThisThread();
        if (loop != null) {
            loop.takeBack();
        }
    }

    private @Nullable EventLoop ofThisThread() {
        for (EventLoop loop : loops) {
            if (loop.inLoop()) {
                return loop;
            }
        }
        return null;
    }
}
