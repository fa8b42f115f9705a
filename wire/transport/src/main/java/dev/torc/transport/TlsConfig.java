package dev.torc.transport;

import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The TLS settings of redis.conf. Files are in PEM.
 *
 * @param certificate the server's certificate, followed by the intermediate ones ({@code tls-cert-file})
 * @param key the certificate's private key ({@code tls-key-file}): PKCS#8, or OpenSSL's older RSA and EC forms; each
 *     also encrypted
 * @param keyPassword the password of the key, if it is encrypted ({@code tls-key-file-pass})
 * @param caFile authorities that may have signed clients' certificates ({@code tls-ca-cert-file})
 * @param caFolder a folder of such files ({@code tls-ca-cert-dir})
 * @param clientCertificates whether clients must show a certificate ({@code tls-auth-clients})
 * @param dhParameters a file that must exist but is not used ({@code tls-dh-params-file})
 * @param policy what may be negotiated
 * @param library what serves listeners ({@code tls-library}); Java makes all connections to other servers
 * @param checksName whether a server whose certificate one of these authorities has signed must also name its host
 */
public record TlsConfig(
        Path certificate,
        Path key,
        @Nullable String keyPassword,
        @Nullable Path caFile,
        @Nullable Path caFolder,
        ClientCertificates clientCertificates,
        @Nullable Path dhParameters,
        TlsPolicy policy,
        Library library,
        boolean checksName) {
    /** Whether clients must show a certificate, the values of {@code tls-auth-clients}. */
    public enum ClientCertificates {
        /** Clients are not asked for a certificate. */
        NO,
        /** Clients may leave out the certificate. An invalid one is refused. */
        OPTIONAL,
        /** Clients must show a valid certificate. */
        YES
    }

    /** The implementations of TLS, the values of {@code tls-library}. */
    public enum Library {
        /** BoringSSL where it serves the same clients as Java, and Java otherwise. */
        AUTO,
        /** BoringSSL, also for clients with certificates. Settings that it cannot follow are refused. */
        BORINGSSL,
        JAVA
    }

    /** Returns Redis's defaults with a certificate and a key, except that clients are not asked for certificates. */
    public static TlsConfig of(Path certificate, Path key) {
        return new TlsConfig(
                certificate,
                key,
                null,
                null,
                null,
                ClientCertificates.NO,
                null,
                TlsPolicy.DEFAULT,
                Library.AUTO,
                false);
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
                certificate, key, keyPassword, signedBy, caFolder, asked, dhParameters, policy, library, checksName);
    }

    /** Returns these settings with another policy. */
    public TlsConfig with(TlsPolicy other) {
        return new TlsConfig(
                certificate,
                key,
                keyPassword,
                caFile,
                caFolder,
                clientCertificates,
                dhParameters,
                other,
                library,
                checksName);
    }

    /** Returns these settings with another library. */
    public TlsConfig with(Library other) {
        return new TlsConfig(
                certificate,
                key,
                keyPassword,
                caFile,
                caFolder,
                clientCertificates,
                dhParameters,
                policy,
                other,
                checksName);
    }

    /** Returns these settings with or without the check of a server's name. */
    public TlsConfig checkingName(boolean checks) {
        return new TlsConfig(
                certificate,
                key,
                keyPassword,
                caFile,
                caFolder,
                clientCertificates,
                dhParameters,
                policy,
                library,
                checks);
    }
}
