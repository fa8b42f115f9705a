package dev.torc.nodes;

import dev.torc.protocol.client.RespValue;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Finds the shards behind Torc's proxy, for tools that read each primary's feed. With one shard, a session serves that.
 *
 * @param ifHidden is told if the nodes cannot be used. Unless it throws, the proxy counts as a single server
 */
public record BehindProxy(Hidden ifHidden) implements Cluster.Lookup {
    private static final Pattern PRIMARY = Pattern.compile("(?m)^shard[0-9]+:primary=(.+):([0-9]{1,5}),replicas=");
    private static final int ANSWER_MS = 10_000;
    private static final int ASKED_MAX = 3;

    @FunctionalInterface
    public interface Hidden {
        void accept(String problem) throws IOException;
    }

    /** Returns the primaries that the {@code proxy} section of INFO names: a cluster's, or the servers of pools. */
    public static List<ServerAddress.Host> primaries(String info) {
        return PRIMARY.matcher(info)
                .results()
                .map(line -> new ServerAddress.Host(line.group(1), Integer.parseInt(line.group(2))))
                .toList();
    }

    @Override
    public SlotMap ask(NodeAccess access, Node node) throws IOException {
        List<ServerAddress.Host> primaries;
        try (NodeClient client = access.link(node, ANSWER_MS)) {
            if (client.slots() instanceof RespValue slots) {
                return SlotMap.of(slots, node);
            }
            RespValue info = client.attempt("INFO", "proxy");
            primaries = info.isError() || info.isNull() ? List.of() : primaries(info.text());
        }
        return primaries.size() > 1 ? askAny(access, node, primaries) : SlotMap.alone(node);
    }

    private SlotMap askAny(NodeAccess access, Node proxy, List<ServerAddress.Host> primaries) throws IOException {
        String problem = "";
        for (ServerAddress.Host primary : primaries.subList(0, Math.min(primaries.size(), ASKED_MAX))) {
            try {
                SlotMap map = Cluster.ask(access, NodeAccess.node(primary, access.tls() != null));
                return map.isCluster() ? map : SlotMap.alone(proxy);
            } catch (IOException e) {
                problem = primary + " cannot be used (" + e.getMessage() + ")";
            }
        }
        ifHidden.accept(proxy.address() + " is a proxy for several shards, and its node " + problem
                + ". Use the admin password, from a machine that reaches the nodes");
        return SlotMap.alone(proxy);
    }
}
