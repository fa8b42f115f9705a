package dev.torc.acceptance.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.nodes.NodeAccess;
import dev.torc.nodes.NodeClient;
import dev.torc.nodes.ServerOptions;
import dev.torc.peers.Large;
import dev.torc.relay.KafkaAccess;
import dev.torc.transport.MountedSecret;
import dev.torc.transport.TestCertificates;
import dev.torc.transport.tls.TlsClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Services that run for months show a renewed certificate, to the nodes and to Kafka. */
@Large
class RenewedCertificatesTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final Path folder;
    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"));
    private final Set<String> shown = ConcurrentHashMap.newKeySet();
    private final Thread server;

    RenewedCertificatesTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        SSLSocketFactory tls =
                TlsClient.sockets(new MountedSecret(folder.resolve("server"), "server", "ca").settings());
        server = Thread.ofPlatform().start(() -> {
            while (!listener.isClosed()) {
                noteNextClient(tls);
            }
        });
    }

    private void noteNextClient(SSLSocketFactory tls) {
        try (Socket plain = listener.accept();
                SSLSocket socket = (SSLSocket) tls.createSocket(plain, null, true)) {
            socket.setSoTimeout((int) PATIENCE.toMillis());
            socket.setNeedClientAuth(true);
            socket.startHandshake();
            shown.add(socket.getSession().getPeerPrincipal().getName());
        } catch (IOException e) {
            shown.add(e.toString()); // a test that fails prints it
        }
    }

    @AfterEach
    void stop() throws IOException, InterruptedException {
        listener.close();
        server.join();
    }

    /** Relay, follower and console all reach the nodes by these options. */
    private static final class Service {
        @CommandLine.Mixin
        ServerOptions options = ServerOptions.server();
    }

    @Test
    void toTheNodes() throws IOException {
        Path keys = folder.resolve("client");
        MountedSecret secret = new MountedSecret(keys, "client", "ca");
        Service service = CommandLine.populateCommand(
                new Service(),
                "--tls-keys",
                keys.toString(),
                "--tls-trusted",
                secret.authority().toString());
        NodeAccess access = service.options.cluster().access();

        connectUntilShown(access, "CN=client");
        secret.update("renewed", "ca");
        connectUntilShown(access, "CN=renewed");
    }

    private void connectUntilShown(NodeAccess access, String name) {
        await().atMost(PATIENCE).untilAsserted(() -> {
            try (NodeClient client = access.connect(access.node("127.0.0.1", listener.getLocalPort()))) {
                client.ask("PING");
            } catch (IOException hungUp) {
                // the server ends each connection after its handshake
            }
            assertThat(shown).contains(name);
        });
    }

    @Test
    void toKafka() throws IOException {
        Path properties = Files.writeString(folder.resolve("kafka"), """
                security.protocol=SSL
                reconnect.backoff.max.ms=100
                ssl.truststore.type=PEM
                ssl.truststore.location=%s
                ssl.keystore.type=PEM
                ssl.keystore.location=%s
                """.formatted(
                        TestCertificates.shared().get("ca").certificateFile(), writeKeyStore("client")));
        Admin admin = KafkaAccess.of("127.0.0.1:" + listener.getLocalPort(), properties)
                .admin("test");
        try {
            await().atMost(PATIENCE).untilAsserted(() -> assertThat(shown).contains("CN=client"));
            writeKeyStore("renewed");
            await().atMost(PATIENCE).untilAsserted(() -> assertThat(shown).contains("CN=renewed"));
        } finally {
            admin.close(Duration.ZERO);
        }
    }

    private Path writeKeyStore(String name) throws IOException {
        TestCertificates.Identity identity = TestCertificates.shared().get(name);
        Path next = Files.writeString(
                folder.resolve("next.pem"),
                Files.readString(identity.keyFile()) + Files.readString(identity.certificateFile()));
        return Files.move(next, folder.resolve("own.pem"), StandardCopyOption.ATOMIC_MOVE);
    }
}
