package dev.torc.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.peers.Large;
import dev.torc.peers.OnLinux;
import dev.torc.transport.TlsConfig.ClientCertificates;
import dev.torc.transport.TlsConfig.Library;
import dev.torc.transport.netty.NettyTransport;
import dev.torc.transport.tls.TlsClient;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which library serves which settings, and that a policy holds in both directions. */
@Timeout(180)
@OnLinux
@Large
class TlsLibraryTest {
    @AutoClose
    private final Transport transport = new NettyTransport(TransportKind.config(1, _ -> new OneLine("secret\n")));

    private final TestCertificates certificates = TestCertificates.shared();
    private final TlsConfig rsa = TlsConfig.of(
            certificates.get("renewed").certificateFile(),
            certificates.get("renewed").keyFile());
    private final Path authority = certificates.get("ca").certificateFile();
    private final int port;

    @TempDir
    private Path folder;

    TlsLibraryTest() throws IOException {
        transport.tls().serve(rsa);
        port = transport
                .listen(new Endpoint.Tcp(InetAddress.getByName("127.0.0.1"), 0, 5, 0, true))
                .port();
        transport.start();
    }

    private SSLSession ask(TlsConfig client) throws IOException {
        return ask(TlsClient.sockets(client));
    }

    private SSLSession ask(SSLSocketFactory client) throws IOException {
        try (SSLSocket socket = (SSLSocket) client.createSocket("127.0.0.1", port)) {
            return ask(socket);
        }
    }

    private static SSLSession ask(SSLSocket socket) throws IOException {
        socket.getOutputStream().write('?');
        if (socket.getInputStream().readNBytes(7).length < 7) {
            throw new IOException("ended");
        }
        return socket.getSession();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "HIGH:!AES128", "EECDH+AESGCM", "DEFAULT@SECLEVEL=2", "AESGCM:ECDHE-ECDSA-AES256-SHA384"})
    void boringSslServesUsualSettings(String ciphers) throws IOException {
        transport.tls().serve(rsa.with(new TlsPolicy("", ciphers, "")));
        assertThat(transport.tls().library()).isEqualTo("BoringSSL");
    }

    @ParameterizedTest
    @CsvSource({
        "'', '', TLS_AES_128_GCM_SHA256, tls-ciphersuites, -tls1_3, TLS_AES_128_GCM_SHA256",
        "'', AESGCM:ECDHE-RSA-AES256-SHA384, '', lacks TLS_ECDHE_RSA_WITH_AES_256_CBC_SHA384, -tls1_2 -cipher CBC, ECDHE-RSA-AES256-SHA384",
        "'', SHA256, '', has no cipher, -tls1_2, ECDHE-RSA-AES128-SHA256",
        "TLSv1.1 TLSv1.2, '', '', tls-protocols, -tls1_1 -cipher ALL@SECLEVEL=0, (NONE)"
    })
    void javaServesWhatBoringSslCannot(
            String protocols, String ciphers, String suites, String reason, String client, String negotiated)
            throws IOException {
        TlsConfig settings = rsa.with(new TlsPolicy(protocols, ciphers, suites));
        assertThatThrownBy(() -> transport.tls().serve(settings.with(Library.BORINGSSL)))
                .hasMessageStartingWith("tls-library, boringssl (expected: auto or java")
                .hasMessageContaining(reason);

        transport.tls().serve(settings);

        assertThat(transport.tls().library()).startsWith("Java").contains(reason);
        assertThat(new OpensslProgram(folder).negotiate(port, client)).isEqualTo(negotiated);
    }

    @ParameterizedTest
    @EnumSource(names = {"BORINGSSL", "JAVA"})
    void onlyTheNamedVersionsAreSpokenAndTheClientsOrderDecides(Library library) throws IOException {
        OpensslProgram openssl = new OpensslProgram(folder);
        transport.tls().serve(rsa.with(library).with(new TlsPolicy("TLSv1.3", "SHA256", "")));
        assertThat(openssl.negotiate(port, "-tls1_2")).isEqualTo(OpensslProgram.REFUSED);

        transport.tls().serve(rsa.with(library).with(new TlsPolicy("TLSv1.2", "", "TLS_AES_128_GCM_SHA256")));
        assertThat(openssl.negotiate(port, "-tls1_3")).isEqualTo(OpensslProgram.REFUSED);
        assertThat(openssl.negotiate(port, "-cipher ECDHE+SHA1+AES128:AESGCM")).isEqualTo("ECDHE-RSA-AES128-SHA");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ed25519", "ec -pkeyopt ec_paramgen_curve:P-521", "rsa-pss"})
    void unusualKeysWorkForServersAndForClients(String kind) throws IOException {
        TlsConfig unusual = new OpensslProgram(folder).certificate("unusual", "-subj /CN=unusual -newkey " + kind);
        transport.tls().serve(unusual);
        assertThat(ask(certificates.clientSettings()).getPeerPrincipal()).hasToString("CN=unusual");

        transport.tls().serve(rsa.withClients(ClientCertificates.YES, authority));
        assertThat(ask(unusual).getLocalPrincipal()).hasToString("CN=unusual");
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void boringSslResumesByTicketsUnlessClientsShowCertificates(String version) throws IOException {
        SSLSocketFactory client =
                TlsClient.sockets(certificates.clientSettings().with(new TlsPolicy(version, "", "")));
        assertThat(isResumed(client)).isTrue();

        transport.tls().serve(rsa.withClients(ClientCertificates.YES, authority).with(Library.BORINGSSL));
        assertThat(isResumed(client)).isFalse();
    }

    /** A resumed session keeps the time at which it was created. */
    private boolean isResumed(SSLSocketFactory client) throws IOException {
        long first = ask(client).getCreationTime();
        Eventually.until(() -> System.currentTimeMillis() > first);
        return ask(client).getCreationTime() == first;
    }

    @Test
    void aSecurityLevelRefusesShortKeysOnEverySide() throws IOException {
        TlsConfig weak = new OpensslProgram(folder).certificate("weak", "-subj /CN=weak -newkey rsa:1024");
        TlsPolicy strict = new TlsPolicy("", "DEFAULT:@SECLEVEL=2", "");
        assertThatThrownBy(() -> transport.tls().serve(weak.with(strict))).hasMessageContaining("@SECLEVEL");

        transport.tls().serve(weak.withClients(ClientCertificates.YES, authority));
        ask(weak);
        assertThatThrownBy(() -> ask(certificates.clientSettings().with(strict)))
                .isInstanceOf(IOException.class);

        transport.tls().serve(rsa.withClients(ClientCertificates.YES, authority).with(strict));
        ask(certificates.clientSettings().with(strict));
        assertThatThrownBy(() -> ask(weak)).isInstanceOf(IOException.class);
    }

    @Test
    void outgoingSocketsFollowThePolicy() throws IOException {
        TlsConfig client = certificates.clientSettings();
        assertThat(ask(client.with(new TlsPolicy("TLSv1.2", "HIGH:!AES256:!CHACHA20:!AESGCM", "")))
                        .getCipherSuite())
                .isEqualTo("TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA");
        assertThat(ask(client.with(new TlsPolicy("", "", "unknown:TLS_CHACHA20_POLY1305_SHA256")))
                        .getCipherSuite())
                .isEqualTo("TLS_CHACHA20_POLY1305_SHA256");
        assertThatThrownBy(() -> TlsClient.sockets(client.with(new TlsPolicy("", "!SHA1", ""))))
                .isInstanceOf(IOException.class)
                .hasMessageStartingWith("tls-ciphers, !SHA1");
    }

    @Test
    void noCallerCanWidenThePolicy() throws IOException {
        SSLSocketFactory client =
                TlsClient.sockets(certificates.clientSettings().with(new TlsPolicy("TLSv1.2", "CHACHA20", "")));
        try (SSLSocket socket = (SSLSocket) client.createSocket("127.0.0.1", port)) {
            socket.setEnabledProtocols(new String[] {"TLSv1.3", "TLSv1.2"});
            socket.setEnabledCipherSuites(socket.getSupportedCipherSuites());
            assertThat(ask(socket).getCipherSuite()).isEqualTo("TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256");
        }
    }
}
