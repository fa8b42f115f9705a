package dev.torc.nodes;

import dev.torc.server.RunningServer;
import dev.torc.server.TorcServer;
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
    private final List<RunningServer> servers = new ArrayList<>();

    private final TorcServer.Surroundings surroundings;

    public LocalServers(Path directory) {
        this(directory, TorcServer.Surroundings.none());
    }

    public LocalServers(Path directory, TorcServer.Surroundings surroundings) {
        this.directory = directory;
        this.surroundings = surroundings;
    }

    /** Starts one more, with these lines of redis.conf. */
    public Node start(String... lines) throws IOException {
        Path home = Files.createDirectories(directory.resolve("server" + servers.size()));
        RunningServer server =
                RunningServer.plain(home, surroundings, "enable-debug-command local", String.join("\n", lines));
        servers.add(server);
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
        servers.forEach(RunningServer::close);
    }
}
