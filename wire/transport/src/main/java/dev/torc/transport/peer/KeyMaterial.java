package dev.torc.transport.peer;

import java.security.GeneralSecurityException;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;

/** A certificate with its key, the authorities to trust, and the JDK's context for them. */
public record KeyMaterial(X509ExtendedKeyManager keys, X509ExtendedTrustManager trust, SSLContext context) {
    public static KeyMaterial of(X509ExtendedKeyManager keys, X509ExtendedTrustManager trust) {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(new KeyManager[] {keys}, new TrustManager[] {trust}, null);
            return new KeyMaterial(keys, trust, context);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java lacks TLS", e);
        }
    }
}
