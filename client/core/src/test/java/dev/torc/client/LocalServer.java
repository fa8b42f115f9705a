package dev.torc.client;

import dev.torc.commands.call.client.Pause;
import dev.torc.commands.execution.CommandGroups;
import dev.torc.links.SocketConnector;
import dev.torc.peers.FreePort;
import dev.torc.replication.ReplicationNode;
import dev.torc.server.ServerReplication;
import dev.torc.server.TorcServer;
import dev.torc.settings.Settings;
import java.io.IOException;

/**
 * A server in this process that keeps nothing on disk. It can be stopped and started again on its port, and is empty
 * then.
 */
final class LocalServer implements AutoCloseable {
    final int port = FreePort.find();
    private TorcServer server;

    LocalServer() throws IOException {
        server = start();
    }

    private TorcServer start() throws IOException {
        Settings settings = new Settings("/");
        settings.load(
                "bind 127.0.0.1\nport " + port + "\nevent-loops 1\nsave \"\"\nadmin-port 0",
                pattern -> "",
                name -> true);
        TorcServer made = new TorcServer(settings, CommandGroups.all(), new TorcServer.Surroundings() {
            @Override
            public ServerReplication replication(TorcServer of) {
                return new ReplicationNode(of, new SocketConnector(of));
            }
        });
        made.start();
        return made;
    }

    String uri() {
        return "redis://127.0.0.1:" + port;
    }

    void restart() throws IOException {
        server = start();
    }

    /** Has commands of all clients wait for this time. */
    void pause(long ms) {
        long nowMs = server.state().wallMs();
        server.state().pause().start(Pause.Reason.COMMAND, nowMs + ms, false, nowMs);
    }

    /** Has commands of all clients wait until {@link #resume}. */
    void pause() {
        pause(Integer.MAX_VALUE);
    }

    /** Has only writes wait until {@link #resume}. */
    void pauseWrites() {
        pause();
        server.state().pause().allowReads(Pause.Reason.COMMAND);
    }

    int pausedClients() {
        return server.state().pause().waiting();
    }

    void resume() {
        server.state().pause().end(Pause.Reason.COMMAND);
    }

    void stop() {
        server.close();
    }

    @Override
    public void close() {
        stop();
    }
}
