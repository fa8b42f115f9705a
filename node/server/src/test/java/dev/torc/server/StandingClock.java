package dev.torc.server;

import dev.torc.commands.call.ServerState;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Surroundings whose time of day begins at a whole second and moves only when the test says so. Timers still run by the
 * real clock. An event loop reads the time of day only now and then, so tests must await the effect of a step.
 */
public final class StandingClock implements TorcServer.Surroundings, ServerState.World {
    private final AtomicLong wallMs = new AtomicLong(System.currentTimeMillis() / 1000 * 1000);

    public void advance(long ms) {
        wallMs.addAndGet(ms);
    }

    @Override
    public ServerState.World world() {
        return this;
    }

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    @Override
    public long wallMs() {
        return wallMs.get();
    }

    @Override
    public long random() {
        return ThreadLocalRandom.current().nextLong();
    }
}
