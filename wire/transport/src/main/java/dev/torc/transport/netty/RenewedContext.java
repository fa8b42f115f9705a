package dev.torc.transport.netty;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.security.KeyManagementException;
import java.security.SecureRandom;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLContextSpi;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;

/**
 * Gives a {@link Renewed} context the JDK's form, so that callers and libraries may keep it or its socket factory. The
 * whole context is replaced, not only its keys: a resumed session would go on with the old certificates.
 */
final class RenewedContext extends SSLContext {
    RenewedContext(Renewed<SSLContext> renewed) {
        super(new Engines(renewed), renewed.get().getProvider(), renewed.get().getProtocol());
    }

    private static final class Engines extends SSLContextSpi {
        private final Renewed<SSLContext> renewed;

        Engines(Renewed<SSLContext> renewed) {
            this.renewed = renewed;
        }

        @Override
        protected void engineInit(KeyManager[] keys, TrustManager[] trust, SecureRandom random)
                throws KeyManagementException {
            throw new KeyManagementException("this context takes its keys from files");
        }

        @Override
        protected SSLSocketFactory engineGetSocketFactory() {
            return new Sockets(renewed);
        }

        @Override
        protected SSLServerSocketFactory engineGetServerSocketFactory() {
            throw new UnsupportedOperationException("a server socket would keep its first certificate");
        }

        @Override
        protected SSLEngine engineCreateSSLEngine() {
            return renewed.get().createSSLEngine();
        }

        @Override
        protected SSLEngine engineCreateSSLEngine(String host, int port) {
            return renewed.get().createSSLEngine(host, port);
        }

        @Override
        protected SSLSessionContext engineGetServerSessionContext() {
            return renewed.get().getServerSessionContext();
        }

        @Override
        protected SSLSessionContext engineGetClientSessionContext() {
            return renewed.get().getClientSessionContext();
        }

        @Override
        protected SSLParameters engineGetDefaultSSLParameters() {
            return renewed.get().getDefaultSSLParameters();
        }

        @Override
        protected SSLParameters engineGetSupportedSSLParameters() {
            return renewed.get().getSupportedSSLParameters();
        }
    }

    private static final class Sockets extends SSLSocketFactory {
        private final Renewed<SSLContext> renewed;

        Sockets(Renewed<SSLContext> renewed) {
            this.renewed = renewed;
        }

        private SSLSocketFactory current() {
            return renewed.get().getSocketFactory();
        }

        @Override
        public String[] getDefaultCipherSuites() {
            return current().getDefaultCipherSuites();
        }

        @Override
        public String[] getSupportedCipherSuites() {
            return current().getSupportedCipherSuites();
        }

        @Override
        public Socket createSocket() throws IOException {
            return current().createSocket();
        }

        @Override
        public Socket createSocket(Socket plain, String host, int port, boolean closesPlain) throws IOException {
            return current().createSocket(plain, host, port, closesPlain);
        }

        @Override
        public Socket createSocket(Socket plain, InputStream consumed, boolean closesPlain) throws IOException {
            return current().createSocket(plain, consumed, closesPlain);
        }

        @Override
        public Socket createSocket(String host, int port) throws IOException {
            return current().createSocket(host, port);
        }

        @Override
        public Socket createSocket(String host, int port, InetAddress local, int localPort) throws IOException {
            return current().createSocket(host, port, local, localPort);
        }

        @Override
        public Socket createSocket(InetAddress host, int port) throws IOException {
            return current().createSocket(host, port);
        }

        @Override
        public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) throws IOException {
            return current().createSocket(host, port, local, localPort);
        }
    }
}
