package dev.torc.transport.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.peers.Large;
import dev.torc.transport.OpensslProgram;
import dev.torc.transport.TestCertificates;
import dev.torc.transport.TlsConfig;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.interfaces.ECPrivateKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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

    private Path encrypt(String identity, String how) throws IOException {
        Files.writeString(directory.resolve("password"), "pässword");
        return new OpensslProgram(directory)
                .write(
                        "key",
                        how + " -passout file:password -in "
                                + TestCertificates.shared().get(identity).keyFile());
    }

    @Large
    @ParameterizedTest
    @CsvSource({
        "rsa -traditional -aes128, DEK-Info: AES-128-CBC",
        "rsa -traditional -aes192, DEK-Info: AES-192-CBC",
        "rsa -traditional -aes256, DEK-Info: AES-256-CBC",
        "rsa -traditional -des3, DEK-Info: DES-EDE3-CBC",
        "pkcs8 -topk8, ENCRYPTED PRIVATE KEY",
        "pkcs8 -topk8 -v2 des3, ENCRYPTED PRIVATE KEY",
        "pkcs8 -topk8 -v2 aes192 -v2prf hmacWithSHA1, ENCRYPTED PRIVATE KEY",
        "pkcs8 -topk8 -v2 aes128 -v2prf hmacWithSHA512, ENCRYPTED PRIVATE KEY"
    })
    void readsKeysThatOpensslHasEncrypted(String how, String mark) throws IOException {
        Path file = encrypt("renewed", how);
        assertThat(file).content().contains(mark);

        assertThat(PemFiles.privateKey(file, "pässword"))
                .isEqualTo(TestCertificates.shared().get("renewed").key());
        assertThatThrownBy(() -> PemFiles.privateKey(file, "wrong")).hasMessageContaining("tls-key-file-pass opens");
        assertThatThrownBy(() -> PemFiles.privateKey(file, null)).hasMessageContaining("tls-key-file-pass too");
    }

    @Large
    @Test
    void readsTheFirstSchemeOfPkcs8() throws IOException {
        TestCertificates.Identity identity = TestCertificates.shared().get("renewed");
        Path file = new OpensslProgram(directory)
                .write("key", "pkcs8 -topk8 -v1 PBE-SHA1-3DES -passout pass:secret -in " + identity.keyFile());
        assertThat(PemFiles.privateKey(file, "secret")).isEqualTo(identity.key());
    }

    @Large
    @Test
    void readsATraditionalEcKeyThatIsEncrypted() throws IOException {
        Path file = encrypt("server", "ec -aes256");
        assertThat(file).content().contains("EC PRIVATE KEY", "DEK-Info");
        assertThat(((ECPrivateKey) PemFiles.privateKey(file, "pässword")).getS())
                .isEqualTo(
                        ((ECPrivateKey) TestCertificates.shared().get("server").key()).getS());
    }

    @Large
    @ParameterizedTest
    @ValueSource(strings = {"rsa -traditional -camellia128", "pkcs8 -topk8 -scrypt"})
    void anEncryptionThatJavaLacksIsRefusedWithAdvice(String how) throws IOException {
        Path file = encrypt("renewed", how);
        assertThatThrownBy(() -> PemFiles.privateKey(file, "pässword")).hasMessageContaining("openssl pkcs8 -topk8");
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

    @ParameterizedTest
    @ValueSource(
            strings = {"ca,intermediate ca", "of the intermediate,intermediate ca,ca,ca", "stranger,intermediate ca,ca"
            })
    void anUntidyChainIsPutInOrder(String rest) throws IOException {
        TestCertificates all = TestCertificates.shared();
        StringBuilder text = new StringBuilder(
                Files.readString(all.get("of the intermediate").keyFile()));
        for (String name : ("of the intermediate," + rest).split(",", -1)) {
            text.append(Files.readString(all.get(name).certificateFile()));
        }
        TlsConfig settings = TlsConfig.ofKeys(Files.writeString(directory.resolve("pem"), text))
                .withClients(TlsConfig.ClientCertificates.YES, all.get("ca").certificateFile());

        assertThat(PemFiles.chain(settings))
                .extracting(certificate -> certificate.getSubjectX500Principal().getName())
                .containsExactly("CN=of the intermediate", "CN=intermediate ca", "CN=ca");
        assertThat(TrialHandshake.failure(settings, "localhost")).isNull();
    }
}
