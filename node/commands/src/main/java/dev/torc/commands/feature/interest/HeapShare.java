package dev.torc.commands.feature.interest;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.state.StateKey;
import java.util.concurrent.atomic.AtomicLong;

/** Limits the heap memory for names of keys that all clients together watch, wait for or load. Any thread. */
public final class HeapShare {
    private static final long BYTES_MAX = 64 << 20;

    /** About how many bytes a key takes beside its name. */
    private static final int KEY_BYTES = 300;

    private static final StateKey<ServerState, HeapShare> WATCHED = new StateKey<>(server -> new HeapShare());
    private static final StateKey<ServerState, HeapShare> AWAITED = new StateKey<>(server -> new HeapShare());

    private final AtomicLong used = new AtomicLong();

    /** Returns the share of keys that clients watch. */
    static HeapShare ofWatchedKeys(ServerState server) {
        return server.states().get(WATCHED);
    }

    /** Returns the share of keys that commands wait for. */
    public static HeapShare ofAwaitedKeys(ServerState server) {
        return server.states().get(AWAITED);
    }

    public static long bytesOf(int nameLength) {
        return KEY_BYTES + (long) nameLength;
    }

    /** Takes bytes of the share. Returns false if there are not enough left. */
    public boolean take(long bytes) {
        if (used.addAndGet(bytes) > BYTES_MAX) {
            used.addAndGet(-bytes);
            return false;
        }
        return true;
    }

    public void give(long bytes) {
        used.addAndGet(-bytes);
    }

    long used() {
        return used.get();
    }
}
