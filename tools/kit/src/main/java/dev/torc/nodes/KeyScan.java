package dev.torc.nodes;

import dev.torc.protocol.client.RespValue;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Lists the keys of some nodes by SCAN, one node after the other and one page at a time. A key may come twice.
 * {@link ClusterClient#scan} adds what is needed while slots move.
 */
public final class KeyScan {
    /** The cursor with which a node's scan begins and ends. */
    public static final String START = "0";

    /** Runs a command at a node, and throws if the reply is an error. */
    @FunctionalInterface
    public interface Caller {
        RespValue call(Node node, byte[]... words) throws IOException;
    }

    private final List<Node> nodes;
    private final byte @Nullable [] pattern;
    private final Caller caller;
    private int index;
    private String cursor = START;

    /** @param pattern as for MATCH; null for all keys */
    public KeyScan(List<Node> nodes, byte @Nullable [] pattern, Caller caller) {
        this.nodes = nodes;
        this.pattern = pattern;
        this.caller = caller;
    }

    /** Goes on at the {@link #index} and {@link #cursor} of an earlier scan of the same nodes. */
    public KeyScan from(int nodeIndex, String nodeCursor) {
        index = nodeIndex;
        cursor = nodeCursor;
        return this;
    }

    public boolean isDone() {
        return index >= nodes.size();
    }

    /** Returns the node that the next page comes from. */
    public Node node() {
        return nodes.get(index);
    }

    /** Returns the number of nodes that are done. */
    public int index() {
        return index;
    }

    public String cursor() {
        return cursor;
    }

    /** Looks at about {@code count} keys, and returns those that match; often none. */
    public List<byte[]> next(int count) throws IOException {
        RespValue page = caller.call(
                node(),
                pattern == null
                        ? NodeClient.words("SCAN", cursor, "COUNT", count)
                        : NodeClient.words("SCAN", cursor, "MATCH", pattern, "COUNT", count));
        List<byte[]> keys = new ArrayList<>();
        for (RespValue key : page.item(1).items()) {
            if (key.bytes() instanceof byte[] name) {
                keys.add(name);
            }
        }
        cursor = page.item(0).text();
        if (cursor.equals(START)) {
            index++;
        }
        return keys;
    }
}
