package dev.torc.acceptance.versions;

import dev.torc.commands.execution.CommandGroups;
import dev.torc.peers.FreePort;
import dev.torc.peers.RespConnection;
import dev.torc.server.TorcServer;
import dev.torc.settings.Settings;
import java.io.IOException;
import java.nio.file.Path;

/** Today's server in the test's own process, and a client of it. */
final class LocalServer implements AutoCloseable {
    final RespConnection client;
    private final TorcServer server;

    /** @param lines of redis.conf */
    LocalServer(Path folder, String... lines) throws IOException {
        Settings settings = new Settings(folder.toString());
        settings.load(
                "bind 127.0.0.1\nport " + FreePort.find() + "\nevent-loops 1\nsave \"\"\n" + String.join("\n", lines),
                pattern -> {
                    throw new AssertionError("include " + pattern);
                },
                name -> true);
        server = new TorcServer(settings, CommandGroups.all(), new TorcServer.Surroundings() {});
        server.start();
        client = new RespConnection(Program.HOST, server.port());
    }

    String address() {
        return Program.HOST + ":" + server.port();
    }

    /** Sends a command with blanks between its words, and returns the reply's texts in the same form. */
    String ask(String command) {
        return Sample.flat(client.call(command.split(" ")));
    }

    @Override
    public void close() {
        client.close();
        server.close();
    }
}
