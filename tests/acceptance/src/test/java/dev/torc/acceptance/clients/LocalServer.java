package dev.torc.acceptance.clients;

import dev.torc.commands.execution.CommandGroups;
import dev.torc.links.SocketConnector;
import dev.torc.peers.FreePort;
import dev.torc.replication.ReplicationNode;
import dev.torc.server.ServerReplication;
import dev.torc.server.TorcServer;
import dev.torc.settings.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A server in this process that keeps nothing on disk but its configuration. */
public final class LocalServer implements AutoCloseable {
    final Path configuration;
    private final TorcServer server;

    /** @param lines of redis.conf */
    public LocalServer(Path directory, String... lines) throws IOException {
        int port = FreePort.find();
        configuration = directory.resolve(port + ".conf");
        String text = "bind 127.0.0.1\nport " + port + "\nevent-loops 2\nsave \"\"\nadmin-port 0\ndir " + directory
                + "\n" + String.join("\n", lines);
        Files.writeString(configuration, text);
        Settings settings = new Settings("/");
        settings.load(text, pattern -> "", name -> true);
        server = new TorcServer(settings, CommandGroups.all(), new TorcServer.Surroundings() {
            @Override
            public String configFile() {
                return configuration.toString();
            }

            @Override
            public ServerReplication replication(TorcServer of) {
                return new ReplicationNode(of, new SocketConnector(of));
            }
        });
        server.start();
    }

    public int port() {
        return server.port();
    }

    /** Ends it before its time. */
    void stop() {
        server.close();
    }

    @Override
    public void close() {
        stop();
    }
}
