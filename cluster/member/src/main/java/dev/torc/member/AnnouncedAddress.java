package dev.torc.member;

import dev.torc.coordination.Managers;
import dev.torc.settings.ClusterSettings;
import dev.torc.settings.Settings;
import dev.torc.settings.TlsSettings;
import dev.torc.topology.MalformedException;
import dev.torc.topology.Node;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The address at which clients and other nodes reach this one. It comes from the settings, or is the one that this
 * machine uses to connect to its managers.
 */
record AnnouncedAddress(String host, int port, int tlsPort) {
    static AnnouncedAddress of(ClusterSettings settings, TlsSettings tls, int port) throws IOException {
        String announced = settings.announceIp.value();
        int announcedPort = settings.announcePort.intValue();
        int announcedTlsPort = settings.announceTlsPort.intValue();
        return new AnnouncedAddress(
                announced.isEmpty() ? towards(settings.managers.value()) : announced,
                announcedPort != 0 ? announcedPort : port,
                announcedTlsPort != 0 ? announcedTlsPort : tls.port.intValue());
    }

    /** Returns whether protected mode refuses clients of other machines at this address. It is on by default. */
    static boolean isRefusedToOthers(String host, Settings settings) {
        boolean isLocal = host.startsWith("127.") || host.equals("::1") || host.equals("localhost");
        return !isLocal
                && settings.network.protectedMode.isOn()
                && settings.security.requirePass.value().isEmpty();
    }

    /** Thrown while the managers cannot be reached, because a name cannot be looked up or the network is down. */
    static final class NotYetKnownException extends IOException {
        NotYetKnownException(String message, @Nullable Throwable cause) {
            super(message, cause);
        }
    }

    /** @throws IOException if the setting is not a list of managers */
    static List<Managers.Address> checkManagers(String managers) throws IOException {
        String servers = managers.indexOf('/') < 0 ? managers : managers.substring(0, managers.indexOf('/'));
        try {
            return Managers.parse(servers).addresses();
        } catch (IllegalArgumentException e) {
            throw new IOException("cluster-managers: " + e.getMessage(), e);
        }
    }

    /**
     * Returns the address that this machine uses to connect to the first reachable manager. Connecting a datagram
     * socket sends nothing: the system only chooses a route.
     *
     * @throws NotYetKnownException if no manager is reachable now
     */
    static String towards(String managers) throws IOException {
        Exception problem = null;
        for (Managers.Address manager : checkManagers(managers)) {
            try (DatagramSocket socket = new DatagramSocket()) {
                socket.connect(new InetSocketAddress(InetAddress.getByName(manager.host()), manager.clientPort()));
                return socket.getLocalAddress().getHostAddress();
            } catch (IOException | IllegalArgumentException | UncheckedIOException e) {
                problem = e;
            }
        }
        throw new NotYetKnownException(
                "no address for this node on the way to its managers: " + problem
                        + " (expected: cluster-announce-ip, or a manager that can be reached)",
                problem);
    }

    Node node(String id, long start, String zone, String hostname) throws IOException {
        try {
            return new Node(id, start, host, port, tlsPort, zone, hostname);
        } catch (MalformedException e) {
            throw new IOException("cluster-announce-ip, cluster-announce-hostname, zone: " + e.getMessage(), e);
        }
    }
}
