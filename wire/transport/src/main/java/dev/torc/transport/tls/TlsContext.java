package dev.torc.transport.tls;

import dev.torc.transport.TlsConfig;
import dev.torc.transport.TlsConfig.ClientCertificates;
import dev.torc.transport.TlsConfig.Library;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;

/**
 * The TLS of listeners, set up from a {@link TlsConfig} whose files are read and whose names are checked.
 * {@link BoringSsl} serves it where it can follow the settings, and Java otherwise.
 */
final class TlsContext {
    /** Redis's defaults for sessions that may be resumed: how many are kept, and for how long. */
    private static final int SESSIONS = 20_480;

    private static final int SESSION_SECONDS = 300;

    private final Supplier<RecordCodec> codecs;
    private final String library;

    private TlsContext(Supplier<RecordCodec> codecs, String library) {
        this.codecs = codecs;
        this.library = library;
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
        try {
            TlsRules rules = TlsRules.of(settings.policy());
            if (!chain.stream().allMatch(certificate -> rules.permits(Set.of(), certificate.getPublicKey()))) {
                throw new IOException("tls-cert-file, " + settings.certificate()
                        + " (expected: keys that are long enough for the @SECLEVEL of tls-ciphers)");
            }
            SslContextBuilder builder = builder(settings, key, chain);
            if (settings.library() == Library.JAVA) {
                return new TlsContext(java(builder, rules), "Java");
            }
            String obstacle = BoringSsl.obstacle(settings, rules, key);
            if (obstacle == null) {
                return new TlsContext(new BoringSsl(builder, rules)::newCodec, "BoringSSL");
            }
            if (settings.library() == Library.BORINGSSL) {
                throw new IOException(
                        "tls-library, boringssl (expected: auto or java, because BoringSSL " + obstacle + ")");
            }
            return new TlsContext(java(builder, rules), "Java, which is slower: BoringSSL " + obstacle);
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Sets what both libraries have in common. */
    private static SslContextBuilder builder(TlsConfig settings, PrivateKey key, List<X509Certificate> chain)
            throws IOException {
        List<X509Certificate> authorities = PemFiles.authorities(settings);
        // Without any, Netty would read all authorities of the JVM, although it asks nobody for a certificate.
        boolean asks = settings.clientCertificates() != ClientCertificates.NO;
        return SslContextBuilder.forServer(key, chain)
                .trustManager(asks ? authorities : chain)
                .clientAuth(
                        switch (settings.clientCertificates()) {
                            case NO -> ClientAuth.NONE;
                            case OPTIONAL -> ClientAuth.OPTIONAL;
                            case YES -> ClientAuth.REQUIRE;
                        })
                .sessionCacheSize(SESSIONS)
                .sessionTimeout(SESSION_SECONDS);
    }

    private static Supplier<RecordCodec> java(SslContextBuilder builder, TlsRules rules) throws IOException {
        SslContext context = builder.sslProvider(SslProvider.JDK).build();
        return () -> {
            SSLEngine engine = context.newEngine(UnpooledByteBufAllocator.DEFAULT);
            SSLParameters parameters = rules.restrict(engine.getSSLParameters());
            parameters.setUseCipherSuitesOrder(false); // the client's order decides, as by default in Redis
            engine.setSSLParameters(parameters);
            return new RecordCodec(engine);
        };
    }

    /** Says for the log which library serves, and why it is not the faster one. */
    String library() {
        return library;
    }

    /** Creates the codec of a new connection, which has to free it. */
    RecordCodec newCodec() {
        return codecs.get();
    }
}
