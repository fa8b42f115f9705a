package dev.torc.app.up;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.coordination.TlsFiles;
import dev.torc.peers.FreePort;
import dev.torc.transport.TestCertificates;
import dev.torc.transport.TlsPolicy;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MachineCertificateTest {
    private static final String HOST = "localhost";
    private static final BiFunction<SSLContext, SSLContext, Optional<Peer>> NO_PEERS = (_, _) -> Optional.empty();

    private final UpOptions options = new UpOptions();
    private final List<String> log = new ArrayList<>();
    private final UpDirectory directory;
    private final MachineCertificate certificate;

    MachineCertificateTest(@TempDir Path root) throws IOException {
        directory = new UpDirectory(root);
        directory.lock().close();
        options.authority = TestCertificates.shared().get("ca").certificateFile();
        certificate = new MachineCertificate(options, directory);
    }

    /** Provides one file as both certificate and key, and returns the certificate. */
    private String provide(String name) throws IOException {
        TestCertificates.Identity identity = TestCertificates.shared().get(name);
        String text = Files.readString(identity.certificateFile());
        options.key =
                Files.writeString(directory.root().resolve("both.pem"), text + Files.readString(identity.keyFile()));
        options.certificate = options.key;
        return text;
    }

    @ParameterizedTest
    @ValueSource(strings = {"server only", "of another ca", "misnamed"})
    void aRenewalThatWouldBreakLinksIsRefusedEvenAfterARestart(String bad) throws IOException {
        String first = provide("server");
        certificate.install(HOST, NO_PEERS, log::add);

        provide(bad);
        assertThatThrownBy(() -> certificate.renew(HOST, false, _ -> Optional.empty()))
                .hasMessageContaining("does not work between the machines");
        new MachineCertificate(options, directory).install(HOST, NO_PEERS, log::add);

        assertThat(directory.tlsKeys()).content().startsWith(first);
        assertThat(log).singleElement().asString().startsWith("Keeping the previous TLS files");

        String renewed = provide("renewed");
        certificate.renew(HOST, false, _ -> Optional.empty());
        assertThat(directory.tlsKeys()).content().startsWith(renewed);
    }

    @Test
    void aRunningMachineDoesNotSwitchToAnotherCaAlone() throws IOException {
        String first = provide("server");
        certificate.install(HOST, NO_PEERS, log::add);

        provide("of another ca");
        options.authority = TestCertificates.shared().get("another ca").certificateFile();

        assertThatThrownBy(() -> certificate.renew(null, false, _ -> Optional.empty()))
                .hasMessageContaining("do not trust each other");
        assertThat(directory.tlsKeys()).content().startsWith(first);
    }

    @Test
    void aFirstStartWithAPublicCertificateSaysWhereItBelongs() throws IOException {
        provide("server only");

        assertThatThrownBy(() -> certificate.install(HOST, NO_PEERS, log::add))
                .hasMessageContaining("--tls-public-cert");
        assertThat(directory.tlsKeys()).doesNotExist();
    }

    @Test
    void aRenewalIsRefusedIfAPeerLacksTheNewCaEvenAtARestart() throws IOException {
        Path oldCa = TestCertificates.shared().get("ca").certificateFile();
        Path newCa = TestCertificates.shared().get("another ca").certificateFile();
        options.authority =
                Files.writeString(directory.root().resolve("cas"), Files.readString(oldCa) + Files.readString(newCa));
        options.secretFile = Files.writeString(directory.root().resolve("secret"), "the secret of the machines");
        String first = provide("server");
        certificate.install(HOST, NO_PEERS, log::add);

        Peer peer = new Peer(HOST, FreePort.find(2));
        try (GreetingPort port = new GreetingPort(
                new InetSocketAddress(HOST, peer.greetingPort()),
                new Credentials(options, directory),
                TlsFiles.of(directory.tlsKeys(), oldCa, () -> TlsPolicy.DEFAULT).context())) {
            port.serve(_ -> greeting("peer", peer));
            Greeting own = greeting("own", peer);
            RollCall roll = new RollCall(own, List.of(port.call(peer, own)), List.of());

            provide("of another ca");
            assertThatThrownBy(() -> certificate.renew(null, false, tls -> port.firstToRefuse(tls, roll)))
                    .hasMessageContaining(peer + " do not trust each other");
            assertThat(directory.tlsKeys()).content().startsWith(first);

            assertThat(roll.hasFailedHandshake()).isFalse();
            try (GreetingPort stranger = new GreetingPort(
                    new InetSocketAddress(HOST, 0),
                    new Credentials(options, directory),
                    TlsFiles.of(directory.root().resolve("both.pem"), oldCa, () -> TlsPolicy.DEFAULT)
                            .context())) {
                assertThat(new RollCall(own, List.of(stranger.call(peer, own)), List.of()).hasFailedHandshake())
                        .isTrue();
            }

            Credentials credentials = new Credentials(options, directory);
            new MachineCertificate(options, directory)
                    .install(
                            null,
                            (previous, next) -> GreetingPort.firstToRefuse(credentials, own, previous, next),
                            log::add);
            assertThat(log)
                    .singleElement()
                    .asString()
                    .contains("Keeping the previous", peer.toString(), "--tls-ca everywhere");
            assertThat(directory.tlsKeys()).content().startsWith(first);

            String renewed = provide("renewed");
            certificate.renew(HOST, false, tls -> port.firstToRefuse(tls, roll));
            assertThat(directory.tlsKeys()).content().startsWith(renewed);
        }
    }

    @Test
    void aCaThatWasRefusedAtARestartWaitsForAllPeers() throws IOException {
        provide("server");
        certificate.install(HOST, NO_PEERS, log::add);
        String next = provide("of another ca");
        options.authority = TestCertificates.shared().get("another ca").certificateFile();
        MachineCertificate restarted = new MachineCertificate(options, directory);
        restarted.install(null, (_, _) -> Optional.of(new Peer("b", 6379)), log::add);

        assertThatThrownBy(() -> restarted.renew(null, false, _ -> Optional.empty()))
                .hasMessageContaining("do not trust each other");
        restarted.renew(null, true, _ -> Optional.empty());
        assertThat(directory.tlsKeys()).content().startsWith(next);
    }

    @Test
    void theCaCanChangeWhileAllMachinesAreStopped() throws IOException {
        provide("server");
        certificate.install(HOST, NO_PEERS, log::add);
        String next = provide("of another ca");
        options.authority = TestCertificates.shared().get("another ca").certificateFile();

        new MachineCertificate(options, directory).install(null, NO_PEERS, log::add);

        assertThat(directory.tlsKeys()).content().startsWith(next);
    }

    private static Greeting greeting(String process, Peer peer) {
        Greeting.Holdings holdings = new Greeting.Holdings(ClusterIdentity.NONE, "mark", "marks", "/d", 0);
        return new Greeting(process, 0, PeerList.decode(peer.toString()), Generation.FIRST, holdings, true, false);
    }
}
