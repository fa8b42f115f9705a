package dev.torc.relay;

import dev.torc.text.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;

/**
 * Kafka's TLS, with PEM files that {@link TextFile} reads. Each client calls it after it has resolved the variables in
 * its properties, and only if it uses TLS. The class is public because Kafka creates it.
 */
public final class PemStores extends DefaultSslEngineFactory {
    @Override
    public void configure(Map<String, ?> given) {
        Map<String, Object> properties = new HashMap<>(given);
        List<String> files = new ArrayList<>();
        try {
            read(properties, files, "ssl.truststore.", "certificates");
            read(properties, files, "ssl.keystore.", "key", "certificate.chain");
            super.configure(properties);
        } catch (IOException | KafkaException e) {
            throw new KafkaException(
                    "cannot set up TLS" + (files.isEmpty() ? "" : " with " + String.join(" and ", files)), e);
        }
    }

    /** Replaces a store's location by its text. If both are given, Kafka refuses them. */
    private static void read(Map<String, Object> properties, List<String> files, String store, String... texts)
            throws IOException {
        if ("PEM".equals(properties.get(store + "type"))
                && properties.get(store + texts[0]) == null
                && properties.remove(store + "location") instanceof String file) {
            files.add(file);
            Password text = new Password(TextFile.read(Path.of(file)).latin1());
            for (String name : texts) {
                properties.putIfAbsent(store + name, text);
            }
        }
    }
}
