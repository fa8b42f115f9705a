package dev.torc.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.torc.peers.Large;
import dev.torc.transport.TlsConfig.ClientCertificates;
import dev.torc.transport.TlsConfig.Library;
import dev.torc.transport.netty.NettySockets;
import dev.torc.transport.netty.NettyTransport;
import dev.torc.transport.tls.TlsClient;
import dev.torc.transport.tls.TlsService;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Arrays;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Certificates, keys and handshakes; the rest of TLS is in the contract's suite. */
@Large
@Timeout(180)
@ParameterizedClass
@EnumSource(names = {"BORINGSSL", "JAVA"})
class TlsTest {
    private final Library library;
    private final TestCertificates certificates;
    private final Transport transport;
    private final Listener listener;

    TlsTest(Library library) throws IOException {
        assumeTrue(library == Library.JAVA || OS.LINUX.isCurrentOs(), "BoringSSL is shipped for Linux");
        this.library = library;
        certificates = TestCertificates.shared();
        HandlerFactory handlers = connection -> new OneLine(connection.isTls() ? "secret\n" : "plain\n");
        transport = Transports.choose(TransportKind.config(1, handlers));
        use(certificates.serverSettings());
        listener = transport.listen(new Endpoint.Tcp(InetAddress.getByName("127.0.0.1"), 0, 5, 0, true));
    }

    @BeforeEach
    void start() {
        transport.start();
    }

    @AfterEach
    void stop() {
        transport.close();
    }

    @Test
    void refusesConnectionsBeyondWhatTheHeapHolds() throws Exception {
        try (NettyTransport bounded = new NettyTransport(
                TransportKind.config(1, _ -> new OneLine("secret\n")), NettySockets.best(), new TlsService(2))) {
            bounded.tls().serve(certificates.serverSettings().with(library));
            Listener few = bounded.listen(new Endpoint.Tcp(InetAddress.getByName("127.0.0.1"), 0, 5, 0, true));
            bounded.start();
            try (Peer first = Peer.connect(few);
                    Peer second = Peer.connect(few)) {
                assertThat(first.ask("?") + second.ask("?")).isEqualTo("secretsecret");
                assertThatThrownBy(() -> {
                            try (Peer third = Peer.connect(few)) {
                                third.ask("?");
                            }
                        })
                        .isInstanceOf(IOException.class);
            }
            Eventually.until(() -> bounded.connections() == 0);
            try (Peer next = Peer.connect(few)) {
                assertThat(next.ask("?")).isEqualTo("secret");
            }
        }
    }

    @Test
    void aLongMessageIsRefusedBeforeItHasCome() throws IOException {
        try (Peer peer = Peer.of(SocketChannel.open(new InetSocketAddress("127.0.0.1", listener.port())))) {
            byte[] hello = new byte[105];
            // a record of 100 bytes, the beginning of a ClientHello of 18,000
            System.arraycopy(new byte[] {22, 3, 1, 0, 100, 1, 0, 0x46, 0x50}, 0, hello, 0, 9);
            peer.send(hello);
            byte version = (byte) (library == Library.JAVA ? 3 : 1); // of the record; none is agreed on yet
            assertThat(peer.read(6)).as("a fatal alert").isEqualTo(new byte[] {21, 3, version, 0, 2, 2});
        }
    }

    private void use(TlsConfig settings) throws IOException {
        transport.tls().serve(settings.with(library));
    }

    private SSLSocket connect(@Nullable String client) throws IOException {
        SSLContext context = certificates.client(client);
        return (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", listener.port());
    }

    /** Asks one question; fails if the handshake does. */
    private SSLSession ask(@Nullable String client) throws IOException {
        try (SSLSocket socket = connect(client)) {
            return askOver(socket);
        }
    }

    private static SSLSession askOver(SSLSocket socket) throws IOException {
        socket.getOutputStream().write('?');
        byte[] answer = socket.getInputStream().readNBytes(7);
        if (answer.length < 7) {
            throw new IOException("ended");
        }
        assertThat(new String(answer, StandardCharsets.US_ASCII)).isEqualTo("secret\n");
        return socket.getSession();
    }

    private static String name(SSLSession session) throws IOException {
        return ((X509Certificate) session.getPeerCertificates()[0])
                .getSubjectX500Principal()
                .getName();
    }

    @Test
    void speaksTls13ByDefault() throws IOException {
        SSLSession session = ask(null);
        assertThat(session.getProtocol()).isEqualTo("TLSv1.3");
        assertThat(name(session)).isEqualTo("CN=server");
    }

    @Test
    void newConnectionsGetTheRenewedCertificateAndOldOnesLive() throws IOException {
        try (SSLSocket before = connect(null)) {
            before.startHandshake();
            use(TlsConfig.of(
                    certificates.get("renewed").certificateFile(),
                    certificates.get("renewed").keyFile()));
            assertThat(name(ask(null))).isEqualTo("CN=renewed");
            before.getOutputStream().write('?');
            assertThat(before.getInputStream().readNBytes(7)).asString().isEqualTo("secret\n");
            assertThat(name(before.getSession())).isEqualTo("CN=server");
        }
    }

    @Test
    void bothSidesTakeUpASecretThatKubernetesHasSwapped(@TempDir Path folder) throws IOException {
        MountedSecret secret = new MountedSecret(folder, "server", "ca");
        use(secret.settings());
        SSLSocketFactory client = TlsClient.sockets(secret.settings());
        try (SSLSocket before = (SSLSocket) client.createSocket("127.0.0.1", listener.port())) {
            before.startHandshake();
            assertThat(name(ask("client"))).isEqualTo("CN=server");

            secret.update("stranger", "stranger");

            Awaitility.await().atMost(Duration.ofMinutes(1)).ignoreExceptions().untilAsserted(() -> {
                try (SSLSocket after = (SSLSocket) client.createSocket("127.0.0.1", listener.port())) {
                    assertThat(name(askOver(after))).isEqualTo("CN=stranger");
                }
            });
            assertThatThrownBy(() -> ask("client")).isInstanceOf(IOException.class);
            assertThat(name(askOver(before))).isEqualTo("CN=server");
        }
    }

    @Test
    void requiredClientCertificatesAreChecked() throws IOException {
        use(certificates
                .serverSettings()
                .withClients(ClientCertificates.YES, certificates.get("ca").certificateFile()));
        assertThat(ask("client").getLocalCertificates()).isNotNull();
        assertThatThrownBy(() -> ask(null)).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> ask("stranger")).isInstanceOf(IOException.class);
    }

    @Test
    void optionalClientCertificatesAreCheckedIfShown() throws IOException {
        use(certificates
                .serverSettings()
                .withClients(ClientCertificates.OPTIONAL, certificates.get("ca").certificateFile()));
        ask("client");
        ask(null);
    }

    @Test
    void authoritiesMayStandInAFolder(@TempDir Path folder) throws IOException {
        Files.copy(certificates.get("ca").certificateFile(), folder.resolve("some.pem"));
        Files.writeString(folder.resolve("README"), "no certificate");
        TlsConfig base = certificates.serverSettings();
        use(new TlsConfig(
                base.certificate(),
                base.key(),
                null,
                null,
                folder,
                ClientCertificates.YES,
                null,
                TlsPolicy.DEFAULT,
                Library.AUTO,
                false));
        ask("client");
        assertThatThrownBy(() -> ask(null)).isInstanceOf(IOException.class);
    }

    @Test
    void protocolsAndCiphersAreRestricted() throws IOException {
        TlsConfig rsa = TlsConfig.of(
                certificates.get("renewed").certificateFile(),
                certificates.get("renewed").keyFile());
        use(rsa.with(new TlsPolicy("TLSv1.2", "ECDHE-RSA-AES128-GCM-SHA256", "")));
        SSLSession session = ask(null);
        assertThat(session.getProtocol()).isEqualTo("TLSv1.2");
        assertThat(session.getCipherSuite()).isEqualTo("TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256");
        transport.tls().serve(rsa.with(new TlsPolicy("TLSv1.3", "", "TLS_CHACHA20_POLY1305_SHA256")));
        assertThat(ask(null).getCipherSuite()).isEqualTo("TLS_CHACHA20_POLY1305_SHA256");
    }

    @Test
    void protocolsMayBeSpelledInAnyCase() throws Exception {
        use(certificates.serverSettings().with(new TlsPolicy("tlsv1.3", "", "")));
        ask(null);
    }

    @Test
    void aBadSettingIsNamedAndChangesNothing(@TempDir Path folder) throws IOException {
        TlsConfig good = certificates.serverSettings();
        Path key = certificates.get("renewed").keyFile();
        Path empty = Files.createFile(folder.resolve("empty"));
        assertThatThrownBy(() -> use(TlsConfig.of(good.certificate(), key)))
                .hasMessageContaining("tls-key-file, " + key);
        assertThatThrownBy(() -> use(TlsConfig.of(empty, good.key()))).hasMessageContaining("tls-cert-file, " + empty);
        assertThatThrownBy(() -> use(TlsConfig.of(good.certificate(), empty)))
                .hasMessageContaining("tls-key-file, " + empty);
        assertThatThrownBy(() -> use(TlsConfig.of(folder.resolve("none"), good.key())))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("none: no such file");
        assertThatThrownBy(() -> use(TlsConfig.of(Path.of(""), Path.of(""))))
                .hasMessage("TLS needs tls-cert-file and tls-key-file");
        assertThatThrownBy(() -> use(good.with(new TlsPolicy("SSLv9", "", ""))))
                .hasMessageContaining("tls-protocols, 'SSLv9'");
        assertThatThrownBy(() -> use(good.with(new TlsPolicy("", "ROT13", ""))))
                .hasMessageContaining("tls-ciphers, ROT13");
        assertThatThrownBy(() -> use(good.withClients(ClientCertificates.YES, empty)))
                .hasMessageContaining("tls-ca-cert-file, " + empty);
        assertThatThrownBy(() -> use(good.withClients(ClientCertificates.NO, empty)))
                .hasMessageContaining("tls-ca-cert-file, " + empty);
        assertThatThrownBy(() -> use(good.withClients(ClientCertificates.YES, null)))
                .hasMessageContaining("tls-ca-cert-file or tls-ca-cert-dir");
        ask(null);
    }

    @Test
    void readsKeysInEveryForm(@TempDir Path folder) throws Exception {
        PrivateKey rsa = certificates.get("renewed").key();
        Path certificate = certificates.get("renewed").certificateFile();
        byte[] encoded = rsa.getEncoded();
        // what PKCS#8 wraps is the older form: the last 4 + n bytes after the header of its octet string
        byte[] pkcs1 = Arrays.copyOfRange(encoded, 26, encoded.length);
        Path old = Files.writeString(folder.resolve("old"), TestCertificates.pem("RSA PRIVATE KEY", pkcs1));
        use(TlsConfig.of(certificate, old));
        ask(null);

        Path encrypted = Files.writeString(
                folder.resolve("encrypted"), TestCertificates.pem("ENCRYPTED PRIVATE KEY", encrypt(encoded, "pass")));
        assertThatThrownBy(() -> use(TlsConfig.of(certificate, encrypted))).hasMessageContaining("tls-key-file-pass");
        assertThatThrownBy(() -> use(withPassword(certificate, encrypted, "wrong")))
                .isInstanceOf(IOException.class);
        use(withPassword(certificate, encrypted, "pass"));
        ask(null);
    }

    @Test
    void readsTheOlderFormOfEcKeys(@TempDir Path folder) throws Exception {
        byte[] encoded = certificates.get("server").key().getEncoded();
        // RFC 5915 with the curve, as openssl ecparam -genkey writes it
        byte[] secret = Arrays.copyOfRange(encoded, encoded.length - 32, encoded.length);
        byte[] sec1 = Der.sequence(
                Der.integer(1), Der.octets(secret), Der.element(0xA0, Der.identifier(1, 2, 840, 10045, 3, 1, 7)));
        Path old = Files.writeString(
                folder.resolve("old"),
                "-----BEGIN EC PARAMETERS-----\nBggqhkjOPQMBBw==\n-----END EC PARAMETERS-----\n"
                        + TestCertificates.pem("EC PRIVATE KEY", sec1));
        use(TlsConfig.of(certificates.get("server").certificateFile(), old));
        ask(null);
    }

    private static TlsConfig withPassword(Path certificate, Path key, String password) {
        return new TlsConfig(
                certificate,
                key,
                password,
                null,
                null,
                ClientCertificates.NO,
                null,
                TlsPolicy.DEFAULT,
                Library.AUTO,
                false);
    }

    private static byte[] encrypt(byte[] key, String password) throws GeneralSecurityException, IOException {
        String algorithm = "PBEWithHmacSHA256AndAES_256";
        SecretKey secret =
                SecretKeyFactory.getInstance(algorithm).generateSecret(new PBEKeySpec(password.toCharArray()));
        Cipher cipher = Cipher.getInstance(algorithm);
        cipher.init(Cipher.ENCRYPT_MODE, secret);
        byte[] pbes2 = Der.sequence(
                Der.identifier(1, 2, 840, 113549, 1, 5, 13),
                cipher.getParameters().getEncoded());
        return Der.sequence(pbes2, Der.octets(cipher.doFinal(key)));
    }

    @Test
    void aClientMayNotRenegotiate() throws IOException {
        use(certificates.serverSettings().with(new TlsPolicy("TLSv1.2", "", "")));
        try (SSLSocket client = connect(null)) {
            client.startHandshake();
            assertThatThrownBy(() -> {
                        client.startHandshake();
                        client.getOutputStream().write('?');
                        if (client.getInputStream().read() < 0) {
                            throw new IOException("ended");
                        }
                    })
                    .isInstanceOf(IOException.class);
        }
        ask(null);
    }

    /** The JDK's way to ask for new keys is another handshake. */
    @Test
    void aClientThatAsksForKeysAndDoesNotReadIsSentAway() throws IOException {
        try (SSLSocket client =
                (SSLSocket) certificates.client(null).getSocketFactory().createSocket()) {
            client.setReceiveBufferSize(4096);
            client.connect(new InetSocketAddress("127.0.0.1", listener.port()));
            client.startHandshake();
            assertThatThrownBy(() -> {
                        for (int i = 0; i < 2_000_000; i++) {
                            client.startHandshake();
                        }
                    })
                    .isInstanceOf(IOException.class);
        }
        ask(null);
    }

    @Test
    void aPlainClientIsSentAway() throws IOException {
        try (SocketChannel channel = SocketChannel.open(new InetSocketAddress("127.0.0.1", listener.port()));
                Peer peer = Peer.of(channel)) {
            peer.send("*1\r\n$4\r\nPING\r\n");
            assertThat(peer.isGone()).isTrue();
        }
        ask(null);
    }

    @Test
    void aClientThatNeverShakesHandsHoldsUpNobody() throws IOException {
        try (SocketChannel idle = SocketChannel.open(new InetSocketAddress("127.0.0.1", listener.port()))) {
            ask(null);
            assertThat(idle.isConnected()).isTrue();
            assertThat(transport.connections()).isPositive();
        }
    }
}
