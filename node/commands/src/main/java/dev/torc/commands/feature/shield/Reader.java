package dev.torc.commands.feature.shield;

import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.state.StateKey;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A client that has waited for another client's load. Its request is postponed, and runs again from the start when the
 * load has ended, the time is over, or another request has come behind it. Only for the client's loop.
 *
 * <p>A proxy's connection is a reader too, which never waits: see {@link ProxyReads}.
 */
public final class Reader {
    private static final StateKey<Client, Reader> KEY = new StateKey<>(Reader::new);

    private final Client client;

    /** Whether several callers use the connection at once. One of them may be the loader, so none of them waits. */
    private boolean isShared;

    private @Nullable ProxyReads proxyReads;

    /** The hash of the key that the running request has waited for. */
    private long hash;

    /** When the running request stops waiting, on the shield's clock; 0 if it has not waited. */
    private long giveUpMs;

    /** When a wait last ended without a value, on the shield's clock; 0 if none has. */
    private long gaveUpMs;

    private final WaitBan ban = new WaitBan();

    private Reader(Client client) {
        this.client = client;
    }

    static Reader of(Client client) {
        return client.states().get(KEY);
    }

    /** Notes that a client is a proxy's connection. */
    public static void ofProxy(Client client, ProxyReads reads) {
        Reader reader = of(client);
        reader.isShared = true;
        reader.proxyReads = reads;
    }

    /** Returns null unless the client is a proxy's connection. */
    static @Nullable ProxyReads proxyReads(Client client) {
        Reader reader = find(client);
        return reader == null ? null : reader.proxyReads;
    }

    /** Returns null for a client that has never waited, and is no proxy's connection. */
    static @Nullable Reader find(Client client) {
        return client.states().find(KEY);
    }

    /** Returns what tells a client from the other callers of a key: its id, or 0 if callers share its connection. */
    static long idOf(Client client) {
        Reader reader = find(client);
        return reader != null && reader.isShared ? 0 : client.id();
    }

    boolean isShared() {
        return isShared;
    }

    /**
     * Begins a read, and returns until when it may go on waiting; 0 if it has not waited. A request that has waited and
     * was then refused leaves its time behind, which costs the next one for the same key its wait.
     */
    long takeGiveUpMs(long keyHash) {
        long taken = keyHash == hash ? giveUpMs : 0;
        giveUpMs -= taken;
        return taken;
    }

    void gaveUp(long nowMs) {
        gaveUpMs = nowMs;
    }

    /**
     * Notes an overdue SET on this connection, and returns whether its wait has held that up. So it is if the SET comes
     * too soon after the wait to be the reader's own: the loader stood in line for a pool whose connections all waited.
     * One connection that does not wait keeps such a pool going.
     */
    boolean hasHeldUpSet(long keyHash, long soonMs, long nowMs) {
        boolean has = gaveUpMs != 0 && keyHash == hash && nowMs - gaveUpMs <= soonMs;
        if (has) {
            ban.impose(nowMs);
        }
        return has;
    }

    boolean mayWait(long nowMs) {
        return !isShared && !ban.holds(nowMs);
    }

    boolean hasWaited() {
        return giveUpMs != 0;
    }

    /** Postpones the running request. */
    void await(ShieldedKey key, long atMostUntilMs, long nowMs, LongSupplier nanoTime) {
        long forMs = Math.min(key.readers.dueMs(), atMostUntilMs) - nowMs;
        hash = key.hash;
        giveUpMs = atMostUntilMs;
        key.readers.add(client).timeout(Math.max(1, forMs), nanoTime).wakeOnInput(() -> isShared = true);
    }
}
