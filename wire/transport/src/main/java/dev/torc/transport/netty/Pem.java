package dev.torc.transport.netty;

import dev.torc.transport.TlsConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.SSLContext;

/** Hands the PEM files that Torc reads to libraries, which read fewer forms or none. */
public final class Pem {
    private static final int PEM_COLUMNS = 64;

    private Pem() {}

    /** Returns a context that trusts the authorities of one PEM file, and shows no certificate. */
    public static SSLContext trusting(Path authorities) throws IOException {
        return TlsClient.context(
                TlsConfig.of(Path.of(""), Path.of("")).withClients(TlsConfig.ClientCertificates.NO, authorities));
    }

    /**
     * Returns a key, in the form of PKCS#8, and its certificates as one text in PEM.
     *
     * @throws IOException if a file is invalid, or the key belongs to another certificate
     */
    public static String keys(TlsConfig settings) throws IOException {
        PrivateKey key = PemFiles.privateKey(settings.key(), settings.keyPassword());
        List<X509Certificate> chain = PemFiles.certificates(settings.certificate());
        if (chain.isEmpty()) {
            throw new IOException(settings.certificate() + " (expected: certificates in PEM)");
        }
        PemFiles.checkPair(settings, chain.getFirst(), key);
        StringBuilder text = new StringBuilder(section("PRIVATE KEY", key.getEncoded()));
        try {
            for (X509Certificate certificate : chain) {
                text.append(section("CERTIFICATE", certificate.getEncoded()));
            }
        } catch (GeneralSecurityException e) {
            throw new IOException(settings.certificate() + ": " + e.getMessage(), e);
        }
        return text.toString();
    }

    private static String section(String type, byte[] bytes) {
        String body = Base64.getMimeEncoder(PEM_COLUMNS, new byte[] {'\n'}).encodeToString(bytes);
        return "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n".formatted(type, body);
    }
}
