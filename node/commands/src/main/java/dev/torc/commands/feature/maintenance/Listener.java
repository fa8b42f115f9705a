package dev.torc.commands.feature.maintenance;

import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.ClientConnection;
import dev.torc.commands.feature.blocking.WatchedKeys;
import dev.torc.commands.feature.tracking.ClientTracking;
import java.util.stream.Stream;

/**
 * A client that has asked for notices. Libraries ask at the end of their handshake, so a new connection of theirs will
 * have the same database and user. Only redis-py selects its database afterwards.
 *
 * @param endpointType which addresses it wants in MOVING
 * @param commands how many commands it had run before it asked
 */
record Listener(Client client, String endpointType, int db, String user, long commands) {
    /** The type of a client that wants no address. */
    static final String NO_ADDRESS = "none";

    Listener(Client client, String endpointType) {
        this(client, endpointType, client.db(), client.user(), client.traffic().commands());
    }

    /** Returns this listener without the wish for MOVING. */
    Listener staying() {
        return new Listener(client, NO_ADDRESS, db, user, commands);
    }

    /**
     * Returns this listener after a SELECT that has just run. In redis-py's handshake, only the commands that name the
     * client and its library stand between the request for notices and SELECT.
     */
    Listener afterSelect() {
        long naming = Stream.of(client.name(), client.libraryName(), client.libraryVersion())
                .filter(name -> !name.isEmpty())
                .count();
        boolean endsHandshake = client.traffic().commands() == commands + 1 + naming;
        return endsHandshake ? new Listener(client, endpointType, client.db(), user, commands) : this;
    }

    static boolean isRedisPy(Client client) {
        return client.libraryName().startsWith("redis-py");
    }

    /**
     * Returns whether the client can follow MOVING to this server, and loses nothing by it. The limits come from the
     * libraries' sources: redis-py ignores the port of the new address, and node-redis repeats only its handshake there
     * and never comes back.
     */
    boolean canMove(Destination to) {
        return client.protocol() == 3 && !client.followsRedirects() && reaches(to) && !hasSession();
    }

    private boolean reaches(Destination to) {
        ClientConnection connection = client.connection();
        boolean ignoresPort = isRedisPy(client);
        return !endpointType.equals(NO_ADDRESS)
                && Notices.canName(to.host())
                && !(endpointType.endsWith("fqdn") && to.isNumeric())
                && !connection.isUnix()
                && connection.isTls() == to.isTls()
                && (to.isLoopback() ? connection.isLocal() : to.isAnnounced())
                && (!ignoresPort || connection.localAddress().endsWith(":" + to.port()));
    }

    /** Returns whether the connection has state that its library does not bring to the next one. */
    private boolean hasSession() {
        boolean repeatsLogin = client.libraryName().startsWith("Lettuce");
        return client.transaction() != null
                || WatchedKeys.count(client) > 0
                || WatchedKeys.areChanged(client)
                || client.subscribed()
                || client.monitor()
                || ClientTracking.of(client) != null
                || !repeatsLogin && (client.db() != db || !client.user().equals(user));
    }
}
