package dev.torc.relay;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KafkaAccessTest {
    @TempDir
    private Path directory;

    private Properties read(byte[] text) throws IOException {
        return KafkaAccess.of("127.0.0.1:1", Files.write(directory.resolve("kafka"), text))
                .given();
    }

    private Properties read(String lines) throws IOException {
        return read(lines.replace('|', '\n').getBytes(Charset.forName("UTF-8")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void noEditorHidesTheProtocol(String encoding) throws IOException {
        String text =
                "\uFEFFsecurity.protocol=SSL\r\n# a comment \\\r\nssl.key.password = sü\\\r\n  #ß\\\\\r\nacks:all";
        assertThat(read(text.getBytes(Charset.forName(encoding))))
                .isEqualTo(Map.of("security.protocol", "SSL", "ssl.key.password", "sü#ß\\", "acks", "all"));
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", textBlock = """
            linger.ms=1|security.protocl=SSL => kafka:2: security.protocl
            SECURITY_PROTOCOL=SSL => kafka:1: SECURITY_PROTOCOL
            secruity.protocol=PLAINTEXT => kafka:1: secruity.protocol
            producer.security.protocol=x => kafka:1: producer.security.protocol
            protocol=sasl_ssl => kafka:1: protocol
            SSL_TRUSTSTORE_LOCATION=/ca.pem => kafka:1: SSL_TRUSTSTORE_LOCATION
            größe=1 => kafka:1: größe
            export security.protocol=SSL => kafka:1: export
            \u200Bsecurity.protocol=SSL => kafka:1:
            |ssl.truststore.location=/ca.pem => kafka:2: ssl.truststore.location
            sasl.mechanism=PLAIN => kafka:1: sasl.mechanism
            client.id=a\\|security.protocol=SSL => kafka:1: client.id
            bootstrap.servers=SASL_SSL://127.0.0.1:1 => kafka:1: bootstrap.servers
            security.protocol=SSL|security.protocol=PLAINTEXT => kafka:2: security.protocol
            security.protocol=SSL|ssl.truststore.location=C:\\users => kafka:2:
            """)
    void whatMayMeanEncryptionNeverLeadsToPlainText(String lines, String message) {
        assertThatThrownBy(() -> read(lines)).isInstanceOf(IOException.class).hasMessageContaining(message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "TLS", "\"SSL\"", "SSL # encrypted"})
    void kafkaRefusesAProtocolThatItDoesNotKnow(String protocol) throws IOException {
        Properties given = read("bootstrap.servers=127.0.0.1:1|security.protocol=" + protocol);
        assertThatThrownBy(() -> new AdminClientConfig(given)).hasMessageContaining("security.protocol");
    }

    @Test
    void aSchemeBeforeABrokerDoesNotEncrypt() {
        assertThatThrownBy(() -> KafkaAccess.of("SSL://127.0.0.1:1", null)).hasMessageContaining("security.protocol");
    }

    @Test
    void propertiesOfPluginsPassOnceTheProtocolIsSet() throws IOException {
        assertThat(read("security.protocol=SASL_SSL|our.plugin=1")).containsEntry("our.plugin", "1");
        assertThat(read("security.protocol=PLAINTEXT|our.plugin=1")).containsEntry("our.plugin", "1");
        assertThat(read("linger.ms=1|fetch.min.bytes=1")).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"config.providers.env.class", "schema.registry.url", "our.protocol", "our.security"})
    void otherUnknownNamesNeedNoProtocol(String name) throws IOException {
        assertThat(read("linger.ms=1|" + name + "=x")).containsEntry(name, "x");
    }

    @Test
    void onlyCommentsMayHaveAnotherEncoding() throws IOException {
        assertThat(read("# für\nacks=all".getBytes(ISO_8859_1))).hasSize(1);
        assertThatThrownBy(() -> read("\nclient.id=für".getBytes(ISO_8859_1))).hasMessageContaining("kafka:2: ");
    }
}
