package dev.torc.transport.tls;

import dev.torc.transport.TlsConfig;
import dev.torc.transport.TlsConfig.ClientCertificates;
import dev.torc.transport.TlsConfig.Library;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.OpenSslContextOption;
import io.netty.handler.ssl.ReferenceCountedOpenSslContext;
import io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.internal.tcnative.SSL;
import java.io.IOException;
import java.lang.ref.Cleaner;
import java.lang.ref.Reference;
import java.security.PrivateKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * TLS for listeners by BoringSSL, through Netty's tcnative. A handshake takes less processor time than in Java, and
 * waits for no compiler. Only this class loads the library.
 *
 * <p>The library's memory lies outside the heap. It is bounded, because the transport limits the connections, a
 * handshake's messages have a limit, and no session outlives its connection: clients keep theirs in tickets.
 */
final class BoringSsl {
    private static final Cleaner CLEANER = Cleaner.create();

    /** The engine copies handshake messages through these buffers: one arena, in chunks of 256 KB. */
    private static final ByteBufAllocator BUFFERS = new PooledByteBufAllocator(true, 1, 1, 8 << 10, 5, 0, 0, false);

    /** BoringSSL always offers these in TLS 1.3. */
    private static final List<String> SUITES =
            List.of("TLS_AES_128_GCM_SHA256", "TLS_AES_256_GCM_SHA384", "TLS_CHACHA20_POLY1305_SHA256");

    /** One property limits a handshake's messages in both libraries. The launcher sets it. */
    private static final int MESSAGE_BYTES_MAX = Integer.getInteger("jdk.tls.maxHandshakeMessageSize", 32 << 10);

    private final ReferenceCountedOpenSslContext context;

    /** @param rules must have no {@link #obstacle} */
    BoringSsl(SslContextBuilder builder, TlsRules rules) throws IOException {
        List<String> suites = new ArrayList<>(SUITES);
        rules.ciphers().stream().filter(OpenSsl::isCipherSuiteAvailable).forEach(suites::add);
        ReferenceCountedOpenSslContext made =
                (ReferenceCountedOpenSslContext) builder.sslProvider(SslProvider.OPENSSL_REFCNT)
                        .protocols(rules.protocols())
                        .ciphers(suites)
                        .option(OpenSslContextOption.USE_TASKS, false) // the loop would run them at once anyway
                        .option(OpenSslContextOption.MAX_CERTIFICATE_LIST_BYTES, MESSAGE_BYTES_MAX)
                        .build();
        CLEANER.register(this, made::release); // each open connection has a reference of its own
        made.sessionContext().setSessionCacheEnabled(false);
        made.sessionContext().setTicketKeys(); // turns tickets on, with keys that the library makes and rotates
        context = made;
    }

    /**
     * Returns why BoringSSL cannot serve these settings as Java does, to follow its name in a sentence; or null.
     * BoringSSL takes no client's key of Ed25519, P-521 or RSA-PSS, and a server cannot know its clients' keys. So with
     * certificates of clients it serves only if the settings ask for it.
     */
    static @Nullable String obstacle(TlsConfig settings, TlsRules rules, PrivateKey key) {
        if (settings.clientCertificates() != ClientCertificates.NO) {
            if (settings.library() != Library.BORINGSSL) {
                return "accepts only client keys of RSA, P-256 and P-384. If yours qualify, set tls-library boringssl";
            }
            if (rules.securityLevel() > 0) {
                return "cannot hold clients' certificates to the @SECLEVEL of tls-ciphers";
            }
        }
        if (!Set.of("RSA", "EC").contains(key.getAlgorithm())) {
            return "takes only a key of RSA or EC in tls-key-file";
        }
        if (!Set.of(TlsRules.TLS_12, TlsRules.TLS_13).containsAll(rules.protocols())) {
            return "would offer versions of tls-protocols that Java forbids";
        }
        if (rules.protocols().contains(TlsRules.TLS_13) && !rules.suites().containsAll(SUITES)) {
            return "cannot leave out a suite of TLS 1.3, as tls-ciphersuites does";
        }
        if (!OpenSsl.isAvailable()) {
            return "does not load. It needs Linux with glibc on x86-64 or ARM64, and a directory that"
                    + " allows execution: TORC_JAVA_OPTS=-Dio.netty.native.workdir=DIR";
        }
        return rules.protocols().contains(TlsRules.TLS_12) ? missingCipher(rules, key) : null;
    }

    /** Some ciphers of a kind may be missing, but not one that is asked for by name, nor all that fit the key. */
    private static @Nullable String missingCipher(TlsRules rules, PrivateKey key) {
        String fitting = key.getAlgorithm().equals("RSA") ? "_RSA_" : "_ECDSA_";
        if (rules.ciphers().stream().noneMatch(c -> c.contains(fitting) && OpenSsl.isCipherSuiteAvailable(c))) {
            return "has no cipher of tls-ciphers that fits the key";
        }
        return rules.spelledOut().stream()
                .filter(cipher -> cipher.contains(fitting) && !OpenSsl.isCipherSuiteAvailable(cipher))
                .findFirst()
                .map(cipher -> "lacks " + cipher + " of tls-ciphers")
                .orElse(null);
    }

    RecordCodec newCodec() {
        try {
            ReferenceCountedOpenSslEngine engine = (ReferenceCountedOpenSslEngine) context.newEngine(BUFFERS);
            // The client's order decides, as by default in Redis.
            SSL.clearOptions(engine.sslPointer(), SSL.SSL_OP_CIPHER_SERVER_PREFERENCE);
            if (engine.getNeedClientAuth() || engine.getWantClientAuth()) {
                // A ticket is good for two days, and would let a client in after its certificate has ended.
                SSL.setOptions(engine.sslPointer(), SSL.SSL_OP_NO_TICKET);
            }
            return new BoringSslCodec(engine);
        } finally {
            Reference.reachabilityFence(this);
        }
    }
}
