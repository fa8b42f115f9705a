package dev.torc.nodes;

import dev.torc.protocol.client.RespValue;
import dev.torc.topology.Node;
import dev.torc.topology.Topology;
import java.io.IOException;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Asks a server of a Torc or Redis cluster for the primary of each slot. A server without a cluster has all slots. */
public final class AskedOwners implements Owners {
    private static final Pattern ADDRESS = Pattern.compile("(.+):([0-9]{1,5})");
    private static final int ANSWER_MS = 10_000;

    private final NodeAccess access;
    private final @Nullable String group;

    /** The server to ask; of a group the Sentinel that knows it. */
    private final Node first;

    private Set<Node> known;
    private boolean isCluster;

    public AskedOwners(NodeAccess access, String host, int port) {
        this(access, host, port, null);
    }

    /** @param group that a Sentinel at this address knows by this name; null: the address is a server's own */
    public AskedOwners(NodeAccess access, String host, int port, @Nullable String group) {
        this.access = access;
        this.group = group;
        this.first = node(host, port);
        this.known = Set.of(first);
    }

    /** @throws IllegalArgumentException if the address is not {@code HOST:PORT} */
    public static AskedOwners at(NodeAccess access, String address) {
        Matcher parts = ADDRESS.matcher(address);
        if (!parts.matches() || Integer.parseInt(parts.group(2)) > 65_535) {
            throw new IllegalArgumentException(address + " (expected: HOST:PORT)");
        }
        return new AskedOwners(access, parts.group(1), Integer.parseInt(parts.group(2)));
    }

    /** Creates a node from a reply. Servers name ports of the kind at which they are asked: with TLS or without. */
    private Node node(String host, int port) {
        return access.tls() == null
                ? new Node("server", 1, host, port, 0, "", "")
                : new Node("server", 1, host, 0, port, "", "");
    }

    /** Returns the primaries that had slots when the cluster was asked last. */
    public List<Node> primaries() {
        return List.copyOf(known);
    }

    /** Whether the server that was asked last is in a cluster. */
    public boolean isCluster() {
        return isCluster;
    }

    /** Asks any known server, since the first one may have failed. */
    @Override
    public Table now() throws IOException {
        if (group != null) {
            Node primary = primaryOf(group);
            try (NodeClient client = access.connect(primary, ANSWER_MS)) {
                return table(primary, client);
            }
        }
        Set<Node> asked = new LinkedHashSet<>(known);
        asked.add(first);
        IOException problem = new IOException("nobody was asked");
        for (Node node : asked) {
            try (NodeClient client = access.connect(node, ANSWER_MS)) {
                return table(node, client);
            } catch (IOException e) {
                problem = e;
            }
        }
        throw problem;
    }

    private Node primaryOf(String name) throws IOException {
        try (NodeClient sentinel = new NodeAccess(null, access.tls()).connect(first, ANSWER_MS)) {
            RespValue address = sentinel.call("SENTINEL", "GET-MASTER-ADDR-BY-NAME", name);
            if (address.isNull()) {
                throw new IOException(sentinel.address() + ": no group '" + name + "' (expected: a name that this"
                        + " Sentinel monitors)");
            }
            return node(address.item(0).text(), Integer.parseInt(address.item(1).text()));
        }
    }

    private static int slot(RespValue value) throws IOException {
        long slot = value.integer();
        if (slot < 0 || slot >= Topology.SLOTS) {
            throw new IOException("slot " + slot + " (expected: 0 to " + (Topology.SLOTS - 1) + ")");
        }
        return (int) slot;
    }

    /** Returns whether a server that has refused CLUSTER SLOTS is in no cluster. */
    private static boolean isAlone(NodeClient client, RefusedException refusal) throws IOException {
        if (refusal.error().contains("cluster support disabled")
                || refusal.error().startsWith("ERR unknown command")) {
            return true;
        }
        try {
            RespValue mode = client.call("HELLO", "2").get("mode"); // needs no rights
            return mode == null || !mode.text().equals("cluster");
        } catch (RefusedException e) {
            return !refusal.isUnready() && !e.isUnready();
        }
    }

    private Table table(Node asked, NodeClient client) throws IOException {
        @Nullable Node[] owners = new @Nullable Node[Topology.SLOTS];
        try {
            for (RespValue range : client.call("CLUSTER", "SLOTS").items()) {
                RespValue primary = range.item(2);
                String host = primary.item(0).isNull() ? "" : primary.item(0).text();
                Node owner = node(
                        host.isEmpty() ? asked.host() : host,
                        Math.toIntExact(primary.item(1).integer()));
                int first = slot(range.item(0));
                int last = slot(range.item(1));
                Arrays.fill(owners, first, Math.max(first, last + 1), owner);
            }
            isCluster = true;
        } catch (RefusedException e) {
            if (!isAlone(client, e)) {
                throw e;
            }
            isCluster = false;
            Arrays.fill(owners, asked);
        }
        Set<Node> primaries = new LinkedHashSet<>();
        for (Node owner : owners) {
            if (owner == null) {
                throw new IOException(client.address() + ": its cluster has slots that nobody serves");
            }
            primaries.add(owner);
        }
        known = primaries;
        return slot -> {
            Node owner = owners[slot];
            return owner == null ? asked : owner;
        };
    }
}
