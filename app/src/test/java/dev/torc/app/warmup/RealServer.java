package dev.torc.app.warmup;

import dev.torc.app.process.ReplicatedServer;
import dev.torc.commands.execution.CommandGroups;
import dev.torc.peers.FreePort;
import dev.torc.protocol.client.RespClient;
import dev.torc.server.TorcServer;
import dev.torc.settings.Settings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;

/** A server in the test's process, as {@code torc server} makes it. */
record RealServer(TorcServer server, int adminPort) implements AutoCloseable {
    static RealServer start(Path folder, WarmUp warmUp, String more) throws IOException {
        int adminPort = FreePort.find();
        Settings settings = new Settings(folder.toString());
        settings.load(
                "bind 127.0.0.1\nport %d\nadmin-port %d\nsave \"\"\n%s".formatted(FreePort.find(), adminPort, more),
                _ -> "",
                _ -> false);
        TorcServer server = new TorcServer(settings, CommandGroups.all(), new ReplicatedServer() {
            @Override
            public boolean isWarm() {
                return warmUp.isWarm();
            }
        });
        server.start();
        return new RealServer(server, adminPort);
    }

    InetSocketAddress address() {
        return new InetSocketAddress("127.0.0.1", server.port());
    }

    RespClient connect() throws IOException {
        Socket socket = new Socket("127.0.0.1", server.port());
        return new RespClient(socket.getInputStream(), socket.getOutputStream(), socket);
    }

    @Override
    public void close() {
        server.close();
    }
}
