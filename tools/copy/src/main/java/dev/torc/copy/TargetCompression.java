package dev.torc.copy;

import dev.torc.nodes.Cluster;
import dev.torc.nodes.NodeClient;
import dev.torc.protocol.client.InfoReply;
import dev.torc.protocol.client.RespValue;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/** Turns compression on at a Torc target that has no room for the plain form of a compressed source. */
public final class TargetCompression {
    /** Allows for the overhead of entries, and for uneven shards. */
    private static final double MARGIN = 1.5;

    private TargetCompression() {}

    public static void follow(Cluster source, Cluster target, Consumer<String> messages) throws IOException {
        long usedBytes = 0;
        long savedBytes = 0;
        for (Node node : source.now().primaries()) {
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
        List<Node> primaries = target.now().primaries();
        for (Node node : primaries) {
            try (NodeClient client = target.access().connect(node)) {
                InfoReply info = client.info("server", "memory", "compression");
                long limit = info.number("maxmemory");
                boolean fits =
                        limit == 0 || info.number("used_memory") + MARGIN * plainBytes / primaries.size() < limit;
                if (!fits && info.version().startsWith("torc") && info.number("compression_enabled") == 0) {
                    RespValue reply = client.attempt("CONFIG", "SET", "compression", "yes");
                    messages.accept("The data was compressed at its source, and may not fit otherwise. "
                            + (reply.isError()
                                    ? "Set 'compression yes' on " + node.address() + ", which refused CONFIG SET"
                                    : "Turned compression on at " + node.address()));
                }
            }
        }
    }
}
