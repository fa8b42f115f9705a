package dev.torc.coordination;

import dev.torc.transport.TlsConfig;
import dev.torc.transport.TlsPolicy;
import dev.torc.transport.peer.PeerTls;
import dev.torc.transport.tls.PeerContexts;
import dev.torc.transport.tls.TlsClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Certificates for connections to ZooKeeper's servers and between them. Both sides show one.
 *
 * @param keys this process's certificate and its key, as {@link TlsConfig#ofKeys} takes them
 * @param trusted PEM file with the certificates that have signed the other side's
 * @param contexts give each new connection the current content of these files
 */
public record TlsFiles(Path keys, Path trusted, PeerContexts contexts) {
    /** Returns the context with these files alone. */
    public SSLContext context() {
        return contexts.context(PeerTls.NONE);
    }

    /** Returns a context that prefers the cluster's keys to the files, if there are any. */
    public static SSLContext context(@Nullable TlsFiles files, PeerTls peers) {
        return (files == null ? PeerContexts.WITHOUT_FILES : files.contexts).context(peers);
    }

    /**
     * Reads a pair of options. Returns null if both are missing.
     *
     * @param prefix of the options' names, before {@code tls-keys} and {@code tls-trusted}
     * @throws IllegalArgumentException if only one is given
     */
    public static @Nullable TlsFiles ofOptions(String prefix, @Nullable Path keys, @Nullable Path trusted)
            throws IOException {
        return ofOptions(prefix, keys, trusted, TlsPolicy.DEFAULT);
    }

    /** Reads a pair of options, for connections with chosen versions and ciphers. */
    public static @Nullable TlsFiles ofOptions(
            String prefix, @Nullable Path keys, @Nullable Path trusted, TlsPolicy policy) throws IOException {
        if ((keys == null) != (trusted == null)) {
            throw new IllegalArgumentException(prefix + "tls-keys and " + prefix + "tls-trusted belong together");
        }
        return keys == null || trusted == null ? null : of(keys, trusted, () -> policy);
    }

    /**
     * @param policy is asked for each new connection
     * @throws IOException if a file or the policy is invalid
     */
    public static TlsFiles of(Path keys, Path trusted, Supplier<TlsPolicy> policy) throws IOException {
        TlsClient.check(policy.get());
        try {
            TlsConfig settings = TlsConfig.ofKeys(keys).withClients(TlsConfig.ClientCertificates.YES, trusted);
            return new TlsFiles(keys, trusted, PeerContexts.beside(settings, policy));
        } catch (IOException e) {
            throw new IOException(
                    "TLS files " + keys + " (expected: PEM, a certificate and its key) and " + trusted
                            + " (expected: PEM, certificates to trust): " + e.getMessage(),
                    e);
        }
    }

    /** Whether the paths are the same. Each reading has a context of its own. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof TlsFiles files && keys.equals(files.keys) && trusted.equals(files.trusted);
    }

    @Override
    public int hashCode() {
        return 31 * keys.hashCode() + trusted.hashCode();
    }
}
