package dev.torc.proxy.client;

import dev.torc.commands.call.spec.CommandSpec;
import org.jspecify.annotations.Nullable;

/** What a client has done so far, for CLIENT LIST. Only its loop writes it. */
final class ClientActivity {
    final long createdMs = System.currentTimeMillis();
    long inputBytes;
    long outputBytes;
    long commands;

    @Nullable CommandSpec lastCommand;

    private final long createdNs;
    private long activeNs;

    ClientActivity(long nowNs) {
        createdNs = nowNs;
        activeNs = nowNs;
    }

    void received(int bytes, long nowNs) {
        inputBytes += bytes;
        activeNs = nowNs;
    }

    /** Returns when the client last sent something, in Unix milliseconds. */
    long lastActiveMs() {
        return createdMs + (activeNs - createdNs) / 1_000_000;
    }
}
