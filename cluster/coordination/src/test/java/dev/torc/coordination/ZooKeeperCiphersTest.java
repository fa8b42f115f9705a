package dev.torc.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import dev.torc.transport.MountedSecret;
import dev.torc.transport.TlsPolicy;
import dev.torc.transport.tls.TlsClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** ZooKeeper's client enables ciphers of its own choice. A policy holds all the same. */
@Large
@Timeout(180)
class ZooKeeperCiphersTest {
    private static final int PATIENCE_MS = 60_000;

    @Test
    void eachNewLinkFollowsThePresentPolicy(@TempDir Path folder) throws IOException {
        MountedSecret secret = new MountedSecret(folder, "server", "ca");
        SSLSocketFactory server = TlsClient.sockets(secret.settings());
        AtomicReference<TlsPolicy> policy = new AtomicReference<>(new TlsPolicy("TLSv1.2", "EECDH+CHACHA20", ""));
        TlsFiles tls = TlsFiles.of(folder, secret.authority(), policy::get);
        try (ServerSocket listener = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"));
                ZooKeeperCoordination _ = new ZooKeeperCoordination(
                        new CoordinationSettings(
                                "127.0.0.1:" + listener.getLocalPort(), "shop", null, tls, Blocking.SESSION_MILLIS),
                        Runnable::run)) {
            listener.setSoTimeout(PATIENCE_MS);
            assertThat(nextCipher(listener, server)).isEqualTo("TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256");

            policy.set(new TlsPolicy("", "", "TLS_AES_128_GCM_SHA256"));

            Awaitility.await()
                    .atMost(Duration.ofMillis(PATIENCE_MS))
                    .until(() -> nextCipher(listener, server), "TLS_AES_128_GCM_SHA256"::equals);
        }
    }

    @Test
    void managersHaveEverySuiteThatANodeMayBeLimitedTo(@TempDir Path folder) throws IOException {
        Path keys = folder.resolve("tls");
        MountedSecret secret = new MountedSecret(keys, "server", "ca");
        SSLSocketFactory node =
                TlsClient.sockets(secret.settings().with(new TlsPolicy("TLSv1.3", "", "TLS_CHACHA20_POLY1305_SHA256")));
        try (Ensemble managers =
                new Ensemble(1, folder, TlsFiles.of(keys, secret.authority(), () -> TlsPolicy.DEFAULT))) {
            int port = Integer.parseInt(managers.servers().replaceFirst(".*:", ""));
            Awaitility.await()
                    .atMost(Duration.ofMillis(PATIENCE_MS))
                    .ignoreExceptions()
                    .untilAsserted(() -> {
                        try (SSLSocket socket = (SSLSocket) node.createSocket("127.0.0.1", port)) {
                            socket.startHandshake();
                            assertThat(socket.getSession().getCipherSuite()).isEqualTo("TLS_CHACHA20_POLY1305_SHA256");
                        }
                    });
        }
    }

    private static String nextCipher(ServerSocket listener, SSLSocketFactory tls) throws IOException {
        try (Socket plain = listener.accept();
                SSLSocket socket = (SSLSocket) tls.createSocket(plain, null, true)) {
            socket.setSoTimeout(PATIENCE_MS);
            socket.startHandshake();
            return socket.getSession().getCipherSuite();
        }
    }
}
