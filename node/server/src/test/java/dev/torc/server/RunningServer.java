package dev.torc.server;

import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.execution.CommandGroups;
import dev.torc.peers.FreePort;
import dev.torc.settings.Settings;
import java.io.IOException;
import java.nio.file.Path;

/** A server on a free port of this machine. */
public final class RunningServer implements AutoCloseable {
    private final TorcServer server;

    /**
     * Starts a server that keeps nothing on disk.
     *
     * @param lines of redis.conf
     */
    public RunningServer(String... lines) throws IOException {
        this(TorcServer.Surroundings.none(), lines);
    }

    public RunningServer(TorcServer.Surroundings surroundings, String... lines) throws IOException {
        this(Path.of(System.getProperty("java.io.tmpdir")), surroundings, lines);
    }

    /** Starts a server with a directory. It writes files only if the lines have {@code save} or {@code appendonly}. */
    public RunningServer(Path directory, TorcServer.Surroundings surroundings, String... lines) throws IOException {
        server = create(directory, surroundings, lines);
        try {
            server.start();
        } catch (IOException e) {
            server.close();
            throw e;
        }
    }

    /** Creates a server without starting it. */
    public static TorcServer create(Path directory, TorcServer.Surroundings surroundings, String... lines)
            throws IOException {
        CommandRegistry commands = CommandGroups.all();
        Settings settings = new Settings("/");
        String text = "bind 127.0.0.1\nport " + FreePort.find()
                + "\nenable-debug-command yes\nenable-protected-configs yes\n" + "event-loops 2\ndir " + directory
                + "\nsave \"\"\ndbfilename none.rdb\n" + String.join("\n", lines);
        settings.load(
                text,
                pattern -> {
                    throw new AssertionError("include " + pattern);
                },
                commands.table()::hasSpec);
        return new TorcServer(settings, commands, surroundings);
    }

    public TorcServer server() {
        return server;
    }

    public TestClient connect() throws IOException {
        return new TestClient(server.port());
    }

    @Override
    public void close() {
        server.close();
    }
}
