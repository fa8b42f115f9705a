package dev.torc.app.aof;

import dev.torc.commands.call.ServerState;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The clock of the server that replays an AOF. It normally shows a time before any TTL, because a key that has expired
 * by now may still be read, renamed or extended by a later command. Redis has logged the real expirations as deletes.
 */
final class ReplayClock implements ServerState.World {
    /** In 2001. */
    private static final long PAST_MS = 1_000_000_000_000L;

    private volatile long wallMs = PAST_MS;

    void set(long unixMs) {
        wallMs = unixMs;
    }

    void rewind() {
        wallMs = PAST_MS;
    }

    @Override
    public long wallMs() {
        return wallMs;
    }

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    @Override
    public long random() {
        return ThreadLocalRandom.current().nextLong();
    }

    @Override
    public boolean isRealTime() {
        return false;
    }
}
