package dev.torc.follow.mysql;

import dev.torc.nodes.ServerAddress.Host;
import dev.torc.terminal.UsageException;
import dev.torc.text.TextFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * How connections are encrypted. The parameters have the names and meanings that they have for PostgreSQL.
 *
 * @param authorities a PEM file; null for those that Java trusts
 */
record Tls(Mode mode, @Nullable Path authorities) {
    /** The values of {@code sslmode}. Only the last two check the server's certificate. */
    enum Mode {
        DISABLE,
        PREFER,
        REQUIRE,
        VERIFY_CA,
        VERIFY_FULL
    }

    /** Parses the parameters of an address. With authorities and no mode, the certificate is checked in full. */
    static Tls parse(String parameters) {
        Mode mode = null;
        Path authorities = null;
        for (String parameter : parameters.split("&", -1)) {
            String value = MysqlDatabase.decoded(parameter.substring(parameter.indexOf('=') + 1));
            if (parameter.startsWith("sslmode=")) {
                mode = mode(value);
            } else if (parameter.startsWith("sslrootcert=")) {
                authorities = Path.of(value);
            } else if (!parameter.isEmpty()) {
                throw new UsageException("a parameter in a database's address (expected: sslmode or sslrootcert)");
            }
        }
        if (authorities != null && mode != null && mode != Mode.VERIFY_CA && mode != Mode.VERIFY_FULL) {
            throw new UsageException("sslrootcert would not be used (expected: sslmode=verify-ca or verify-full)");
        }
        return new Tls(mode != null ? mode : authorities == null ? Mode.PREFER : Mode.VERIFY_FULL, authorities);
    }

    private static Mode mode(String value) {
        return Stream.of(Mode.values())
                .filter(each -> each.name().replace('_', '-').equalsIgnoreCase(value))
                .findFirst()
                .orElseThrow(() ->
                        new UsageException("sslmode (expected: disable, prefer, require, verify-ca or verify-full)"));
    }

    /** Returns whether to use TLS with a server. */
    boolean isUsed(boolean isOffered) throws IOException {
        if (!isOffered && mode != Mode.DISABLE && mode != Mode.PREFER) {
            throw new IOException("the server offers no TLS, which sslmode demands");
        }
        return isOffered && mode != Mode.DISABLE;
    }

    /** Wraps a connected socket. The handshake has not begun. */
    SSLSocket around(Socket socket, Host host) throws IOException {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust(), null);
            SSLSocket secure =
                    (SSLSocket) context.getSocketFactory().createSocket(socket, host.name(), host.port(), true);
            if (mode == Mode.VERIFY_FULL) {
                SSLParameters parameters = secure.getSSLParameters();
                parameters.setEndpointIdentificationAlgorithm("HTTPS");
                secure.setSSLParameters(parameters);
            }
            return secure;
        } catch (GeneralSecurityException e) {
            throw new IOException("sslrootcert: " + e.getMessage() + " (expected: certificates in PEM)", e);
        }
    }

    private TrustManager[] trust() throws IOException, GeneralSecurityException {
        if (mode == Mode.PREFER || mode == Mode.REQUIRE) {
            return new TrustManager[] {new AnyServer()};
        }
        KeyStore store = null;
        if (authorities != null) {
            store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            try (InputStream file =
                    new ByteArrayInputStream(TextFile.read(authorities).bytes())) {
                for (Certificate each : CertificateFactory.getInstance("X.509").generateCertificates(file)) {
                    store.setCertificateEntry(String.valueOf(store.size()), each);
                }
            }
        }
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(store);
        return factory.getTrustManagers();
    }

    /** Takes any server's certificate, such as the one that MySQL signs itself at its first start. */
    private static final class AnyServer implements X509TrustManager {
        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {
            throw new IllegalStateException("this is a client");
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
