package dev.torc.transport.tls;

import dev.torc.transport.TlsConfig;
import dev.torc.transport.TlsPolicy;
import dev.torc.transport.peer.KeyMaterial;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Opens TLS connections to other servers. As in Redis, a server's certificate must be signed by an authority of
 * {@code tls-ca-cert-file} or {@code tls-ca-cert-dir}, but may have any name unless the settings check names. If the
 * settings name neither, it must be signed by one of the JVM's authorities and name the host. Servers are shown this
 * process's certificate.
 */
public final class TlsClient {
    private static final String CLIENT_AUTH = "1.3.6.1.5.5.7.3.2";
    private static final String ANY_USAGE = "2.5.29.37.0";

    private TlsClient() {}

    /**
     * Returns a factory of TLS sockets. Each socket gets the current content of the files.
     *
     * @throws IOException if a file is invalid; the message has its name and the reason
     */
    public static SSLSocketFactory sockets(TlsConfig settings) throws IOException {
        return context(settings).getSocketFactory();
    }

    /**
     * Returns the TLS context for outgoing connections on any kind of socket. It shows a certificate only if the
     * settings name one. Files that change are read again.
     */
    public static SSLContext context(TlsConfig settings) throws IOException {
        return context(settings, settings::policy);
    }

    /**
     * Returns a context for a policy that may change.
     *
     * @param policy is asked for each new connection, in place of the one in the settings
     */
    public static SSLContext context(TlsConfig settings, Supplier<TlsPolicy> policy) throws IOException {
        check(policy.get());
        ReloadingTls<KeyMaterial> files = reloading(settings);
        return new RenewedContext(() -> files.get().context(), policy, List::of);
    }

    static ReloadingTls<KeyMaterial> reloading(TlsConfig settings) throws IOException {
        return reloading(settings, System::nanoTime);
    }

    static ReloadingTls<KeyMaterial> reloading(TlsConfig settings, LongSupplier clockNanos) throws IOException {
        AtomicBoolean hadClientAuth = new AtomicBoolean();
        return new ReloadingTls<>(ReloadingTls.paths(settings), () -> read(settings, hadClientAuth), clockNanos);
    }

    /** @throws IOException if a policy is invalid; the message names the setting */
    public static void check(TlsPolicy policy) throws IOException {
        try {
            if (!policy.equals(TlsPolicy.DEFAULT)) {
                TlsRules _ = TlsRules.of(policy);
            }
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Whether a handshake has failed because the server's certificate does not name the host. */
    public static boolean isWrongName(IOException failure) {
        return failure instanceof SSLException
                && String.valueOf(failure.getMessage()).matches("(?s).*No (subject alternative|name matching).*");
    }

    /** Returns a context that trusts the authorities of one PEM file, and shows no certificate. */
    public static SSLContext trusting(Path authorities) throws IOException {
        return context(TlsConfig.ofKeys(Path.of("")).withClients(TlsConfig.ClientCertificates.NO, authorities));
    }

    /** @param hadClientAuth whether an earlier certificate could identify a client, which a renewal must not lose */
    private static KeyMaterial read(TlsConfig settings, AtomicBoolean hadClientAuth) throws IOException {
        boolean named = !settings.certificate().toString().isEmpty();
        char[] password = new char[0];
        try {
            X509ExtendedTrustManager trust = trust(settings);
            KeyStore own = empty();
            if (named) {
                List<X509Certificate> chain = PemFiles.chain(settings);
                PrivateKey key = PemFiles.keyOf(chain.getFirst(), settings);
                List<String> uses = chain.getFirst().getExtendedKeyUsage();
                if (uses == null || uses.contains(CLIENT_AUTH) || uses.contains(ANY_USAGE)) {
                    hadClientAuth.set(true);
                } else if (hadClientAuth.get()) {
                    throw new IOException(
                            settings.certificate()
                                    + " no longer allows client authentication (clientAuth), which links to other servers may need");
                }
                own.setKeyEntry("own", key, password, chain.toArray(X509Certificate[]::new));
            }
            KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(own, password);
            return KeyMaterial.of((X509ExtendedKeyManager) keys.getKeyManagers()[0], trust);
        } catch (GeneralSecurityException e) {
            throw new IOException("TLS: " + e.getMessage(), e);
        }
    }

    private static X509ExtendedTrustManager trust(TlsConfig settings) throws GeneralSecurityException, IOException {
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        if (settings.caFile() == null && settings.caFolder() == null) {
            trust.init((KeyStore) null);
            return new HostNameCheck((X509ExtendedTrustManager) trust.getTrustManagers()[0], List.of());
        }
        List<X509Certificate> authorities = PemFiles.authorities(settings);
        if (authorities.isEmpty()) {
            throw new IOException("tls-ca-cert-dir, " + settings.caFolder() + " (expected: certificates in PEM)");
        }
        KeyStore trusted = empty();
        for (int i = 0; i < authorities.size(); i++) {
            trusted.setCertificateEntry("ca" + i, authorities.get(i));
        }
        trust.init(trusted);
        X509ExtendedTrustManager signed = (X509ExtendedTrustManager) trust.getTrustManagers()[0];
        return settings.checksName() ? new HostNameCheck(signed, authorities) : signed;
    }

    private static KeyStore empty() throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        return store;
    }
}
