package dev.torc.transport.peer;

import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Function;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/**
 * Presents the {@link PeerKey} that a handshake has agreed on, and otherwise the configured certificate.
 *
 * <p>The protocol is the one that ALPN has negotiated, which is null or empty for none.
 */
public final class PeerKeyManager extends X509ExtendedKeyManager {
    private final Function<@Nullable String, @Nullable PeerKey> keyOfProtocol;
    private final @Nullable X509ExtendedKeyManager configured;

    public PeerKeyManager(
            Function<@Nullable String, @Nullable PeerKey> keyOfProtocol, @Nullable X509ExtendedKeyManager configured) {
        this.keyOfProtocol = keyOfProtocol;
        this.configured = configured;
    }

    /** A key's alias is its name, and so also its protocol. */
    private @Nullable String choose(
            @Nullable String protocol, Function<X509ExtendedKeyManager, @Nullable String> otherwise, String... types) {
        if (keyOfProtocol.apply(protocol) instanceof PeerKey key) {
            return List.of(types).contains("EC") ? key.name() : null;
        }
        return configured == null ? null : otherwise.apply(configured);
    }

    @Override
    public @Nullable String chooseClientAlias(String[] types, Principal[] issuers, Socket socket) {
        String protocol = ((SSLSocket) socket).getHandshakeApplicationProtocol();
        return choose(protocol, other -> other.chooseClientAlias(types, issuers, socket), types);
    }

    @Override
    public @Nullable String chooseServerAlias(String type, Principal[] issuers, Socket socket) {
        String protocol = ((SSLSocket) socket).getHandshakeApplicationProtocol();
        return choose(protocol, other -> other.chooseServerAlias(type, issuers, socket), type);
    }

    @Override
    public @Nullable String chooseEngineClientAlias(String[] types, Principal[] issuers, SSLEngine engine) {
        String protocol = engine.getHandshakeApplicationProtocol();
        return choose(protocol, other -> other.chooseEngineClientAlias(types, issuers, engine), types);
    }

    @Override
    public @Nullable String chooseEngineServerAlias(String type, Principal[] issuers, SSLEngine engine) {
        String protocol = engine.getHandshakeApplicationProtocol();
        return choose(protocol, other -> other.chooseEngineServerAlias(type, issuers, engine), type);
    }

    @Override
    public X509Certificate @Nullable [] getCertificateChain(String alias) {
        if (keyOfProtocol.apply(alias) instanceof PeerKey key) {
            return new X509Certificate[] {key.certificate()};
        }
        return configured == null ? null : configured.getCertificateChain(alias);
    }

    @Override
    public @Nullable PrivateKey getPrivateKey(String alias) {
        if (keyOfProtocol.apply(alias) instanceof PeerKey key) {
            return key.privateKey();
        }
        return configured == null ? null : configured.getPrivateKey(alias);
    }

    @Override
    public String[] getClientAliases(String type, Principal[] issuers) {
        throw new UnsupportedOperationException("the aliases depend on the connection");
    }

    @Override
    public String[] getServerAliases(String type, Principal[] issuers) {
        throw new UnsupportedOperationException("the aliases depend on the connection");
    }
}
