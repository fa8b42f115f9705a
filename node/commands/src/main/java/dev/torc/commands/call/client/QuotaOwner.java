package dev.torc.commands.call.client;

import dev.torc.commands.call.state.StateKey;
import org.jspecify.annotations.Nullable;

/**
 * Who takes a part of a budget. An application that opens more connections keeps its user and its host.
 *
 * @param connection a client's id, or 0 for all closed connections of the user and the host
 */
public record QuotaOwner(String user, String host, long connection) {
    private static final StateKey<Client, QuotaOwner> KEY =
            new StateKey<>(client -> of(client.user(), client.connection().remoteAddress(), client.id()));

    /** Returns a client's holder. It keeps the user with which the client first took something. */
    public static QuotaOwner of(Client client) {
        return client.states().get(KEY);
    }

    /** @param address a peer's address with its port */
    public static QuotaOwner of(String user, String address, long connection) {
        return new QuotaOwner(user, address.substring(0, Math.max(0, address.lastIndexOf(':'))), connection);
    }

    /** Returns the holder of a client that has ever taken something, or null. */
    public static @Nullable QuotaOwner find(Client client) {
        return client.states().find(KEY);
    }

    /** Returns the holder of what this connection leaves behind. */
    public QuotaOwner closed() {
        return new QuotaOwner(user, host, 0);
    }

    @Override
    public String toString() {
        return (connection == 0 ? "closed connections" : "client " + connection) + " of user " + user + " at " + host;
    }
}
