package dev.torc.acceptance.clients;

import dev.torc.commands.call.ServerState;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;

/** The time of expiries and of the shield moves only when the test moves it. */
public record StillWorld(AtomicLong nowMs) implements ServerState.World {
    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    @Override
    public long wallMs() {
        return nowMs.get();
    }

    @Override
    public long random() {
        return ThreadLocalRandom.current().nextLong();
    }
}
