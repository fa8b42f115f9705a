package dev.torc.transport.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.transport.TestCertificates;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PemFilesTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void noEditorHidesAKeyOrACertificate(String encoding) throws IOException {
        TestCertificates.Identity server = TestCertificates.shared().get("server");
        String text =
                "\uFEFF" + Files.readString(server.certificateFile()) + "\uFEFF" + Files.readString(server.keyFile());
        Path file = Files.writeString(
                directory.resolve("pem"), text.strip().replace("\n", "\r\n"), Charset.forName(encoding));

        assertThat(PemFiles.certificates(file)).containsExactly(server.certificate());
        assertThat(PemFiles.privateKey(file, null).getEncoded())
                .isEqualTo(server.key().getEncoded());
    }

    @Test
    void aDamagedSectionIsNamedByItsLine() throws IOException {
        String whole = Files.readString(TestCertificates.shared().get("server").certificateFile());
        String cut = whole.substring(0, whole.length() / 2) + "\n";
        String noBase64 = "-----BEGIN CERTIFICATE-----\nA\n-----END CERTIFICATE-----\n";
        for (String rest : new String[] {cut, cut + whole, noBase64}) {
            Path file = Files.writeString(directory.resolve("pem"), whole + rest);
            assertThatThrownBy(() -> PemFiles.certificates(file))
                    .isInstanceOf(IOException.class)
                    .hasMessageStartingWith(file + ":" + (whole.lines().count() + 1) + ": ");
        }
    }
}
