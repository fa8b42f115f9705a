package dev.torc.coordination;

import dev.torc.transport.peer.PeerTls;
import dev.torc.transport.peer.PeerTlsMode;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Address and credentials of a cluster's coordination tree.
 *
 * @param servers ZooKeeper's servers, like {@code host1:2181,host2:2181}; a path such as {@code /apps} may follow,
 *     under which everything is stored then
 * @param cluster name of the cluster; its tree is at {@code /torc/NAME}
 * @param tls certificates for servers that lack the cluster's key, or null
 * @param timeoutMillis a server that is silent for two thirds of this time is replaced by another; ZooKeeper's servers
 *     raise it to at least two of their ticks, so {@link EmbeddedZooKeeper} has short ones
 * @param currentPassword returns the cluster password for each new connection; a null password lets anyone who reaches
 *     ZooKeeper read and change the tree
 */
public record CoordinationSettings(
        String servers,
        String cluster,
        @Nullable TlsFiles tls,
        int timeoutMillis,
        Supplier<@Nullable String> currentPassword) {
    /**
     * The default session timeout. Two thirds of it and the time for a new connection are less than a lease of 3 s that
     * is renewed each second.
     */
    public static final int DEFAULT_TIMEOUT_MILLIS = 2_000;

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,99}");

    /** @throws IllegalArgumentException if a value is not as described */
    public CoordinationSettings {
        if (!NAME.matcher(cluster).matches()) {
            throw new IllegalArgumentException(
                    "cluster name '" + cluster + "' (expected: up to 100 letters, digits, dots, dashes, underscores)");
        }
        if (timeoutMillis <= 0) {
            throw new IllegalArgumentException("timeout " + timeoutMillis + " ms (expected: more than 0)");
        }
        ServerList.parse(servers.split("/", 2)[0]);
        PeerTlsMode _ = PeerTlsMode.ofProcess();
    }

    /** Creates settings whose password never changes. */
    public CoordinationSettings(
            String servers, String cluster, @Nullable String password, @Nullable TlsFiles tls, int timeoutMillis) {
        this(servers, cluster, tls, timeoutMillis, () -> password);
    }

    public @Nullable String password() {
        return currentPassword.get();
    }

    public PeerTls peers() {
        return PeerTls.accepting(() -> Stream.ofNullable(password()).toList());
    }

    /** Returns the TLS for a connection to a server, or null for none. Blocks while the server is probed. */
    @Nullable SSLContext tlsFor(InetSocketAddress server) {
        PeerTls peers = peers();
        if (tls != null) {
            return TlsFiles.context(tls, PeerTlsMode.ofProcess() == PeerTlsMode.OFF ? PeerTls.NONE : peers);
        }
        if (!peers.hasKey()
                || !(peers.requestTo(new InetSocketAddress(server.getHostString(), server.getPort()), false)
                        instanceof PeerTls.Request request)) {
            return null;
        }
        SSLContext context = TlsFiles.context(null, peers);
        return request.isRequired() || !PeerProbe.isOlder(server.getHostString(), server.getPort(), context)
                ? context
                : null;
    }

    /** Whether a server's TLS shows that it has another password. Blocks while the server is probed. */
    boolean isPasswordRefusedBy(InetSocketAddress server) {
        return peers().hasKey()
                && tlsFor(server) instanceof SSLContext context
                && PeerProbe.of(server.getHostString(), server.getPort(), context) == PeerProbe.OTHER_PASSWORD;
    }

    /** Returns the servers that are known to refuse the password. */
    public List<String> serversRefusingPassword() {
        return ServerList.parse(addresses()).stream()
                .filter(this::isPasswordRefusedBy)
                .map(InetSocketAddress::getHostString)
                .toList();
    }

    /** Returns settings without a password and TLS, for tests on one machine. */
    public static CoordinationSettings open(String servers, String cluster) {
        return new CoordinationSettings(servers, cluster, null, null, DEFAULT_TIMEOUT_MILLIS);
    }

    /** Returns whether any of the servers accepts connections. Blocks for at most a second per server. */
    public boolean isAnyServerThere() {
        return new ServerList(addresses()).isAnyThere();
    }

    /** Returns the servers' host names that do not resolve. Blocks while they are looked up. */
    public List<String> unresolvedHosts() {
        return new ServerList(addresses()).unresolvedHosts();
    }

    /** Returns the list of servers without the path. */
    String addresses() {
        int slash = servers.indexOf('/');
        return slash < 0 ? servers : servers.substring(0, slash);
    }

    /** Returns the path in ZooKeeper at which this cluster's tree begins. */
    String root() {
        String base = servers.substring(addresses().length());
        return (base.endsWith("/") ? base.substring(0, base.length() - 1) : base) + "/torc/" + cluster;
    }
}
