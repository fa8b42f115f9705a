package dev.torc.console.users;

import dev.torc.nodes.NodeClient;
import dev.torc.protocol.client.RespValue;
import java.io.IOException;

/**
 * Something that the console does with its own login, and only for users whom the servers let do the same. The console
 * finds that out by running a command as the user. Only the reply that this command is known for counts as a yes.
 */
public enum Right {
    /** Sees how the servers are. */
    WATCH("INFO server"),
    /** Sees the nodes of a cluster. */
    MEMBERS("CLUSTER SHARDS"),
    /** Sees how long commands take. */
    LATENCY("LATENCY HISTOGRAM ping"),
    /** Sees what others do. */
    INSPECT("SLOWLOG GET 0"),
    /** Sees which key keeps a shard busy. */
    HOT_KEYS("TORC HOTKEYS COUNT 1"),
    /** Sees the keys of a memory warning, which a node names only to users who may read all keys. */
    LARGEST_KEYS("INFO eviction"),
    /** Sees the shield's rules, and where more would help. */
    SHIELD("SHIELD LIST"),
    /** Has the managers change the cluster: only those who may read settings with passwords, such as the managers'. */
    OPERATE("CONFIG GET requirepass");

    private final String probe;

    Right(String probe) {
        this.probe = probe;
    }

    /** Returns the command that asks for this right. */
    public String probe() {
        return probe;
    }

    byte[][] command() {
        return NodeClient.words((Object[]) probe.split(" ", -1));
    }

    boolean isGrantedBy(RespValue reply) throws IOException {
        if (reply.isError()) {
            return false;
        }
        return switch (this) {
            case WATCH -> reply.type().hasBody();
            case LARGEST_KEYS -> reply.type().hasBody() && reply.text().contains("\neviction_largest_keys:");
            case MEMBERS, LATENCY, INSPECT, HOT_KEYS, SHIELD -> reply.type().hasItems();
            case OPERATE -> reply.items().size() == 2; // a proxy gives its tenants an empty list
        };
    }
}
