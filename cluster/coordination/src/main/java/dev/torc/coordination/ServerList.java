package dev.torc.coordination;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.apache.zookeeper.client.ConnectStringParser;

/** ZooKeeper's servers, which are tried in turn. Not thread-safe. */
final class ServerList {
    private static final int PROBE_MILLIS = 1_000;

    /** Long enough for the other servers to elect a leader. */
    private static final long AVOID_NANOS = 2_000_000_000L;

    private final List<InetSocketAddress> servers;
    private final String text;
    private int next;
    private int avoided = -1;
    private long avoidedSinceNanos;

    /** @throws IllegalArgumentException if the text is not a list of servers */
    ServerList(String addresses) {
        text = addresses;
        servers = parse(addresses);
        next = ThreadLocalRandom.current().nextInt(servers.size()); // a random start spreads clients over the servers
        // Resolves every name now, because DNS may be down by the time that another server is needed.
        servers.forEach(server -> Thread.startVirtualThread(() -> {
            var _ = new InetSocketAddress(server.getHostString(), server.getPort());
        }));
    }

    /** @throws IllegalArgumentException if the text names no server, or is no list of addresses */
    static List<InetSocketAddress> parse(String addresses) {
        String expected = " (expected: host1:2181,host2:2181)";
        List<InetSocketAddress> servers;
        try {
            servers = new ConnectStringParser(addresses).getServerAddresses();
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("servers '" + addresses + "'" + expected, e);
        }
        if (servers.isEmpty()) {
            throw new IllegalArgumentException("no ZooKeeper server is named" + expected);
        }
        return servers;
    }

    /** Returns whether any server accepts connections. Blocks for at most a second per server. */
    boolean isAnyThere() {
        return servers.stream().anyMatch(ServerList::isThere);
    }

    /** Returns the host names that do not resolve. Blocks while they are looked up. */
    List<String> unresolvedHosts() {
        return servers.stream()
                .map(InetSocketAddress::getHostString)
                .distinct()
                .filter(host -> new InetSocketAddress(host, 0).isUnresolved())
                .toList();
    }

    private static boolean isThere(InetSocketAddress server) {
        try (Socket probe = new Socket()) {
            probe.connect(new InetSocketAddress(server.getHostString(), server.getPort()), PROBE_MILLIS);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns the next server. Its name is not looked up yet. */
    InetSocketAddress next() {
        next = (next + 1) % servers.size();
        return servers.get(next);
    }

    /** Like {@link #next()}, but skips the server that has just been silent. */
    InetSocketAddress next(long nowNanos) {
        InetSocketAddress server = next();
        return next == avoided && nowNanos - avoidedSinceNanos < AVOID_NANOS ? next() : server;
    }

    /** Notes that the server that was returned last did not answer in time. */
    void avoidLast(long nowNanos) {
        avoided = next;
        avoidedSinceNanos = nowNanos;
    }

    @Override
    public String toString() {
        return text;
    }
}
