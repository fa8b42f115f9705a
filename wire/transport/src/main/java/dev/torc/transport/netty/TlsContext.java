package dev.torc.transport.netty;

import dev.torc.transport.TlsConfig;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;

/** The JDK's TLS, set up from a {@link TlsConfig} whose files are read and whose names are checked. */
final class TlsContext {
    private static final List<String> KNOWN_PROTOCOLS = List.of("TLSv1", "TLSv1.1", "TLSv1.2", "TLSv1.3");
    private static final List<String> PROTOCOLS = List.of("TLSv1.2", "TLSv1.3");

    /** Redis's defaults for sessions that may be resumed: how many are kept, and for how long. */
    private static final int SESSIONS = 20_480;

    private static final int SESSION_SECONDS = 300;

    private final SslContext context;

    private TlsContext(SslContext context) {
        this.context = context;
    }

    /**
     * Reads the files and checks the settings.
     *
     * @throws IOException if a file or setting is invalid; the message has its name and the reason
     */
    static TlsContext of(TlsConfig settings) throws IOException {
        if (settings.certificate().toString().isEmpty()
                || settings.key().toString().isEmpty()) {
            throw new IOException("TLS needs tls-cert-file and tls-key-file");
        }
        List<X509Certificate> chain = PemFiles.chain(settings);
        PrivateKey key = PemFiles.keyOf(chain.getFirst(), settings);
        if (settings.dhParameters() != null) {
            PemFiles.checkDhParameters(settings.dhParameters());
        }
        SSLParameters supported;
        try {
            supported = SSLContext.getDefault().getSupportedSSLParameters();
            List<String> ciphers = CipherList.select(
                    settings.ciphers(),
                    settings.cipherSuites(),
                    SSLContext.getDefault().getDefaultSSLParameters().getCipherSuites(),
                    supported.getCipherSuites());
            SslContextBuilder builder = builder(key, chain, ciphers)
                    .sslProvider(SslProvider.JDK)
                    .protocols(protocols(settings.protocols()))
                    .ciphers(ciphers)
                    .clientAuth(
                            switch (settings.clientCertificates()) {
                                case NO -> ClientAuth.NONE;
                                case OPTIONAL -> ClientAuth.OPTIONAL;
                                case YES -> ClientAuth.REQUIRE;
                            })
                    .sessionCacheSize(SESSIONS)
                    .sessionTimeout(SESSION_SECONDS);
            List<X509Certificate> authorities = authorities(settings);
            if (settings.clientCertificates() != TlsConfig.ClientCertificates.NO) {
                builder.trustManager(authorities);
            }
            return new TlsContext(builder.build());
        } catch (NoSuchAlgorithmException | IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Lets OpenSSL sign, unless a cipher suite would also decrypt with the key. */
    private static SslContextBuilder builder(PrivateKey key, List<X509Certificate> chain, List<String> ciphers) {
        boolean decrypts = ciphers.stream().anyMatch(cipher -> cipher.contains("_RSA_") && !cipher.contains("DHE_"));
        OpenSslKey faster =
                decrypts ? null : OpenSslKey.of(key, chain.getFirst().getPublicKey());
        return faster == null
                ? SslContextBuilder.forServer(key, chain)
                : SslContextBuilder.forServer(new ServerKey(faster, chain));
    }

    private static List<String> protocols(List<String> named) throws IOException {
        NavigableSet<String> known = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        known.addAll(KNOWN_PROTOCOLS);
        List<String> wanted = new ArrayList<>();
        for (String protocol : named) {
            if (!known.contains(protocol)) {
                throw new IOException("tls-protocols, '" + protocol + "' (expected: some of "
                        + String.join(" ", KNOWN_PROTOCOLS) + ")");
            }
            wanted.add(known.floor(protocol)); // takes the JDK's spelling, which differs in case
        }
        return wanted.isEmpty() ? PROTOCOLS : wanted;
    }

    /**
     * Reads the certificates of the authorities. As in Redis, this happens even if clients need no certificate, so that
     * an invalid file is reported at the start.
     */
    static List<X509Certificate> authorities(TlsConfig settings) throws IOException {
        List<X509Certificate> all = new ArrayList<>();
        if (settings.caFile() != null) {
            all.addAll(PemFiles.certificates(settings.caFile()));
            if (all.isEmpty()) {
                throw new IOException("tls-ca-cert-file, " + settings.caFile() + " (expected: certificates in PEM)");
            }
        }
        if (settings.caFolder() != null) {
            try (Stream<Path> files = Files.list(settings.caFolder())) {
                for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                    all.addAll(PemFiles.certificates(file));
                }
            }
        }
        if (all.isEmpty() && settings.clientCertificates() != TlsConfig.ClientCertificates.NO) {
            throw new IOException("tls-auth-clients needs tls-ca-cert-file or tls-ca-cert-dir");
        }
        return all;
    }

    /** Creates the TLS handler of one new connection. */
    TlsHandler newHandler(ByteBufAllocator allocator) {
        SSLEngine engine = context.newEngine(allocator);
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setUseCipherSuitesOrder(false); // the client's order decides, as by default in Redis
        engine.setSSLParameters(parameters);
        return new TlsHandler(engine);
    }
}
