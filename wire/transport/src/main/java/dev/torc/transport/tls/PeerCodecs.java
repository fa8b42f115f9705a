package dev.torc.transport.tls;

import dev.torc.transport.TlsConfig.Library;
import dev.torc.transport.TlsPolicy;
import dev.torc.transport.peer.PeerKey;
import dev.torc.transport.peer.PeerTrustManager;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;

/** Creates the codecs of an event loop's links with a {@link PeerKey}, by BoringSSL where it loads. Thread-safe. */
final class PeerCodecs {
    private static final int CACHED_MAX = 8;

    private record Side(PeerKey key, boolean isClient) {}

    private final Map<Side, Supplier<RecordCodec>> cache = new ConcurrentHashMap<>();
    private final Library library;

    PeerCodecs(Library library) {
        this.library = library;
    }

    RecordCodec create(PeerKey key, boolean isClient) {
        if (cache.size() > CACHED_MAX) {
            cache.clear();
        }
        return cache.computeIfAbsent(
                        new Side(key, isClient),
                        side -> library != Library.JAVA && OpenSsl.isAvailable() ? boringSsl(side) : java(side))
                .get();
    }

    private static Supplier<RecordCodec> boringSsl(Side side) {
        PeerKey key = side.key;
        SslContextBuilder builder = side.isClient
                ? SslContextBuilder.forClient()
                        .keyManager(key.privateKey(), key.certificate())
                        .endpointIdentificationAlgorithm(null)
                : SslContextBuilder.forServer(key.privateKey(), key.certificate())
                        .clientAuth(ClientAuth.REQUIRE);
        try {
            return new BoringSsl(
                    builder.trustManager(new PeerTrustManager(_ -> key, null)),
                    TlsRules.of(new TlsPolicy(TlsRules.TLS_13, "", "")))::newCodec;
        } catch (IOException e) {
            throw new IllegalStateException("BoringSSL refuses the cluster's key", e);
        }
    }

    private static Supplier<RecordCodec> java(Side side) {
        return () -> {
            SSLEngine engine = side.key.context().createSSLEngine();
            engine.setUseClientMode(side.isClient);
            engine.setNeedClientAuth(!side.isClient);
            engine.setEnabledProtocols(new String[] {TlsRules.TLS_13});
            return new RecordCodec(engine);
        };
    }
}
