package dev.torc.server;

import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.execution.CommandGroups;
import dev.torc.peers.FreePort;
import dev.torc.peers.RespConnection;
import dev.torc.server.TorcServer.Surroundings;
import dev.torc.settings.Settings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A server in the test's JVM, on a free port. Settings are lines of redis.conf, and later lines override earlier ones.
 */
public class RunningServer implements AutoCloseable {
    /** All servers share the commands, because reading their specs takes longer than most tests. */
    public static final CommandRegistry COMMANDS = CommandGroups.all();

    private static final String HOST = "127.0.0.1";
    private static final String FOR_TESTS =
            "enable-debug-command yes\nenable-protected-configs yes\nevent-loops 2\ndbfilename none.rdb\n";

    private final Path directory;
    private final Surroundings surroundings;
    private final String settings;
    private TorcServer server;
    private @Nullable RespConnection client;

    /** Starts a server with two event loops that allows DEBUG and keeps nothing on disk. */
    public RunningServer(String... lines) throws IOException {
        this(Surroundings.none(), lines);
    }

    public RunningServer(Surroundings surroundings, String... lines) throws IOException {
        this(Path.of(System.getProperty("java.io.tmpdir")), surroundings, lines);
    }

    /** Starts a server with a directory. It writes files only if the lines have {@code save} or {@code appendonly}. */
    public RunningServer(Path directory, Surroundings surroundings, String... lines) throws IOException {
        this(FOR_TESTS + String.join("\n", lines), directory, surroundings);
    }

    private RunningServer(String lines, Path directory, Surroundings surroundings) throws IOException {
        this.directory = directory;
        this.surroundings = surroundings;
        settings = onFreePort(lines);
        start();
    }

    /** Starts a server with one event loop that never saves by itself, and otherwise has the default settings. */
    public static RunningServer plain(Path directory, String... lines) throws IOException {
        return plain(directory, Surroundings.none(), lines);
    }

    public static RunningServer plain(Path directory, Surroundings surroundings, String... lines) throws IOException {
        return new RunningServer(String.join("\n", lines), directory, surroundings);
    }

    /** Returns the surroundings of a server that can replicate: {@code replicating(ReplicationNode::new)}. */
    public static Surroundings replicating(Function<TorcServer, ServerReplication> replication) {
        return new Surroundings() {
            @Override
            public ServerReplication replication(TorcServer server) {
                return replication.apply(server);
            }
        };
    }

    /** Creates a server as the constructors do, without starting it. */
    public static TorcServer create(Path directory, Surroundings surroundings, String... lines) throws IOException {
        return configure(directory, surroundings, onFreePort(FOR_TESTS + String.join("\n", lines)));
    }

    private static String onFreePort(String lines) {
        return "bind " + HOST + "\nport " + FreePort.find() + "\nevent-loops 1\nsave \"\"\n" + lines;
    }

    private static TorcServer configure(Path directory, Surroundings surroundings, String lines) throws IOException {
        Settings settings = new Settings("/");
        settings.load(
                "dir \"" + directory + "\"\n" + lines,
                pattern -> {
                    throw new AssertionError("include " + pattern);
                },
                COMMANDS.table()::hasSpec);
        return new TorcServer(settings, COMMANDS, surroundings);
    }

    /** Starts a stopped server again on its port, with further settings for this start. */
    public final void start(String... more) throws IOException {
        server = configure(directory, surroundings, settings + "\n" + String.join("\n", more));
        try {
            server.start();
        } catch (IOException e) {
            server.close();
            throw e;
        }
    }

    public TorcServer server() {
        return server;
    }

    public int port() {
        return server.state().settings().network.port.intValue();
    }

    public String address() {
        return HOST + ":" + port();
    }

    /** Opens a connection for inline commands, whose replies are one line of text each. */
    public TestClient connect() throws IOException {
        return new TestClient(server.port());
    }

    /** Opens a connection that shows the structure of replies. */
    public RespConnection newConnection() throws IOException {
        return new RespConnection(HOST, port());
    }

    /** Returns a connection that stays open until the server stops. */
    public RespConnection client() {
        try {
            client = client != null ? client : newConnection();
            return client;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public void stop() {
        if (client != null) {
            client.close();
            client = null;
        }
        server.close();
    }

    @Override
    public void close() {
        stop();
    }
}
