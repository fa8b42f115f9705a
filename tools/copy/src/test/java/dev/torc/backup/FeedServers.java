package dev.torc.backup;

import dev.torc.links.SocketConnector;
import dev.torc.nodes.LocalServers;
import dev.torc.replication.ReplicationNode;
import dev.torc.server.RunningServer;
import dev.torc.server.ServerReplication;
import dev.torc.server.TorcServer;
import dev.torc.topology.Node;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Servers in this process that have a feed. */
final class FeedServers implements TorcServer.Surroundings, AutoCloseable {
    private final Path directory;
    private final List<TorcServer> servers = new ArrayList<>();

    FeedServers(Path directory) {
        this.directory = directory;
    }

    Node start(String... settings) throws IOException {
        TorcServer server = RunningServer.create(Files.createTempDirectory(directory, "torc"), this, settings);
        servers.add(server);
        server.start();
        return LocalServers.ACCESS.node("127.0.0.1", server.port());
    }

    @Override
    public ServerReplication replication(TorcServer server) {
        return new ReplicationNode(server, new SocketConnector(server));
    }

    @Override
    public void close() {
        servers.forEach(TorcServer::close);
    }
}
