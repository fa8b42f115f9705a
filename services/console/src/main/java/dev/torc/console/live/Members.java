package dev.torc.console.live;

import dev.torc.nodes.BehindProxy;
import dev.torc.nodes.NodeAccess;
import dev.torc.nodes.NodeClient;
import dev.torc.nodes.RefusedException;
import dev.torc.nodes.ServerAddress;
import dev.torc.protocol.client.RespValue;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The nodes by shard, as one of them knows them.
 *
 * @param isCluster false for a server, which is a single shard with all slots
 * @param spares nodes in no shard
 * @param isBehindProxy whether a proxy named the nodes
 * @param caveat says which address to use if the asked one hides a cluster; otherwise empty
 */
record Members(boolean isCluster, List<Shard> shards, List<Member> spares, boolean isBehindProxy, String caveat) {
    private static final Pattern REPLICA = Pattern.compile("slave[0-9]+:ip=(.+),port=([0-9]{1,5}),state=.*");
    private static final int ANSWER_MS = 2_000;
    private static final int LAST_SLOT = 16_383;

    Members(boolean isCluster, List<Shard> shards, List<Member> spares, boolean isBehindProxy) {
        this(isCluster, shards, spares, isBehindProxy, "");
    }

    /**
     * A primary and its replicas.
     *
     * @param slots first and last slot of each range
     * @param nodes the primary first
     */
    record Shard(List<List<Integer>> slots, List<Member> nodes) {
        /** Returns the primary's figures with the reads of the replicas, or null if the primary has none. */
        @Nullable Figures figures(Function<Node, @Nullable Figures> ofNode) {
            Figures all = nodes.isEmpty() ? null : ofNode.apply(nodes.getFirst().node);
            for (int i = 1; all != null && i < nodes.size(); i++) {
                if (ofNode.apply(nodes.get(i).node) instanceof Figures replica) {
                    all = all.withReplica(replica);
                }
            }
            return all;
        }
    }

    /** @param health as CLUSTER SHARDS has it: online, failed or loading */
    record Member(Node node, boolean isPrimary, String health) {}

    /** Returns the nodes of all shards. */
    List<Member> inShards() {
        return shards.stream().flatMap(shard -> shard.nodes().stream()).toList();
    }

    /**
     * Leaves out a server's replicas whose addresses lead to the server itself, so that it counts once. The client port
     * of {@code torc up} names the client ports of the other machines.
     *
     * @param runId returns a node's {@code run_id}, or nothing if it is not known
     */
    Members withoutAliases(Function<Node, String> runId) {
        if (isCluster) {
            return this;
        }
        Set<String> seen = new HashSet<>();
        List<Member> nodes = inShards().stream()
                .filter(member -> runId.apply(member.node).isEmpty() || seen.add(runId.apply(member.node)))
                .toList();
        return new Members(false, List.of(new Shard(shards.getFirst().slots, nodes)), spares, isBehindProxy, caveat);
    }

    /** Asks a node for the others. */
    static Members ask(NodeAccess access, Node asked, NodeClient client) throws IOException {
        List<Shard> shards = new ArrayList<>();
        try {
            List<Member> spares = new ArrayList<>();
            for (RespValue reply : client.call("CLUSTER", "SHARDS").items()) {
                Shard shard = shard(access, asked, reply);
                if (shard.slots.isEmpty() && shard.nodes.size() == 1) {
                    spares.addAll(shard.nodes); // a node alone, as far as others know
                } else {
                    shards.add(shard);
                }
            }
            return new Members(true, shards, spares, false);
        } catch (RefusedException e) {
            String info = client.call("INFO", "server", "replication", "proxy").text();
            if (e.isForTheMoment() && info.contains("_mode:cluster")) {
                throw e;
            }
            if (info.contains("torc_role:proxy")) {
                return behind(access, asked, info);
            }
            boolean mayBeSession = info.contains("torc_version:") && info.contains("_mode:standalone");
            return mayBeSession && nodeOfSession(client) instanceof String node
                    ? hiding(access, asked, node)
                    : alone(access, asked, info);
        }
    }

    /**
     * Returns the address of the cluster node at which a proxy has opened this session, as port 6379 of {@code torc up}
     * does. Returns null for a standalone server, or if the user may not read the settings, which alone tell them
     * apart.
     */
    private static @Nullable String nodeOfSession(NodeClient client) throws IOException {
        RespValue settings =
                client.attempt("CONFIG", "GET", "cluster-managers", "cluster-announce-ip", "port", "tls-port");
        if (settings.isError() || text(settings, "cluster-managers").isEmpty()) {
            return null;
        }
        String host = text(settings, "cluster-announce-ip");
        int port = Integer.parseInt(text(settings, text(settings, "port").equals("0") ? "tls-port" : "port"));
        return new ServerAddress.Host(host.isEmpty() ? "HOST" : host, port).toString();
    }

    /** Returns an address that hides the nodes behind it as one server, with a caveat that names one of them. */
    private static Members hiding(NodeAccess access, Node asked, String node) {
        String caveat = "The cluster's state is unknown here, because " + asked.address()
                + " is a port for applications, which hides the nodes. To see the state and to change the cluster, run"
                + " 'torc console --server " + node + "' and log in with the admin password.";
        return new Members(false, alone(access, asked, "").shards, List.of(), false, caveat);
    }

    /** Returns the nodes that a proxy names: those of a cluster, or the servers of its pools. */
    private static Members behind(NodeAccess access, Node proxy, String info) {
        List<Shard> shards = new ArrayList<>();
        for (ServerAddress.Host primary : BehindProxy.primaries(info)) {
            Node node = node(access, primary.name(), primary.port(), "", "");
            if (shards.isEmpty()) {
                try (NodeClient client = access.connect(node, ANSWER_MS)) {
                    Members members = ask(access, node, client);
                    if (members.isCluster) {
                        return new Members(true, members.shards, members.spares, true);
                    }
                } catch (IOException e) {
                    return hiding(access, proxy, node.address()); // the nodes do not know the proxy's users
                }
            }
            shards.add(new Shard(List.of(), List.of(new Member(node, true, "online"))));
        }
        return shards.isEmpty() ? alone(access, proxy, "") : new Members(true, shards, List.of(), true);
    }

    private static Members alone(NodeAccess access, Node asked, String replication) {
        List<Member> nodes = new ArrayList<>();
        nodes.add(new Member(asked, !replication.contains("role:slave"), "online"));
        replication.lines().forEach(line -> {
            Matcher parts = REPLICA.matcher(line);
            if (parts.matches()) {
                Node node = node(access, parts.group(1), Integer.parseInt(parts.group(2)), "", "");
                nodes.add(new Member(node, false, "online"));
            }
        });
        List<Member> distinct = nodes.stream().distinct().toList(); // replicas behind NAT may share an address
        return new Members(false, List.of(new Shard(List.of(List.of(0, LAST_SLOT)), distinct)), List.of(), false);
    }

    /** @param name empty if the node was not named */
    private static Node node(NodeAccess access, String host, int port, String zone, String name) {
        String id = name.isEmpty() ? "at_" + (host + "_" + port).replaceAll("[^A-Za-z0-9_-]", "_") : name;
        return access.tls() == null
                ? new Node(id, 1, host, port, 0, zone, "")
                : new Node(id, 1, host, 0, port, zone, "");
    }

    private static Shard shard(NodeAccess access, Node asked, RespValue shard) throws IOException {
        List<List<Integer>> slots = new ArrayList<>();
        RespValue ranges = shard.get("slots");
        for (int i = 0; ranges != null && i + 1 < ranges.items().size(); i += 2) {
            slots.add(List.of(
                    (int) ranges.item(i).integer(), (int) ranges.item(i + 1).integer()));
        }
        List<Member> nodes = new ArrayList<>();
        RespValue listed = shard.get("nodes");
        for (RespValue node : listed == null ? List.<RespValue>of() : listed.items()) {
            String host = text(node, "ip");
            boolean isPlain = access.tls() == null
                    && (node.get("port") != null || !access.peers().hasKey());
            String port = text(node, isPlain ? "port" : "tls-port");
            Member member = new Member(
                    node(
                            access,
                            host.isEmpty() ? asked.host() : host,
                            port.isEmpty() ? 0 : Integer.parseInt(port),
                            text(node, "availability-zone"),
                            text(node, "id")),
                    text(node, "role").equals("master"),
                    text(node, "health"));
            nodes.add(member.isPrimary ? 0 : nodes.size(), member);
        }
        return new Shard(slots, nodes);
    }

    private static String text(RespValue map, String field) throws IOException {
        RespValue value = map.get(field);
        return value == null || value.isNull() ? "" : value.text();
    }
}
