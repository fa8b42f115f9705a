package dev.torc.app.warmup;

import dev.torc.app.process.ReplicatedServer;
import dev.torc.peers.FreePort;
import dev.torc.protocol.client.RespClient;
import dev.torc.server.RunningServer;
import dev.torc.server.TorcServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;

/** A server in the test's process, as {@code torc server} makes it. */
record RealServer(TorcServer server, int adminPort) implements AutoCloseable {
    static RealServer start(Path folder, WarmUp warmUp, String more) throws IOException {
        int adminPort = FreePort.find();
        ReplicatedServer surroundings = new ReplicatedServer() {
            @Override
            public boolean isWarm() {
                return warmUp.isWarm();
            }
        };
        return new RealServer(
                RunningServer.plain(folder, surroundings, "admin-port " + adminPort, more)
                        .server(),
                adminPort);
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
