package dev.torc.copy;

import dev.torc.nodes.Cluster;
import dev.torc.nodes.NodeClient;
import dev.torc.protocol.client.InfoReply;
import dev.torc.protocol.client.RespValue;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Turns compression on at a Torc target that has no room for the plain form of a compressed source. */
public final class TargetCompression {
    /** Allows for the overhead of entries, and for uneven shards. */
    private static final double MARGIN = 1.5;

    private static final String REASON = "The data was compressed at its source, and may not fit otherwise. ";
    private static final Pattern PROXIED_SHARD = Pattern.compile("primary=(.+):(\\d{1,5}),replicas=.*");
    private static final int ANSWER_MS = 2_000;

    private TargetCompression() {}

    public static void follow(Cluster source, Cluster target, Consumer<String> messages) throws IOException {
        long usedBytes = 0;
        long savedBytes = 0;
        for (Node node : primaries(source, _ -> {})) {
            try (NodeClient client = source.access().connect(node)) {
                InfoReply info = client.info("memory", "compression");
                usedBytes += info.number("used_memory");
                savedBytes += info.number("compression_plain_bytes") - info.number("compression_stored_bytes");
            }
        }
        if (savedBytes > 0) {
            prepare(target, usedBytes + savedBytes, messages);
        }
    }

    /** Reports each change and refusal. Replicas need nothing, because they follow their primary's data. */
    public static void prepare(Cluster target, long plainBytes, Consumer<String> messages) throws IOException {
        List<Node> primaries = primaries(
                target,
                problem -> messages.accept(REASON
                        + "Run 'torc cluster config set compression yes', because the nodes behind the proxy cannot be checked: "
                        + problem));
        for (Node node : primaries) {
            try (NodeClient client = target.access().connect(node)) {
                InfoReply info = client.info("server", "memory", "compression");
                long limit = info.number("maxmemory");
                boolean fits =
                        limit == 0 || info.number("used_memory") + MARGIN * plainBytes / primaries.size() < limit;
                if (!fits && info.version().startsWith("torc") && info.number("compression_enabled") == 0) {
                    RespValue reply = client.attempt("CONFIG", "SET", "compression", "yes");
                    messages.accept(REASON
                            + (reply.isError()
                                    ? "Set 'compression yes' on " + node.address() + ", which refused CONFIG SET"
                                    : "Turned compression on at " + node.address()));
                }
            }
        }
    }

    /** A proxy has no data of its own, so this returns the primaries behind it, or none if they do not let us in. */
    private static List<Node> primaries(Cluster cluster, Consumer<String> problems) throws IOException {
        List<Node> named = cluster.now().primaries();
        if (named.size() != 1) {
            return named;
        }
        InfoReply info;
        try (NodeClient client = cluster.access().connect(named.getFirst())) {
            info = client.info("server", "proxy");
        }
        if (!info.text("torc_role").equals("proxy")) {
            return named;
        }
        List<Node> behind = new ArrayList<>();
        for (String field : info.fields().values()) {
            Matcher shard = PROXIED_SHARD.matcher(field);
            if (shard.matches()) {
                behind.add(cluster.access().node(shard.group(1), Integer.parseInt(shard.group(2))));
            }
        }
        if (behind.isEmpty()) {
            problems.accept("it names none");
        }
        for (Node node : behind) {
            try (NodeClient client = cluster.access().connect(node, ANSWER_MS)) {
                client.call("INFO", "memory");
            } catch (IOException e) {
                problems.accept(String.valueOf(e.getMessage()));
                return List.of();
            }
        }
        return behind;
    }
}
