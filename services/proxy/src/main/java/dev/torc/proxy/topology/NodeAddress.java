package dev.torc.proxy.topology;

import dev.torc.nodes.ServerAddress.Host;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Host and port of a node. There is one object for each address, with a small number by which event loops find their
 * connections.
 */
public final class NodeAddress {
    private static final ConcurrentMap<String, NodeAddress> ALL = new ConcurrentHashMap<>();

    private final String host;
    private final int port;
    private final int index;
    private final boolean isName;
    private final AtomicBoolean isRefreshing = new AtomicBoolean();
    private volatile @Nullable InetSocketAddress resolved;
    private volatile boolean isManaged;

    private NodeAddress(String host, int port, int index) {
        this.host = host;
        this.port = port;
        this.index = index;
        try {
            resolved = new InetSocketAddress(InetAddress.ofLiteral(host), port);
        } catch (IllegalArgumentException e) {
            // The host is a name, which lookUp resolves.
        }
        isName = resolved == null;
    }

    public static NodeAddress of(String host, int port) {
        String name = host + ":" + port;
        NodeAddress known = ALL.get(name);
        if (known != null) {
            return known;
        }
        synchronized (ALL) {
            return ALL.computeIfAbsent(name, _ -> new NodeAddress(host, port, ALL.size()));
        }
    }

    /**
     * Parses {@code host:port} or {@code [ipv6]:port}, also {@code ipv6:port} as nodes write it.
     *
     * @throws IllegalArgumentException if the text has another form
     */
    public static NodeAddress parse(String text) {
        Host address = Host.parseAnnounced(text, 0);
        if (address == null) {
            throw new IllegalArgumentException("server, '" + text + "' (expected: host:port)");
        }
        return of(address.name(), address.port());
    }

    /** Returns the address's number, from 0 on. It is never given to another address. */
    public int index() {
        return index;
    }

    /** Whether the proxy's managers have named this address. */
    boolean isManaged() {
        return isManaged;
    }

    void markManaged() {
        isManaged = true;
    }

    public String host() {
        return host;
    }

    public int port() {
        return port;
    }

    /** Resolves the host's name anew. If that fails, the former result stays. Blocks. */
    public void lookUp() {
        if (isName) {
            InetSocketAddress found = new InetSocketAddress(host, port);
            resolved = found.isUnresolved() ? resolved : found;
        }
    }

    /** Starts a {@link #lookUp} in the background, so that later connections follow a name to its new address. */
    public void refresh() {
        if (isName && isRefreshing.compareAndSet(false, true)) {
            Thread.startVirtualThread(() -> {
                try {
                    lookUp();
                } finally {
                    isRefreshing.set(false);
                }
            });
        }
    }

    /** Returns the resolved address, or null if the name is unknown or {@link #lookUp} was never called. */
    public @Nullable InetSocketAddress resolved() {
        return resolved;
    }

    @Override
    public String toString() {
        return new Host(host, port).toString();
    }
}
