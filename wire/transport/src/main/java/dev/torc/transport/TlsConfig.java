package dev.torc.transport;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The TLS settings of redis.conf. Files are in PEM.
 *
 * @param certificate the server's certificate, followed by the intermediate ones ({@code tls-cert-file})
 * @param key the certificate's private key ({@code tls-key-file}): PKCS#8, also encrypted, or OpenSSL's older RSA and
 *     EC forms
 * @param keyPassword the password of the key, if it is encrypted ({@code tls-key-file-pass})
 * @param caFile authorities that may have signed clients' certificates ({@code tls-ca-cert-file})
 * @param caFolder a folder of such files ({@code tls-ca-cert-dir})
 * @param clientCertificates whether clients must show a certificate ({@code tls-auth-clients})
 * @param dhParameters a file that must exist but is not used ({@code tls-dh-params-file})
 * @param protocols allowed versions such as {@code TLSv1.2} and {@code TLSv1.3}; empty for those two
 *     ({@code tls-protocols})
 * @param ciphers for TLS 1.2, in OpenSSL's notation; null for the default ({@code tls-ciphers})
 * @param cipherSuites for TLS 1.3, separated by colons; null for the default ({@code tls-ciphersuites})
 */
public record TlsConfig(
        Path certificate,
        Path key,
        @Nullable String keyPassword,
        @Nullable Path caFile,
        @Nullable Path caFolder,
        ClientCertificates clientCertificates,
        @Nullable Path dhParameters,
        List<String> protocols,
        @Nullable String ciphers,
        @Nullable String cipherSuites) {
    /** Whether clients must show a certificate, the values of {@code tls-auth-clients}. */
    public enum ClientCertificates {
        /** Clients are not asked for a certificate. */
        NO,
        /** Clients may leave out the certificate. An invalid one is refused. */
        OPTIONAL,
        /** Clients must show a valid certificate. */
        YES
    }

    public TlsConfig {
        protocols = List.copyOf(protocols);
    }

    /** Returns Redis's defaults with a certificate and a key, except that clients are not asked for certificates. */
    public static TlsConfig of(Path certificate, Path key) {
        return new TlsConfig(certificate, key, null, null, null, ClientCertificates.NO, null, List.of(), null, null);
    }

    /**
     * Returns the defaults for {@code --tls-keys}.
     *
     * @param keys a file with a certificate and its key, or a folder with {@code tls.crt} and {@code tls.key}, as
     *     Kubernetes mounts a secret; the empty path for none
     */
    public static TlsConfig ofKeys(Path keys) {
        boolean isFolder = !keys.toString().isEmpty() && Files.isDirectory(keys);
        return isFolder ? of(keys.resolve("tls.crt"), keys.resolve("tls.key")) : of(keys, keys);
    }

    /**
     * Returns these settings with other rules for client certificates.
     *
     * @param signedBy file of the authorities that may have signed them
     */
    public TlsConfig withClients(ClientCertificates asked, @Nullable Path signedBy) {
        return new TlsConfig(
                certificate,
                key,
                keyPassword,
                signedBy,
                caFolder,
                asked,
                dhParameters,
                protocols,
                ciphers,
                cipherSuites);
    }
}
