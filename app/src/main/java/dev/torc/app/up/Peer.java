package dev.torc.app.up;

import dev.torc.coordination.LinkProbe;
import dev.torc.nodes.ServerAddress.Host;
import dev.torc.topology.Node;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * A machine's address. Its internal ports follow the one for applications.
 *
 * @param host a name or an IP address, without brackets
 */
record Peer(String host, int port) implements Comparable<Peer> {
    static final int DEFAULT_PORT = 6379;
    static final int INTERNAL_PORTS = 5;

    Peer {
        if (port < 1 || port + INTERNAL_PORTS > 65_535) {
            throw new IllegalArgumentException("port " + port + " (expected: 1 to " + (65_535 - INTERNAL_PORTS) + ")");
        }
    }

    static Peer parse(String text, int defaultPort) {
        Host address = Host.parse(text.strip().toLowerCase(Locale.ROOT), defaultPort);
        if (address == null) {
            throw new IllegalArgumentException(
                    "peer '" + text + "' (expected: HOST or HOST:PORT, with IPv6 addresses in brackets)");
        }
        return new Peer(address.name(), address.port());
    }

    static Peer of(Node node) {
        return new Peer(node.host(), Math.max(node.port(), node.tlsPort()) - 1);
    }

    int nodePort() {
        return port + 1;
    }

    int greetingPort() {
        return port + 2;
    }

    int managerPort() {
        return port + 3;
    }

    private int quorumPort() {
        return port + 4;
    }

    int electionPort() {
        return port + INTERNAL_PORTS;
    }

    /** Returns its entry in the managers' list. */
    String manager() {
        return at(managerPort()) + ":" + quorumPort() + ":" + electionPort();
    }

    String at(int anyPort) {
        return new Host(host, anyPort).toString();
    }

    boolean isLoopback() {
        return host.equals("localhost") || host.startsWith("127.") || host.equals("::1");
    }

    boolean isThisMachine() {
        try {
            for (InetAddress address : InetAddress.getAllByName(host)) {
                if (address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null) {
                    return true;
                }
            }
            return false;
        } catch (IOException _) {
            return false; // the greeting reports a name that does not resolve
        }
    }

    boolean accepts(int anyPort) {
        return LinkProbe.of(host, anyPort) == LinkProbe.ACCEPTED;
    }

    /** Probes the internal ports. The quorum port may refuse, because only ZooKeeper's leader listens there. */
    List<Integer> blockedPorts() {
        return IntStream.rangeClosed(nodePort(), electionPort())
                .filter(each ->
                        each == quorumPort() ? LinkProbe.of(host, each) == LinkProbe.UNREACHABLE : !accepts(each))
                .boxed()
                .toList();
    }

    boolean runs(Node node) {
        return node.host().equals(host) && Math.max(node.port(), node.tlsPort()) == nodePort();
    }

    @Override
    public int compareTo(Peer other) {
        return toString().compareTo(other.toString());
    }

    @Override
    public String toString() {
        return at(port);
    }
}
