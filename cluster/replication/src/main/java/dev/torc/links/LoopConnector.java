package dev.torc.links;

import dev.torc.server.TorcServer;
import dev.torc.transport.EventLoop;
import dev.torc.transport.HandlerFactory;
import dev.torc.transport.Pipe;
import dev.torc.transport.TlsConfig;
import dev.torc.transport.Transport;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Opens connections to servers that an event loop serves, so that a request and its reply wake no other thread.
 * Thread-safe.
 */
public final class LoopConnector {
    /** @param isThisServer whether the address is this server's own */
    public record Address(String host, int port, boolean isTls, boolean isThisServer) {}

    private final TorcServer server;
    private final Connector probes;
    private @Nullable TlsConfig tlsSettings;

    public LoopConnector(TorcServer server, Connector probes) {
        this.server = server;
        this.probes = probes;
    }

    /**
     * Begins to connect, and returns at once.
     *
     * @param loopNumber the number of the event loop that serves the connection
     * @param handlers is asked on the loop for the connection's handler
     * @param failed is told on any thread why there is no connection
     */
    public void connect(Address to, int loopNumber, HandlerFactory handlers, Consumer<Exception> failed) {
        Thread.ofVirtual().name("torc-connect").start(() -> {
            try {
                List<? extends EventLoop> loops = (to.isTls ? tlsTransport() : server.transport()).loops();
                EventLoop loop = loops.get(loopNumber % loops.size());
                // With TLS, a certificate may be what logs the link in.
                if (to.isThisServer && !to.isTls) {
                    open(loop, () -> Pipe.open(loop, handlers, server.sessions()), failed);
                } else {
                    InetSocketAddress address = probe(to);
                    open(loop, () -> loop.connect(address, to.isTls, server.peers(), handlers), failed);
                }
            } catch (IOException | RuntimeException e) {
                failed.accept(e);
            }
        });
    }

    private static void open(EventLoop loop, Runnable opening, Consumer<Exception> failed) {
        loop.execute(() -> {
            try {
                opening.run();
            } catch (RuntimeException e) {
                failed.accept(e);
            }
        });
    }

    /**
     * Tries the address with a blocking socket. That resolves the host's name, repeats its attempts quickly while the
     * network is silent, and throws the reason for a failure. An event loop does none of these.
     */
    private InetSocketAddress probe(Address to) throws IOException {
        try (Socket socket = probes.connect(to.host, to.port)) {
            return new InetSocketAddress(socket.getInetAddress(), to.port);
        }
    }

    /** Keeps the transport's context while the settings stay, because it has the last valid files. */
    private synchronized Transport tlsTransport() throws IOException {
        Transport transport = server.transport();
        TlsConfig now = server.outgoingTls();
        if (!now.equals(tlsSettings)) {
            transport.tls().connectWith(now);
            tlsSettings = now;
        }
        return transport;
    }
}
