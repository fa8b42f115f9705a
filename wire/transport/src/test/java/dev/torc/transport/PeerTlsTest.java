package dev.torc.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.transport.TlsConfig.Library;
import dev.torc.transport.peer.PeerKey;
import dev.torc.transport.peer.PeerTls;
import dev.torc.transport.peer.PeerTlsMode;
import dev.torc.transport.tls.TlsClient;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

@Timeout(60)
class PeerTlsTest {
    private static final String HOST = "127.0.0.1";
    private static final int PATIENCE_MS = 50_000;

    /** The expected name was computed with Python's hmac and OpenSSL. */
    @Test
    void theDerivationNeverChanges() {
        assertThat(PeerKey.of("correct horse").name()).isEqualTo("torc-peer/ed98a44d77bebb07fe1d83cd9ed02967");
    }

    @ParameterizedTest
    @CsvSource({
        "OFF, 192.0.2.1, false, none",
        "AUTO, 192.0.2.1, false, optional",
        "AUTO, 127.0.0.1, false, none",
        "AUTO, 192.0.2.1, true, none",
        "PREFER, 127.0.0.1, false, optional",
        "REQUIRE, 127.0.0.1, true, required"
    })
    void theModeDecidesWhichLinksAskForTheKey(PeerTlsMode mode, String host, boolean hasCertificates, String expected) {
        PeerTls.Request request = PeerTls.of("a").in(mode).requestTo(new InetSocketAddress(host, 1), hasCertificates);
        assertThat(request == null ? "none" : request.isRequired() ? "required" : "optional")
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @MethodSource("dev.torc.transport.TransportKind#available")
    void aPortServesPeersAndClients(TransportKind kind) throws IOException {
        try (LineServer server = new LineServer(kind, 1)) {
            Listener listener = server.listen(HOST);
            server.transport().tls().admitPeers(PeerTls.of("a"), Library.AUTO);
            PeerTls peers = PeerTls.of("a").in(PeerTlsMode.REQUIRE);
            SSLSocketFactory tls =
                    kind.isTls() ? TlsClient.sockets(TestCertificates.shared().clientSettings()) : null;
            try (Socket peer = ClientSockets.connect(HOST, listener.port(), null, peers, PATIENCE_MS, PATIENCE_MS);
                    Socket client = ClientSockets.connect(HOST, listener.port(), tls, PATIENCE_MS, PATIENCE_MS)) {
                assertThat(((SSLSocket) peer).getSession().getProtocol()).isEqualTo("TLSv1.3");
                assertThat(echo(peer)).isEqualTo("hello\n");
                assertThat(echo(client)).isEqualTo("hello\n");
            }
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"BORINGSSL", "JAVA"})
    void knowingTheNameOfAKeyAdmitsNobody(Library library) throws Exception {
        try (LineServer server = new LineServer(TransportKind.NETTY_NIO, 1)) {
            server.transport().tls().admitPeers(PeerTls.of("a"), library);
            try (Socket asking = new Socket(HOST, server.listen(HOST).port())) {
                asking.getOutputStream().write(new PeerTls.Request(PeerKey.of("a"), true).encode());
                assertThat(asking.getInputStream().readNBytes(5)).asString().isEqualTo("+OK\r\n");
                Socket impostor = presenting(PeerKey.of("b"), PeerKey.of("a")).createSocket(asking, HOST, 0, true);
                assertThatThrownBy(() -> echo(impostor)).isInstanceOf(IOException.class);
            }
        }
    }

    @Test
    void aServerThatOnlyClaimsTheKeyIsRefused() throws Exception {
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Thread.ofVirtual().start(() -> {
                try (Socket caller = listener.accept()) {
                    caller.getInputStream().readNBytes(PeerTls.REQUEST_BYTES);
                    caller.getOutputStream().write("+OK\r\n".getBytes(StandardCharsets.US_ASCII));
                    PeerKey.of("b")
                            .context()
                            .getSocketFactory()
                            .createSocket(caller, null, true)
                            .getInputStream()
                            .read();
                } catch (IOException _) {
                    // The client has ended the handshake.
                }
            });
            PeerTls peers = PeerTls.of("a").in(PeerTlsMode.PREFER);
            assertThatThrownBy(() ->
                            ClientSockets.connect(HOST, listener.getLocalPort(), null, peers, PATIENCE_MS, PATIENCE_MS))
                    .hasMessageContaining("not derived from the cluster password");
        }
    }

    @Test
    void namesAreCheckedUnlessTheCertificateItselfIsTrusted() throws IOException {
        TestCertificates.Identity misnamed = TestCertificates.shared().get("misnamed");
        Path authority = TestCertificates.shared().get("ca").certificateFile();
        try (LineServer server = new LineServer(TransportKind.TLS_NIO, 1)) {
            server.transport().tls().serve(TlsConfig.of(misnamed.certificateFile(), misnamed.keyFile()));
            int port = server.listen(HOST).port();
            assertThatThrownBy(() -> echo(port, authority, true))
                    .isInstanceOfSatisfying(
                            IOException.class,
                            e -> assertThat(TlsClient.isWrongName(e)).isTrue());
            assertThat(echo(port, authority, false)).isEqualTo("hello\n");
            assertThat(echo(port, misnamed.certificateFile(), true)).isEqualTo("hello\n");
        }
    }

    private static SSLSocketFactory presenting(PeerKey own, PeerKey trusted) throws Exception {
        return ((JdkSslContext) SslContextBuilder.forClient()
                        .sslProvider(SslProvider.JDK)
                        .keyManager(own.privateKey(), own.certificate())
                        .trustManager(trusted.certificate())
                        .build())
                .context()
                .getSocketFactory();
    }

    private static String echo(int port, Path trusted, boolean checksName) throws IOException {
        TlsConfig settings = TlsConfig.ofKeys(Path.of("")).withClients(TlsConfig.ClientCertificates.NO, trusted);
        SSLSocketFactory tls = TlsClient.sockets(settings.checkingName(checksName));
        try (Socket socket = ClientSockets.connect(HOST, port, tls, PATIENCE_MS, PATIENCE_MS)) {
            return echo(socket);
        }
    }

    private static String echo(Socket socket) throws IOException {
        socket.getOutputStream().write("echo hello\n".getBytes(StandardCharsets.US_ASCII));
        byte[] reply = new byte[6];
        new DataInputStream(socket.getInputStream()).readFully(reply);
        return new String(reply, StandardCharsets.US_ASCII);
    }

    @Test
    void aToolsKeyFollowsItsPasswordFile(@TempDir Path home) throws IOException {
        Path file = Files.writeString(home.resolve("password"), "old\n");
        PeerTls peers = PeerTls.following(file, "old");

        Files.writeString(file, "new\n");

        assertThat(peers.keys())
                .extracting(PeerKey::name)
                .containsExactly(PeerKey.of("new").name());
    }
}
