package dev.torc.transport.tls;

import dev.torc.transport.TlsPolicy;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.security.KeyManagementException;
import java.security.SecureRandom;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLContextSpi;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;

/**
 * Gives a {@link ReloadingTls} context the JDK's form, so that callers and libraries may keep it or its socket factory.
 * The whole context is replaced, not only its keys: a resumed session would go on with the old certificates.
 *
 * <p>Each engine and socket follows the policy, and lists the ALPN protocols, of the moment in which it is made.
 */
final class RenewedContext extends SSLContext {
    RenewedContext(Supplier<SSLContext> renewed, Supplier<TlsPolicy> policy, Supplier<List<String>> protocols) {
        super(
                new Engines(renewed, parameters -> adjust(parameters, policy.get(), protocols.get())),
                renewed.get().getProvider(),
                renewed.get().getProtocol());
    }

    private static SSLParameters adjust(SSLParameters parameters, TlsPolicy policy, List<String> protocols) {
        parameters.setApplicationProtocols(protocols.toArray(String[]::new));
        return policy.equals(TlsPolicy.DEFAULT)
                ? parameters
                : TlsRules.of(policy).restrict(parameters);
    }

    private static final class Engines extends SSLContextSpi {
        private final Supplier<SSLContext> renewed;
        private final UnaryOperator<SSLParameters> policy;

        Engines(Supplier<SSLContext> renewed, UnaryOperator<SSLParameters> policy) {
            this.renewed = renewed;
            this.policy = policy;
        }

        private SSLEngine restricted(SSLEngine engine) {
            engine.setSSLParameters(policy.apply(engine.getSSLParameters()));
            return engine;
        }

        @Override
        protected void engineInit(KeyManager[] keys, TrustManager[] trust, SecureRandom random)
                throws KeyManagementException {
            throw new KeyManagementException("this context takes its keys from files");
        }

        @Override
        protected SSLSocketFactory engineGetSocketFactory() {
            return new Sockets(renewed, policy);
        }

        @Override
        protected SSLServerSocketFactory engineGetServerSocketFactory() {
            throw new UnsupportedOperationException("a server socket would keep its first certificate");
        }

        @Override
        protected SSLEngine engineCreateSSLEngine() {
            return restricted(renewed.get().createSSLEngine());
        }

        @Override
        protected SSLEngine engineCreateSSLEngine(String host, int port) {
            return restricted(renewed.get().createSSLEngine(host, port));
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
        private final Supplier<SSLContext> renewed;
        private final UnaryOperator<SSLParameters> policy;

        Sockets(Supplier<SSLContext> renewed, UnaryOperator<SSLParameters> policy) {
            this.renewed = renewed;
            this.policy = policy;
        }

        private SSLSocketFactory current() {
            return renewed.get().getSocketFactory();
        }

        private Socket restricted(Socket socket) throws IOException {
            SSLSocket encrypted = (SSLSocket) socket;
            try {
                encrypted.setSSLParameters(policy.apply(encrypted.getSSLParameters()));
            } catch (IllegalArgumentException e) { // a value that CONFIG SET is about to take back
                socket.close();
                throw new IOException(e.getMessage(), e);
            }
            return socket;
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
            return restricted(current().createSocket());
        }

        @Override
        public Socket createSocket(Socket plain, String host, int port, boolean closesPlain) throws IOException {
            return restricted(current().createSocket(plain, host, port, closesPlain));
        }

        @Override
        public Socket createSocket(Socket plain, InputStream consumed, boolean closesPlain) throws IOException {
            return restricted(current().createSocket(plain, consumed, closesPlain));
        }

        @Override
        public Socket createSocket(String host, int port) throws IOException {
            return restricted(current().createSocket(host, port));
        }

        @Override
        public Socket createSocket(String host, int port, InetAddress local, int localPort) throws IOException {
            return restricted(current().createSocket(host, port, local, localPort));
        }

        @Override
        public Socket createSocket(InetAddress host, int port) throws IOException {
            return restricted(current().createSocket(host, port));
        }

        @Override
        public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) throws IOException {
            return restricted(current().createSocket(host, port, local, localPort));
        }
    }
}
