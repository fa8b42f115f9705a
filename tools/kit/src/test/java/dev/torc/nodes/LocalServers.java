package dev.torc.nodes;

import dev.torc.commands.execution.CommandGroups;
import dev.torc.peers.FreePort;
import dev.torc.server.TorcServer;
import dev.torc.settings.Settings;
import dev.torc.topology.Node;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;

/** Servers in this process. They know no cluster: a test says who has which slots. */
public final class LocalServers implements AutoCloseable {
    public static final NodeAccess ACCESS = new NodeAccess(null, null);

    private final Path directory;
    private final List<TorcServer> servers = new ArrayList<>();

    public LocalServers(Path directory) {
        this.directory = directory;
    }

    /** Starts one more. */
    public Node start() throws IOException {
        Settings settings = new Settings("/");
        Path home = Files.createDirectories(directory.resolve("server" + servers.size()));
        settings.load(
                "bind 127.0.0.1\nport " + FreePort.find()
                        + "\nevent-loops 1\nsave \"\"\nadmin-port 0\nenable-debug-command local\ndir " + home,
                pattern -> "",
                name -> true);
        TorcServer server = new TorcServer(settings, CommandGroups.all(), TorcServer.Surroundings.none());
        servers.add(server);
        server.start();
        return new Node(Integer.toString(servers.size()).repeat(40), 1, "127.0.0.1", server.port(), 0, "", "");
    }

    /** Returns a cluster whose slots are where the test says, each time it is asked. */
    public static Cluster cluster(IntFunction<Node> primary) {
        return new Cluster(ServerAddress.parse(primary.apply(0).address()), ACCESS, (_, _) -> SlotMap.of(primary));
    }

    /** The answer as text. */
    public static String ask(Node node, String... words) throws IOException {
        try (NodeClient client = ACCESS.connect(node)) {
            return client.call(words).text();
        }
    }

    @Override
    public void close() {
        servers.forEach(TorcServer::close);
    }
}
