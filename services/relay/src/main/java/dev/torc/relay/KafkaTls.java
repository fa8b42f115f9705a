package dev.torc.relay;

import dev.torc.text.TextFile;
import dev.torc.transport.tls.ReloadingTls;
import java.io.IOException;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.auth.SslEngineFactory;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.jspecify.annotations.Nullable;

/**
 * Kafka's TLS, with two additions: {@link TextFile} reads the PEM files, and new connections use files that have
 * changed. Each client calls it after it has resolved the variables in its properties, and only if it uses TLS. The
 * class is public because Kafka creates it.
 */
public final class KafkaTls implements SslEngineFactory {
    private static final String TRUSTED = "ssl.truststore.";
    private static final String OWN = "ssl.keystore.";

    private @Nullable ReloadingTls<SslEngineFactory> renewed;

    @Override
    public void configure(Map<String, ?> given) {
        List<Path> files = Stream.of(TRUSTED, OWN)
                .map(store -> given.get(store + "location"))
                .filter(Objects::nonNull)
                .map(location -> Path.of(location.toString()))
                .toList();
        try {
            renewed = new ReloadingTls<>(files, () -> read(given), System::nanoTime);
        } catch (IOException | KafkaException e) {
            throw new KafkaException("cannot set up TLS" + (files.isEmpty() ? "" : " with " + files), e);
        }
    }

    private static SslEngineFactory read(Map<String, ?> given) throws IOException {
        Map<String, Object> properties = new HashMap<>(given);
        readPem(properties, TRUSTED, "certificates");
        readPem(properties, OWN, "key", "certificate.chain");
        SslEngineFactory factory = new DefaultSslEngineFactory();
        factory.configure(properties);
        return factory;
    }

    /** Replaces a store's location by its text. If both are given, Kafka refuses them. */
    private static void readPem(Map<String, Object> properties, String store, String... texts) throws IOException {
        if ("PEM".equals(properties.get(store + "type"))
                && properties.get(store + texts[0]) == null
                && properties.remove(store + "location") instanceof String file) {
            Password text = new Password(TextFile.read(Path.of(file)).latin1());
            for (String name : texts) {
                properties.putIfAbsent(store + name, text);
            }
        }
    }

    private SslEngineFactory current() {
        return Objects.requireNonNull(renewed).get();
    }

    @Override
    public SSLEngine createClientSslEngine(String host, int port, String endpointIdentification) {
        return current().createClientSslEngine(host, port, endpointIdentification);
    }

    @Override
    public SSLEngine createServerSslEngine(String host, int port) {
        return current().createServerSslEngine(host, port);
    }

    @Override
    public boolean shouldBeRebuilt(Map<String, Object> next) {
        return false;
    }

    @Override
    public Set<String> reconfigurableConfigs() {
        return Set.of();
    }

    @Override
    public KeyStore keystore() {
        return current().keystore();
    }

    @Override
    public KeyStore truststore() {
        return current().truststore();
    }

    @Override
    public void close() {}
}
