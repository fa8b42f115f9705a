package dev.torc.coordination;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.zookeeper.common.ClientX509Util;
import org.apache.zookeeper.common.X509Exception;
import org.apache.zookeeper.common.ZKConfig;
import org.jspecify.annotations.Nullable;

/**
 * Certificates for connections to ZooKeeper's servers and between them. Both sides show one.
 *
 * @param keys PEM file with this process's certificate and its key
 * @param trusted PEM file with the certificates that have signed the other side's
 */
public record TlsFiles(Path keys, Path trusted) {
    /**
     * Reads a pair of options. Returns null if both are missing.
     *
     * @param prefix of the options' names, before {@code tls-keys} and {@code tls-trusted}
     * @throws IllegalArgumentException if only one is given
     */
    public static @Nullable TlsFiles ofOptions(String prefix, @Nullable Path keys, @Nullable Path trusted)
            throws IOException {
        if ((keys == null) != (trusted == null)) {
            throw new IllegalArgumentException(prefix + "tls-keys and " + prefix + "tls-trusted belong together");
        }
        return keys == null || trusted == null ? null : of(keys, trusted);
    }

    /** @throws IOException if the files do not contain that; ZooKeeper would repeat the error at each connection */
    public static TlsFiles of(Path keys, Path trusted) throws IOException {
        TlsFiles files = new TlsFiles(keys, trusted);
        ZKConfig configuration = new ZKConfig();
        files.properties("zookeeper.ssl.").forEach(configuration::setProperty);
        try (ClientX509Util reader = new ClientX509Util()) {
            reader.createSSLContext(configuration);
            return files;
        } catch (X509Exception e) {
            Throwable reason = e;
            while (reason.getCause() != null) {
                reason = reason.getCause();
            }
            throw new IOException(
                    "TLS files " + keys + " (expected: PEM, a certificate and its key) and " + trusted
                            + " (expected: PEM, certificates to trust): " + reason.getMessage(),
                    e);
        }
    }

    /**
     * Returns the files under ZooKeeper's names. The prefix is {@code ssl.} for clients and {@code ssl.quorum.} between
     * servers.
     */
    Map<String, String> properties(String prefix) {
        Map<String, String> byName = Map.of(
                "keyStore.location",
                keys.toString(),
                "keyStore.type",
                "PEM",
                "trustStore.location",
                trusted.toString(),
                "trustStore.type",
                "PEM");
        return byName.entrySet().stream().collect(Collectors.toMap(e -> prefix + e.getKey(), Map.Entry::getValue));
    }
}
