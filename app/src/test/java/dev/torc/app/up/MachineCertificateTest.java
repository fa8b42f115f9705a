package dev.torc.app.up;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.transport.TestCertificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MachineCertificateTest {
    private static final String HOST = "localhost";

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
        certificate.install(HOST, log::add);

        provide(bad);
        assertThatThrownBy(() -> certificate.renew(HOST)).hasMessageContaining("does not work between the machines");
        new MachineCertificate(options, directory).install(HOST, log::add);

        assertThat(directory.tlsKeys()).content().startsWith(first);
        assertThat(log).singleElement().asString().startsWith("Keeping the previous TLS files");

        String renewed = provide("renewed");
        certificate.renew(HOST);
        assertThat(directory.tlsKeys()).content().startsWith(renewed);
    }

    @Test
    void aRunningMachineDoesNotSwitchToAnotherCaAlone() throws IOException {
        String first = provide("server");
        certificate.install(HOST, log::add);

        provide("of another ca");
        options.authority = TestCertificates.shared().get("another ca").certificateFile();

        assertThatThrownBy(() -> certificate.renew(null)).hasMessageContaining("do not trust each other");
        assertThat(directory.tlsKeys()).content().startsWith(first);
    }

    @Test
    void aFirstStartWithAPublicCertificateSaysWhereItBelongs() throws IOException {
        provide("server only");

        assertThatThrownBy(() -> certificate.install(HOST, log::add)).hasMessageContaining("--tls-public-cert");
        assertThat(directory.tlsKeys()).doesNotExist();
    }
}
