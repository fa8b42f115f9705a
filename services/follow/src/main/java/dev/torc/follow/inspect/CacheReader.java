package dev.torc.follow.inspect;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.torc.nodes.Cluster;
import dev.torc.nodes.ClusterClient;
import dev.torc.nodes.ClusterClient.Request;
import dev.torc.nodes.NodeClient;
import dev.torc.nodes.RefusedException;
import dev.torc.protocol.client.RespValue;
import dev.torc.store.types.JsonType;
import dev.torc.store.types.OpaqueType;
import dev.torc.store.types.ValueType;
import dev.torc.topology.Node;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Reads values from the primaries, and notices which of them are written afterwards. Equal values would not prove that:
 * a value may be deleted and loaded again. So it uses CLIENT TRACKING where the server allows it.
 */
final class CacheReader implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final int FIELDS_MAX = 2_000;

    private final Cluster cluster;
    private final ClusterClient client;
    private final Set<Node> connected = new HashSet<>();
    private final Set<String> written = new HashSet<>();

    /** Counts the events after which any key may have been written: flushes and lost connections. */
    private long gaps;

    private boolean seesWrites = true;

    CacheReader(Cluster cluster) {
        this.cluster = cluster;
        this.client = new ClusterClient(cluster, PATIENCE, this::connect);
    }

    private NodeClient connect(Node primary) throws IOException {
        gaps += connected.add(primary) ? 0 : 1;
        NodeClient node = cluster.access().connect(primary);
        try {
            node.onPush(this::pushed);
            isAccepted(node, "CLIENT", "NO-TOUCH", "ON"); // an inspection must not save keys from eviction
            seesWrites &= isAccepted(node, "HELLO", "3") && isAccepted(node, "CLIENT", "TRACKING", "ON");
            return node;
        } catch (IOException e) {
            node.close();
            throw e;
        }
    }

    private static boolean isAccepted(NodeClient node, Object... words) throws IOException {
        return !node.attempt(words).isError();
    }

    private void pushed(RespValue push) {
        try {
            if (push.item(1).isNull()) {
                gaps++;
            } else {
                for (RespValue key : push.item(1).items()) {
                    written.add(new String(bytes(key), ISO_8859_1));
                }
            }
        } catch (IOException _) {
            gaps++;
        }
    }

    ClusterClient client() {
        return client;
    }

    /** Whether all servers so far report writes. */
    boolean seesWrites() {
        return seesWrites;
    }

    /** Returns a number for {@link #wasWritten}. It must be taken before the key is read. */
    long gaps() {
        return gaps;
    }

    /** Whether a key may have been written between its first and its latest read. */
    boolean wasWritten(byte[] key, long gapsBefore) throws IOException {
        client.call(List.of(Request.on(key, "PING"))); // the reports of earlier writes come before its reply
        return gaps != gapsBefore || written.contains(new String(key, ISO_8859_1));
    }

    void forgetWrites() {
        written.clear();
    }

    CachedValue read(byte[] key) throws IOException {
        try {
            String type = ask("TYPE", key).text();
            return switch (type) {
                case "none" -> new CachedValue.Gone();
                case "string" -> string(key);
                case "hash" -> hash(key);
                default ->
                    switch (ValueType.named(type)) {
                        case JsonType _ -> document(key);
                        case OpaqueType opaque -> new CachedValue.Unreadable("the value is " + opaque.description());
                        case null, default -> new CachedValue.Unreadable("the value is a " + type);
                    };
            };
        } catch (RefusedException e) {
            if (e.error().startsWith("WRONGTYPE")) {
                return new CachedValue.Gone();
            }
            throw e;
        }
    }

    private CachedValue string(byte[] key) throws IOException {
        if (ask("STRLEN", key).integer() > CachedValue.BYTES_MAX) {
            return CachedValue.tooLarge();
        }
        RespValue value = ask("GET", key);
        return value.isNull() ? new CachedValue.Gone() : CachedValue.of(bytes(value));
    }

    private CachedValue document(byte[] key) throws IOException {
        if (client.call(Request.on(key, "JSON.DEBUG", "MEMORY", key, ".")).integer() > CachedValue.BYTES_MAX) {
            return CachedValue.tooLarge();
        }
        RespValue text = client.call(Request.on(key, "JSON.GET", key, "."));
        return text.isNull() ? new CachedValue.Gone() : CachedValue.of(bytes(text));
    }

    private CachedValue hash(byte[] key) throws IOException {
        if (ask("HLEN", key).integer() > FIELDS_MAX) {
            return CachedValue.tooLarge();
        }
        List<RespValue> items = ask("HGETALL", key).items();
        SortedMap<String, String> fields = new TreeMap<>();
        for (int i = 0; i + 1 < items.size(); i += 2) {
            // A binary field is left out, so that its column counts as missing and not as different.
            if (CachedValue.of(bytes(items.get(i + 1))) instanceof CachedValue.Text(String text)) {
                fields.put(items.get(i).text(), text);
            }
        }
        return items.isEmpty() ? new CachedValue.Gone() : new CachedValue.Hash(fields);
    }

    private RespValue ask(String command, byte[] key) throws IOException {
        return client.call(Request.on(key, command, key));
    }

    private static byte[] bytes(RespValue value) throws IOException {
        return Objects.requireNonNullElse(value.bytes(), new byte[0]);
    }

    @Override
    public void close() {
        client.close();
    }
}
