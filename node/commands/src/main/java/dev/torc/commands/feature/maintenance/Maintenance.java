package dev.torc.commands.feature.maintenance;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.ClientConnection;
import dev.torc.commands.call.state.StateKey;
import dev.torc.protocol.reply.Push;
import dev.torc.protocol.reply.PushText;
import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Tells clients of the times in which commands wait for maintenance. Thread-safe.
 *
 * <p>Each notice of a beginning is followed by exactly one notice of its end, and no other comes between them. Some
 * clients count these notices, and others take the first end for the end of all. So causes that overlap share one
 * window, which has the name of the first.
 */
public final class Maintenance {
    private static final StateKey<ServerState, Maintenance> KEY = new StateKey<>(Maintenance::new);

    /**
     * A window ends after this time at the latest. Clients replace their time-outs by ten seconds meanwhile, even if
     * they had none. A longer window would make them give up a command that waits for a key.
     */
    private static final long WINDOW_SECONDS_MAX = 8;

    /** The shards that a notice names, in JSON. A server is one shard. */
    private static final String SHARDS = "[\"1\"]";

    /** Why commands wait. */
    public enum Cause {
        FAILOVER("FAILING_OVER", "FAILED_OVER"),
        MOVE("MIGRATING", "MIGRATED");

        private final String beginning;
        private final String end;

        Cause(String beginning, String end) {
            this.beginning = beginning;
            this.end = end;
        }
    }

    /** @param number of the notice of its beginning; that of its end is the next one */
    private record Window(Cause cause, long number, long endNs) {}

    private final ServerState server;
    private final Set<Client> listeners = new HashSet<>();
    private final Set<Cause> causes = EnumSet.noneOf(Cause.class);

    /** The clients that have heard of the window's beginning. */
    private final Set<Client> told = new HashSet<>();

    private @Nullable Window window;
    private long nextNumber = 1;

    private Maintenance(ServerState server) {
        this.server = server;
        server.whenForgotten(this::forget);
    }

    public static Maintenance of(ServerState server) {
        return server.states().get(KEY);
    }

    /** Notes whether a cause holds. The beginning must be noted before commands begin to wait. */
    public synchronized void note(Cause cause, boolean holds) {
        if (!holds) {
            if (causes.remove(cause) && causes.isEmpty()) {
                end();
            }
        } else if (causes.add(cause) && window == null) {
            Window next =
                    new Window(cause, nextNumber, server.nanoTime() + TimeUnit.SECONDS.toNanos(WINDOW_SECONDS_MAX));
            window = next;
            nextNumber += 2;
            listeners.forEach(client -> tell(client, next));
        }
    }

    /** Ends the window, if there is one. A server that stops must call this while its clients are connected. */
    public synchronized void end() {
        Window last = window;
        if (last != null) {
            window = null;
            told.forEach(client -> tellEnd(client, last));
            told.clear();
        }
    }

    synchronized void add(Client client) {
        if (listeners.add(client) && window != null) {
            tell(client, window);
        }
    }

    synchronized void remove(Client client) {
        if (window != null && told.contains(client)) {
            tellEnd(client, window);
        }
        forget(client);
    }

    private synchronized void forget(Client client) {
        listeners.remove(client);
        told.remove(client);
    }

    private void tell(Client client, Window begun) {
        if (client.protocol() != 3) {
            return;
        }
        long leftNs = Math.max(0, begun.endNs - server.nanoTime());
        PushText fields = new PushText()
                .integer(begun.number)
                .integer(Math.ceilDiv(leftNs, TimeUnit.SECONDS.toNanos(1)))
                .bulk(bytes(SHARDS));
        ClientConnection connection = client.connection();
        connection.push(new Push(Push.head(4, bytes(begun.cause.beginning)), fields.toBytes()));
        if (told.isEmpty()) {
            connection.onLoop(() -> connection.schedule(() -> expire(begun), leftNs));
        }
        told.add(client);
    }

    private synchronized void expire(Window old) {
        if (old.equals(window)) {
            end();
        }
    }

    private static void tellEnd(Client client, Window ended) {
        if (client.protocol() == 3) {
            PushText fields = new PushText().integer(ended.number + 1).bulk(bytes(SHARDS));
            client.connection().push(new Push(Push.head(3, bytes(ended.cause.end)), fields.toBytes()));
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
