package dev.torc.commands.feature.cluster;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.state.StateKey;
import java.util.stream.IntStream;

/**
 * Tells a proxy in the greeting of each READONLY connection whether {@link LocalReads} are on, so that it need not
 * poll. A connection that was promised them is never answered without a lease. After the setting has changed, the node
 * closes the connection, and the proxy learns the new value from the next one.
 */
public final class ProxyConnections {
    /** The reply to a proxy's CLIENT CAPA that makes the promise. */
    public static final String LOCAL_READS = "OK local-reads";

    /** The word for CLIENT CAPA on a connection that a proxy lends to one client at a time. */
    public static final String CAPABILITY = "proxy";

    /** The word for CLIENT CAPA by which a proxy says that it follows placement rules. */
    public static final String FOLLOWS_RULES = "placement-rules";

    private static final StateKey<Client, Boolean> OLD = new StateKey<>();
    private static final StateKey<Client, Boolean> PROMISED = new StateKey<>(_ -> false);

    private ProxyConnections() {}

    /** Notes that a connection is a proxy's, and returns the reply to its CLIENT CAPA. */
    public static String greet(Call call) {
        Client client = call.client();
        client.sharedByProxy();
        if (IntStream.range(2, call.count()).noneMatch(i -> call.is(i, FOLLOWS_RULES))) {
            client.states().set(OLD, true);
        }
        boolean promises = client.readOnly() && LocalReads.of(call.server()).isOn();
        client.states().set(PROMISED, promises);
        return promises ? LOCAL_READS : "OK";
    }

    /** Whether a client is a proxy's connection, or a session that a proxy has opened. */
    public static boolean includes(Client client) {
        return client.hosted() != null || client.isSharedByProxy();
    }

    /** Whether a connection is from a proxy of 1.2.0, which knows no placement rules. */
    static boolean isOfOldProxy(Client client) {
        return client.states().find(OLD) != null;
    }

    static boolean needsLease(Client client) {
        return client.states().find(PROMISED) instanceof Boolean promised && promised;
    }

    /** Whether the setting has changed since the connection's greeting. */
    public static boolean isOutdated(ServerState server, Client client) {
        return client.readOnly()
                && client.states().find(PROMISED) instanceof Boolean promised
                && promised != LocalReads.of(server).isOn();
    }
}
