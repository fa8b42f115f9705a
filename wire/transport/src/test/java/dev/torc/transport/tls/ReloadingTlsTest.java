package dev.torc.transport.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.peers.Large;
import dev.torc.transport.MountedSecret;
import dev.torc.transport.TestCertificates;
import dev.torc.transport.peer.KeyMaterial;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Large
class ReloadingTlsTest {
    private final Path folder;
    private final MountedSecret secret;
    private final ReloadingTls<TlsContext> renewed;
    private final TlsContext first;
    private long nowNanos;

    ReloadingTlsTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        secret = new MountedSecret(folder, "server", "ca");
        renewed = new ReloadingTls<>(
                ReloadingTls.paths(secret.settings()), () -> TlsContext.of(secret.settings()), () -> nowNanos);
        first = renewed.get();
    }

    private TlsContext later() {
        nowNanos += ReloadingTls.PAUSE_NANOS;
        return renewed.get();
    }

    @Test
    void filesAreReadOnceAfterAChangeAndNotBeforeThePauseEnds() throws IOException {
        assertThat(later()).isSameAs(first);
        secret.update("client", "ca");
        assertThat(renewed.get()).isSameAs(first);
        assertThat(later()).isNotSameAs(first).isSameAs(later());
    }

    @Test
    void theFormerContextStaysUntilAllFilesAreWholeAndFit() throws IOException {
        TestCertificates.Identity next = TestCertificates.shared().get("client");
        String certificate = Files.readString(next.certificateFile());
        for (String written : new String[] {"", certificate.substring(0, 100), certificate}) {
            Files.writeString(folder.resolve("tls.crt"), written);
            assertThat(later()).isSameAs(first);
        }
        Files.delete(folder.resolve("tls.key"));
        assertThat(later()).isSameAs(first);
        Files.copy(next.keyFile(), folder.resolve("tls.key"));
        assertThat(later()).isNotSameAs(first);
    }

    @Test
    void aClientRefusesTheKeyOfAnotherCertificate() throws IOException {
        Files.write(
                folder.resolve("tls.key"),
                Files.readAllBytes(TestCertificates.shared().get("client").keyFile()));
        assertThatThrownBy(() -> TlsClient.context(secret.settings()))
                .hasMessageContaining("expected: the key of the certificate");
    }

    @Test
    void aSecretWithoutItsAuthorityStopsTheStart() throws IOException {
        Files.delete(secret.authority());
        assertThatThrownBy(() -> TlsClient.context(secret.settings())).hasMessageContaining("ca.crt: no such file");
    }

    @Test
    void linksRefuseARenewalThatLosesClientAuthentication() throws IOException {
        ReloadingTls<KeyMaterial> links = TlsClient.reloading(secret.settings(), () -> nowNanos);
        KeyMaterial before = links.get();

        secret.update("server only", "ca");
        assertThat(later()).isNotSameAs(first);
        assertThat(links.get()).isSameAs(before);

        secret.update("client", "ca");
        later();
        assertThat(links.get()).isNotSameAs(before);
    }
}
