package dev.torc.transport;

import java.net.InetAddress;
import java.net.InetSocketAddress;

/**
 * What never changes of a connection. {@link Connection} explains the components.
 *
 * @param outgoing whether this server opened the connection, so that the peer is no client
 */
public record SocketInfo(
        int fd, String remoteAddress, String localAddress, boolean local, boolean unix, boolean outgoing, boolean tls) {
    /** Returns 0 for a Unix socket or an outgoing connection. */
    public int localPort() {
        return Integer.parseInt(localAddress, localAddress.lastIndexOf(':') + 1, localAddress.length(), 10);
    }

    /** Describes a connection to another server. */
    public static SocketInfo to(InetSocketAddress server, int fd, boolean tls) {
        InetAddress host = server.getAddress();
        return new SocketInfo(
                fd, AddressText.of(host, server.getPort()), "?:0", host.isLoopbackAddress(), false, true, tls);
    }
}
