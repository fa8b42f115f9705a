package dev.torc.copy;

import dev.torc.nodes.Cluster;
import dev.torc.nodes.NodeClient;
import dev.torc.protocol.client.InfoReply;
import dev.torc.protocol.client.RespValue;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/** Tells a Torc target that the source compresses its data. A proxy passes that on to all primaries. */
public final class TargetCompression {
    /** Allows for the overhead of entries, and for uneven shards. */
    private static final double MARGIN = 1.5;

    private static final String REASON = "The data was compressed at its source, and may not fit otherwise. ";

    private TargetCompression() {}

    public static void follow(Cluster source, Cluster target, Consumer<String> messages) throws IOException {
        long usedBytes = 0;
        long savedBytes = 0;
        boolean isOn = false;
        for (Node node : source.now().primaries()) {
            try (NodeClient client = source.access().connect(node)) {
                InfoReply info = client.info("memory", "compression");
                isOn |= info.number("compression_enabled") == 1;
                usedBytes += info.number("used_memory");
                savedBytes += info.number("compression_plain_bytes") - info.number("compression_stored_bytes");
            }
        }
        if (isOn || savedBytes > 0) {
            prepare(target, usedBytes + savedBytes, messages);
        }
    }

    /**
     * Reports the outcome where the plain data may not fit. Replicas need nothing, because they follow their primary's
     * data.
     */
    public static void prepare(Cluster target, long plainBytes, Consumer<String> messages) throws IOException {
        List<Node> primaries = target.now().primaries();
        for (Node node : primaries) {
            try (NodeClient client = target.access().connect(node)) {
                InfoReply info = client.info("server", "memory", "compression");
                if (!info.isTorc()) {
                    continue;
                }
                RespValue reply = client.attempt("ENTRY", "COMPRESSED");
                long limit = info.number("maxmemory");
                boolean fits =
                        limit == 0 || info.number("used_memory") + MARGIN * plainBytes / primaries.size() < limit;
                if (!fits && info.number("compression_enabled") == 0) {
                    messages.accept(REASON
                            + (reply.isError()
                                    ? "Set 'compression auto' on the target, because " + node.address()
                                            + " refused ENTRY COMPRESSED: " + reply.text()
                                    : node.address() + " will compress it as needed"));
                }
            }
        }
    }
}
