package dev.torc.transport.peer;

import io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.function.Function;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Trusts only the {@link PeerKey} that a handshake has agreed on. Without one, the configured authorities decide.
 *
 * @see PeerKeyManager
 */
public final class PeerTrustManager extends X509ExtendedTrustManager {
    private interface Check {
        void by(X509ExtendedTrustManager authorities) throws CertificateException;
    }

    private final Function<@Nullable String, @Nullable PeerKey> keyOfProtocol;
    private final @Nullable X509ExtendedTrustManager configured;

    public PeerTrustManager(
            Function<@Nullable String, @Nullable PeerKey> keyOfProtocol,
            @Nullable X509ExtendedTrustManager configured) {
        this.keyOfProtocol = keyOfProtocol;
        this.configured = configured;
    }

    private void check(X509Certificate[] chain, @Nullable String protocol, Check otherwise)
            throws CertificateException {
        PeerKey key = keyOfProtocol.apply(protocol);
        if (key == null && configured != null) {
            otherwise.by(configured);
        } else if (key == null || !key.matches(chain[0])) {
            throw new CertificateException("the peer's certificate is not derived from the cluster password");
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        String protocol = ((SSLSocket) socket).getHandshakeApplicationProtocol();
        check(chain, protocol, other -> other.checkClientTrusted(chain, type, socket));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        String protocol = ((SSLSocket) socket).getHandshakeApplicationProtocol();
        check(chain, protocol, other -> other.checkServerTrusted(chain, type, socket));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        check(chain, protocolOf(engine), other -> other.checkClientTrusted(chain, type, engine));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        check(chain, protocolOf(engine), other -> other.checkServerTrusted(chain, type, engine));
    }

    /** BoringSSL's engines do not tell. They only serve links whose key is known before the handshake. */
    private static @Nullable String protocolOf(SSLEngine engine) {
        return engine instanceof ReferenceCountedOpenSslEngine ? null : engine.getHandshakeApplicationProtocol();
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        throw new CertificateException("the connection is unknown");
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        throw new CertificateException("the connection is unknown");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return configured == null ? new X509Certificate[0] : configured.getAcceptedIssuers();
    }
}
