package dev.torc.transport.tls;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Trusts a server only if its certificate also names the host, as in HTTPS. The JDK checks that only where each
 * connection asks for it. This class asks for all connections of a context, so that no caller can forget it.
 */
final class HostNameCheck extends X509ExtendedTrustManager {
    private final X509ExtendedTrustManager authorities;

    /** Certificates that are trusted themselves. A server with one of them needs no name to be told from others. */
    private final List<X509Certificate> pinned;

    HostNameCheck(X509ExtendedTrustManager authorities, List<X509Certificate> pinned) {
        this.pinned = pinned;
        this.authorities = authorities;
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        SSLSocket encrypted = (SSLSocket) socket;
        encrypted.setSSLParameters(withCheck(encrypted.getSSLParameters(), chain));
        authorities.checkServerTrusted(chain, type, socket);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        engine.setSSLParameters(withCheck(engine.getSSLParameters(), chain));
        authorities.checkServerTrusted(chain, type, engine);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        throw new CertificateException("the host's name is unknown");
    }

    private SSLParameters withCheck(SSLParameters parameters, X509Certificate[] chain) {
        if (!pinned.contains(chain[0])) {
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
        }
        return parameters;
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        checkClientTrusted(chain, type);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        checkClientTrusted(chain, type);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        throw new CertificateException("this context only connects to servers");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return authorities.getAcceptedIssuers();
    }
}
