package dev.torc.relay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.transport.TestCertificates;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.time.Duration;
import java.util.Base64;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Kafka's clients load their stores when they are made, so these tests need no broker. */
@Large
class KafkaTlsTest {
    @TempDir
    private Path directory;

    private Admin client(String store, Path file) throws IOException {
        String lines = "security.protocol=SSL\nssl.%1$s.type=PEM\nssl.%1$s.location=%2$s\n".formatted(store, file);
        return KafkaAccess.of("127.0.0.1:" + FreePort.find(), Files.writeString(directory.resolve("kafka"), lines))
                .admin();
    }

    /** Loading does not check that the two belong together, so one of the JDK's certificates will do. */
    private static String keyAndCertificate() throws GeneralSecurityException {
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init((KeyStore) null);
        byte[] certificate = ((X509TrustManager) trust.getTrustManagers()[0]).getAcceptedIssuers()[0].getEncoded();
        byte[] key = KeyPairGenerator.getInstance("EC")
                .generateKeyPair()
                .getPrivate()
                .getEncoded();
        return pem("PRIVATE KEY", key) + pem("CERTIFICATE", certificate);
    }

    private static String pem(String type, byte[] der) {
        String body = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der);
        return "-----BEGIN " + type + "-----\n" + body + "\n-----END " + type + "-----\n";
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aStoreMayComeFromAnyEditor(String encoding) throws IOException, GeneralSecurityException {
        String text = "\uFEFF" + keyAndCertificate();
        Path file =
                Files.writeString(directory.resolve("own.pem"), text.replace("\n", "\r\n"), Charset.forName(encoding));

        for (String store : new String[] {"truststore", "keystore"}) {
            Admin admin = client(store, file);
            assertThat(admin.metrics()).isNotEmpty();
            admin.close(Duration.ZERO);
        }
    }

    @Test
    void anErrorNamesTheFile() throws IOException {
        Path missing = directory.resolve("missing.pem");
        Path empty = Files.writeString(directory.resolve("empty.pem"), "no certificate");
        assertThatThrownBy(() -> client("truststore", missing)).hasMessageContaining("missing.pem");
        assertThatThrownBy(() -> client("keystore", empty)).hasMessageContaining("empty.pem");
    }

    @Test
    void aRunningClientShowsItsRenewedCertificate() throws IOException {
        TestCertificates certificates = TestCertificates.shared();
        // On a busy machine, the JVM's first handshake takes longer than the relay waits by default.
        Path properties = Files.writeString(directory.resolve("kafka"), """
                socket.connection.setup.timeout.ms=60000
                socket.connection.setup.timeout.max.ms=60000
                security.protocol=SSL
                ssl.keystore.type=PEM
                ssl.keystore.location=%s
                ssl.truststore.type=PEM
                ssl.truststore.location=%s
                """.formatted(
                store(certificates.get("client")), certificates.get("ca").certificateFile()));
        try (SSLServerSocket broker = (SSLServerSocket) certificates
                .client("server")
                .getServerSocketFactory()
                .createServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            broker.setNeedClientAuth(true);
            broker.setSoTimeout(60_000);
            Admin admin = KafkaAccess.of("127.0.0.1:" + broker.getLocalPort(), properties)
                    .admin();
            try {
                assertThat(nextVisitor(broker)).isEqualTo("CN=client");

                store(certificates.get("renewed"));

                await().atMost(Duration.ofMinutes(1)).until(() -> nextVisitor(broker), "CN=renewed"::equals);
            } finally {
                admin.close(Duration.ZERO);
            }
        }
    }

    private Path store(TestCertificates.Identity own) throws IOException {
        return Files.writeString(
                directory.resolve("own.pem"),
                Files.readString(own.keyFile()) + Files.readString(own.certificateFile()));
    }

    /** Returns the name in the next connection's certificate. It hangs up, so that the client connects again. */
    private static String nextVisitor(SSLServerSocket broker) throws IOException {
        try (SSLSocket visitor = (SSLSocket) broker.accept()) {
            visitor.setSoTimeout(60_000);
            assertThat(visitor.getInputStream().read())
                    .as("a request's first byte")
                    .isNotNegative();
            return visitor.getSession().getPeerPrincipal().getName();
        }
    }
}
