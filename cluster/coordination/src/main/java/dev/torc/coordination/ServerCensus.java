package dev.torc.coordination;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.torc.transport.ClientSockets;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Gatherers;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;

/**
 * Finds the ZooKeeper servers that are stopped, frozen or outside the quorum. It uses the {@code srvr} command, which
 * older managers and external ensembles answer too.
 */
public final class ServerCensus {
    private static final int CONNECT_MILLIS = 1_000;
    private static final int ANSWER_MILLIS = 1_500;

    /** Tools poll several times per second, and each question may cost a TLS handshake. */
    private static final long CACHE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Continues with "is not currently serving requests". */
    private static final String NOT_SERVING = "This ZooKeeper instance";

    private final CoordinationSettings settings;
    private List<String> missing = List.of();
    private long validUntilNanos = System.nanoTime();

    public ServerCensus(CoordinationSettings settings) {
        this.settings = settings;
    }

    /** Returns the servers that do not serve, as {@code host:port}. Asks all of them concurrently. */
    public synchronized List<String> missing() {
        if (System.nanoTime() - validUntilNanos >= 0) {
            List<InetSocketAddress> servers = ServerList.parse(settings.addresses());
            missing = servers.stream()
                    .gather(Gatherers.mapConcurrent(
                            servers.size(), server -> serves(server) ? List.<String>of() : List.of(name(server))))
                    .flatMap(List::stream)
                    .toList();
            validUntilNanos = System.nanoTime() + CACHE_NANOS;
        }
        return missing;
    }

    private static String name(InetSocketAddress server) {
        String host = server.getHostString();
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + server.getPort();
    }

    private boolean serves(InetSocketAddress server) {
        SSLSocketFactory tls =
                settings.tlsFor(server) instanceof SSLContext context ? context.getSocketFactory() : null;
        try (Socket socket =
                ClientSockets.connect(server.getHostString(), server.getPort(), tls, CONNECT_MILLIS, ANSWER_MILLIS)) {
            socket.getOutputStream().write("srvr".getBytes(US_ASCII));
            String answer = new String(socket.getInputStream().readNBytes(NOT_SERVING.length()), US_ASCII);
            return !answer.isEmpty() && !answer.equals(NOT_SERVING);
        } catch (IOException _) {
            return false;
        }
    }
}
