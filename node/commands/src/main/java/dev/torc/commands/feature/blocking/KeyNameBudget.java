package dev.torc.commands.feature.blocking;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Shortage;
import dev.torc.commands.call.state.StateKey;
import dev.torc.commands.feature.quota.FairShare;

/** The heap memory for names of keys that all clients together watch, wait for or load. */
public final class KeyNameBudget {
    static final long BYTES_MAX = 64 << 20;

    /** About how many bytes a key takes beside its name. */
    private static final int KEY_BYTES = 300;

    private static final StateKey<ServerState, FairShare> WATCHED = new StateKey<>(server -> new FairShare(
            BYTES_MAX, server.clients().shortages(), Shortage.EVICTED_WATCHERS, Shortage.REJECTED_WATCHERS));
    private static final StateKey<ServerState, FairShare> AWAITED = new StateKey<>(server -> new FairShare(
            BYTES_MAX, server.clients().shortages(), Shortage.EVICTED_WAITERS, Shortage.REJECTED_WAITERS));

    private KeyNameBudget() {}

    /** Returns the share of keys that clients watch. */
    static FairShare ofWatchedKeys(ServerState server) {
        return server.states().get(WATCHED);
    }

    /** Returns the share of keys that commands wait for. */
    public static FairShare ofAwaitedKeys(ServerState server) {
        return server.states().get(AWAITED);
    }

    public static long bytesOf(int nameLength) {
        return KEY_BYTES + (long) nameLength;
    }
}
