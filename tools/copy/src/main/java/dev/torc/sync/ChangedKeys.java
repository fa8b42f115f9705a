package dev.torc.sync;

import dev.torc.copy.Copier;
import dev.torc.nodes.Cluster;
import dev.torc.nodes.ClusterClient;
import dev.torc.nodes.NodeClient;
import dev.torc.nodes.RefusedException;
import dev.torc.protocol.client.InfoReply;
import dev.torc.protocol.client.RespValue;
import dev.torc.topology.Node;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Collects the names of the keys that change at a target, whoever writes them. CLIENT TRACKING tells them. */
final class ChangedKeys implements AutoCloseable {
    private static final long KEYS_MAX =
            Math.min(1_000_000, Runtime.getRuntime().maxMemory() / 1_000);

    /** Statistics of the command that changes any key without a message from Redis. */
    private static final Pattern ANY_KEY = Pattern.compile("cmdstat_swapdb");

    /** Statistics of the commands that change a stream's groups or settings without a message from Redis. */
    private static final Pattern ANY_STREAM =
            Pattern.compile("cmdstat_x(ack|nack|autoclaim|claim|group|readgroup|setid|cfgset|idmp).*");

    private final ClusterClient target;

    /** Null while any key may have changed. */
    private @Nullable Set<String> names;

    /** The statistics of commands at each primary. */
    private List<InfoReply> statistics = List.of();

    private boolean haveStreamsChanged;

    private boolean areTold = true;

    ChangedKeys(Cluster cluster) {
        target = new ClusterClient(cluster, Copier.PATIENCE, this::connect);
    }

    private NodeClient connect(Node primary) throws IOException {
        names = null;
        NodeClient client = target.cluster().access().connect(primary);
        client.onPush(this::hear);
        try {
            client.call("HELLO", "3");
            client.call("CLIENT", "TRACKING", "ON", "BCAST");
        } catch (RefusedException e) {
            areTold = false;
        }
        return client;
    }

    private void hear(RespValue push) {
        try {
            RespValue keys = push.item(1); // null after a flush or an invalidated tag
            if (names == null || keys.isNull() || names.size() > KEYS_MAX) {
                names = null;
                return;
            }
            for (RespValue key : keys.items()) {
                names.add(new String(Objects.requireNonNull(key.bytes()), StandardCharsets.ISO_8859_1));
            }
        } catch (IOException e) {
            names = null;
        }
    }

    /** Returns false if the target refuses CLIENT TRACKING. */
    boolean areTold() {
        return areTold;
    }

    /**
     * Reads the target's messages about all writes so far. That takes two questions: Redis sends a turn's messages
     * after its replies.
     */
    void listen() throws IOException {
        List<InfoReply> before = statistics;
        statistics = target.atAll(node -> node.info("server", "commandstats"));
        names = areTold && calls(before, ANY_KEY).equals(calls(statistics, ANY_KEY)) ? names : null;
        haveStreamsChanged |= !calls(before, ANY_STREAM).equals(calls(statistics, ANY_STREAM));
    }

    private static List<Map.Entry<String, String>> calls(List<InfoReply> primaries, Pattern commands) {
        return primaries.stream()
                .flatMap(primary -> primary.fields().entrySet().stream())
                .filter(field -> commands.matcher(field.getKey()).matches())
                .toList();
    }

    /**
     * Returns the names since the last call, or null if any key may have changed. The first call returns null.
     *
     * @param streams the names of the target's streams, or null if they are too many to keep
     */
    @Nullable Set<String> take(@Nullable Set<String> streams) throws IOException {
        listen();
        Set<String> taken = haveStreamsChanged && streams == null ? null : names;
        if (haveStreamsChanged && taken != null && streams != null) {
            taken.addAll(streams);
        }
        names = new HashSet<>();
        haveStreamsChanged = false;
        return taken;
    }

    @Override
    public void close() {
        target.close();
    }
}
