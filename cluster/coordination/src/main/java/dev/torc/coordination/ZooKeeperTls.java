package dev.torc.coordination;

import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.Objects;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.server.ServerCnxn;
import org.apache.zookeeper.server.auth.X509AuthenticationProvider;
import org.jspecify.annotations.Nullable;

/**
 * Hands Torc's TLS context to ZooKeeper's servers and clients. ZooKeeper's own reloading misses the swapped link of a
 * Kubernetes secret, and it cannot read the form of keys that cert-manager writes.
 *
 * <p>ZooKeeper creates these classes by name, without arguments. So all sessions of a process use the same context, the
 * last, and so do all of its servers.
 */
public final class ZooKeeperTls implements Supplier<SSLContext> {
    /** The end of ZooKeeper's property that names this class. */
    static final String PROPERTY = "context.supplier.class";

    private static volatile @Nullable SSLContext ofSessions;
    private static volatile @Nullable SSLContext ofServers;

    /** Lets new sessions use a context, and returns the value for {@link #PROPERTY}. */
    static String useInSessions(SSLContext context) {
        ofSessions = context;
        return ZooKeeperTls.class.getName();
    }

    static String useInServers(SSLContext context) {
        ofServers = context;
        return Servers.class.getName();
    }

    /**
     * Returns the value for ZooKeeper's property {@code ssl.ciphersuites}: all that Java offers, so that only a policy
     * narrows them. ZooKeeper's default lacks ChaCha20, which may be all that a node's {@code tls-ciphersuites} allows.
     */
    static String suites(SSLContext of) {
        return String.join(",", of.getDefaultSSLParameters().getCipherSuites());
    }

    @Override
    public SSLContext get() {
        return Objects.requireNonNull(ofSessions);
    }

    /** Supplies the servers' context. */
    public static final class Servers implements Supplier<SSLContext> {
        @Override
        public SSLContext get() {
            return Objects.requireNonNull(ofServers);
        }
    }

    /**
     * Names a client by the certificate that the handshake has checked. ZooKeeper's provider would check it once more,
     * against the authorities that it has read at its start.
     */
    public static final class CheckedClients extends X509AuthenticationProvider {
        public CheckedClients() {
            super(null, null);
        }

        @Override
        public Code handleAuthentication(ServerCnxn connection, byte[] unused) {
            Certificate[] chain = connection.getClientCertificateChain();
            if (chain == null || chain.length == 0) {
                return Code.AUTHFAILED;
            }
            connection.addAuthInfo(new Id(getScheme(), getClientId((X509Certificate) chain[0])));
            return Code.OK;
        }
    }
}
