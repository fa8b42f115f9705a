package dev.torc.coordination;

import dev.torc.transport.peer.PeerTls;
import dev.torc.transport.peer.PeerTlsMode;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.security.cert.Certificate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.security.sasl.SaslException;
import org.apache.zookeeper.server.quorum.UnifiedServerSocket.UnifiedSocket;
import org.apache.zookeeper.server.quorum.auth.QuorumAuthLearner;
import org.apache.zookeeper.server.quorum.auth.QuorumAuthServer;

/**
 * Admits only managers with the cluster's key to elections and to the quorum. While a manager in the list runs 1.2.0,
 * links without the key are handled as by that version, unless the {@link PeerTlsMode} forbids them.
 */
final class EnsembleGuard {
    private final int id;
    private final Supplier<Managers> managers;
    private final PeerTls peers;
    private final SSLContext context;

    EnsembleGuard(int id, Supplier<Managers> managers, PeerTls peers, SSLContext context) {
        this.id = id;
        this.managers = managers;
        this.peers = peers;
        this.context = context;
    }

    /** Blocks while a manager is probed. */
    boolean isOlder(long other) {
        Managers.Address address = managers.get().get((int) other);
        return peers.mode().get() != PeerTlsMode.REQUIRE
                && PeerProbe.isOlder(address.host(), address.clientPort(), context);
    }

    QuorumAuthServer incoming(QuorumAuthServer ofOlderManagers) {
        return new QuorumAuthServer() {
            @Override
            public void authenticate(Socket socket, DataInputStream input) throws IOException {
                if (hasKey(socket)) {
                    return;
                }
                if (IntStream.rangeClosed(1, managers.get().addresses().size())
                        .noneMatch(other -> other != id && isOlder(other))) {
                    throw new SaslException(socket.getRemoteSocketAddress() + " lacks the cluster password");
                }
                ofOlderManagers.authenticate(socket, input);
            }

            @Override
            public void shutdown() {
                ofOlderManagers.shutdown();
            }
        };
    }

    QuorumAuthLearner outgoing(QuorumAuthLearner ofOlderManagers) {
        return new QuorumAuthLearner() {
            @Override
            public void authenticate(Socket socket, String host) throws IOException {
                if (hasKey(socket)) {
                    return;
                }
                if (peers.mode().get() == PeerTlsMode.REQUIRE) {
                    throw new SaslException(host + ": " + PeerTls.REFUSED);
                }
                ofOlderManagers.authenticate(socket, host);
            }

            @Override
            public void shutdown() {
                ofOlderManagers.shutdown();
            }
        };
    }

    private boolean hasKey(Socket socket) {
        try {
            Socket link = socket instanceof UnifiedSocket unified ? unified.getSslSocket() : socket;
            if (!(link instanceof SSLSocket encrypted)) {
                return false;
            }
            Certificate presented = encrypted.getSession().getPeerCertificates()[0];
            return peers.keys().stream().anyMatch(key -> key.matches(presented));
        } catch (IOException _) {
            return false; // clear text, or a failed handshake
        }
    }
}
