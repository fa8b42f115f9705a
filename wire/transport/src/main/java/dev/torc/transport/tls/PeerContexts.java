package dev.torc.transport.tls;

import dev.torc.transport.TlsConfig;
import dev.torc.transport.TlsPolicy;
import dev.torc.transport.peer.KeyMaterial;
import dev.torc.transport.peer.PeerKey;
import dev.torc.transport.peer.PeerKeyManager;
import dev.torc.transport.peer.PeerTls;
import dev.torc.transport.peer.PeerTrustManager;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * The JDK's TLS with {@link PeerKey}s, for ports that speak nothing but TLS. Both sides list the names of their keys as
 * ALPN protocols, and use the one that is negotiated. If one side lists none, both use their configured certificates.
 * Thread-safe.
 */
public final class PeerContexts {
    public static final PeerContexts WITHOUT_FILES = new PeerContexts(null, () -> TlsPolicy.DEFAULT);

    private static final int CACHED_MAX = 8;

    /** Each has its own context, so that no session is resumed after its key was revoked. */
    private record Trust(@Nullable KeyMaterial files, List<PeerKey> keys) {
        SSLContext context() {
            return KeyMaterial.of(
                            new PeerKeyManager(this::keyOf, files == null ? null : files.keys()),
                            new PeerTrustManager(this::keyOf, files == null ? null : files.trust()))
                    .context();
        }

        private @Nullable PeerKey keyOf(@Nullable String protocol) {
            return keys.stream()
                    .filter(key -> key.name().equals(protocol))
                    .findFirst()
                    .orElse(null);
        }
    }

    private final @Nullable ReloadingTls<KeyMaterial> files;
    private final Supplier<TlsPolicy> policy;
    private final Map<Trust, SSLContext> cache = new ConcurrentHashMap<>();

    private PeerContexts(@Nullable ReloadingTls<KeyMaterial> files, Supplier<TlsPolicy> policy) {
        this.files = files;
        this.policy = policy;
    }

    /** @throws IOException if a file is invalid */
    public static PeerContexts beside(TlsConfig files, Supplier<TlsPolicy> policy) throws IOException {
        return new PeerContexts(TlsClient.reloading(files), policy);
    }

    /** Returns a context for servers and clients. Each connection gets the current keys and files. */
    public SSLContext context(PeerTls peers) {
        return new RenewedContext(
                () -> cached(new Trust(files == null ? null : files.get(), peers.keys())),
                policy,
                () -> peers.keys().stream().map(PeerKey::name).toList());
    }

    /** Whether a handshake has failed because the two sides share no key. */
    public static boolean isOtherPassword(Exception failure) {
        return String.valueOf(failure.getMessage()).contains("no_application_protocol");
    }

    private SSLContext cached(Trust trust) {
        if (cache.size() > CACHED_MAX) {
            cache.clear();
        }
        return cache.computeIfAbsent(trust, Trust::context);
    }
}
