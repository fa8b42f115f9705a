package dev.torc.commands.call;

import dev.torc.commands.call.state.StateKey;
import org.jspecify.annotations.Nullable;

/** Where this server's journal ended when it stopped being primary, for TORC ASK handover. Thread-safe. */
public final class StepDown {
    private static final StateKey<ServerState, StepDown> KEY = new StateKey<>(_ -> new StepDown());

    private volatile @Nullable String position;

    private StepDown() {}

    public static StepDown of(ServerState server) {
        return server.states().get(KEY);
    }

    /** Returns a position for TORC AWAIT, or null if this process is primary or was never promoted. */
    public @Nullable String position() {
        return position;
    }

    public void position(@Nullable String end) {
        position = end;
    }
}
