package dev.torc.server.hosting;

import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.feature.scripting.RunningScripts;
import dev.torc.transport.Connection;
import dev.torc.transport.EventLoop;
import dev.torc.transport.HandlerFactory;
import org.jspecify.annotations.Nullable;

/** What a node offers to a proxy that runs on its own event loops. */
public interface LocalHosting {
    /** Gives the connections of a TCP port to other handlers than the node's. Call it before the port is bound. */
    void divert(int port, HandlerFactory handlers);

    /** Whether the cluster knows this node by an address. */
    boolean isAt(String host, int port);

    /** Opens a session that runs in the turns of a connection, whose handler must be a {@link SessionCarrier}. */
    SessionHost open(Connection carrier, Opening opening, SessionPort port);

    /** Returns this node's topology while it has {@code local-reads}, or else null. */
    @Nullable ClusterView viewForLocalReads();

    /** Creates the reader of an event loop, on its thread. */
    LocalReader newReader(EventLoop loop);

    /** Whether the caller stands in for an event loop that a script holds up, so that no task of that loop runs. */
    boolean isStandingIn();

    /** Returns the scripts that may hold up the event loops. */
    RunningScripts scripts();
}
