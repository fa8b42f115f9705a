package dev.torc.coordination;

import dev.torc.transport.ClientSockets;
import dev.torc.transport.tls.PeerContexts;
import java.io.IOException;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/**
 * What a TLS handshake with the cluster's key shows about a manager. ZooKeeper's ports cannot be asked first, as a
 * node's can.
 */
enum PeerProbe {
    CURRENT,
    OTHER_PASSWORD,
    /** It runs 1.2.0, or is an external ZooKeeper. */
    OLDER,
    UNKNOWN;

    private static final int CONNECT_MILLIS = 500;
    private static final int ANSWER_MILLIS = 3_000;

    /** The servers that have had a key. They are never taken for older ones again, whoever answers at their address. */
    private static final Set<String> UPGRADED = ConcurrentHashMap.newKeySet();

    /** @param context has the cluster's keys */
    static boolean isOlder(String host, int clientPort, SSLContext context) {
        return !UPGRADED.contains(host + " " + clientPort) && of(host, clientPort, context) == OLDER;
    }

    static PeerProbe of(String host, int clientPort, SSLContext context) {
        PeerProbe result = handshake(host, clientPort, context);
        if (result == CURRENT || result == OTHER_PASSWORD) {
            UPGRADED.add(host + " " + clientPort);
        }
        return result;
    }

    private static PeerProbe handshake(String host, int port, SSLContext context) {
        try (Socket socket =
                ClientSockets.connect(host, port, context.getSocketFactory(), CONNECT_MILLIS, ANSWER_MILLIS)) {
            return ((SSLSocket) socket).getApplicationProtocol().isEmpty() ? OLDER : CURRENT;
        } catch (IOException e) {
            if (PeerContexts.isOtherPassword(e)) {
                return OTHER_PASSWORD;
            }
            return ClientSockets.isClosedByPeer(e) ? OLDER : UNKNOWN;
        }
    }
}
