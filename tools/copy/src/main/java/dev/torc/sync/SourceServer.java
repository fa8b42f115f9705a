package dev.torc.sync;

import dev.torc.nodes.NodeAccess;
import dev.torc.nodes.NodeClient;
import dev.torc.protocol.client.InfoReply;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The server from which one shard is read. That is a replica if a fit one exists, so that the primary neither forks for
 * a snapshot nor serves the reads.
 *
 * <p>From Redis 4 on, a replica passes on its primary's commands with the same replication id and offsets. So a copy
 * can go from one to the other without a new snapshot. Torc is read at its primary, whose feed needs no fork.
 */
final class SourceServer {
    private static final Pattern REPLICA = Pattern.compile("ip=([^,]+),port=([1-9][0-9]{0,4}),state=online\\b.*");
    private static final int ANSWER_MS = 5_000;

    /** A replica that is further behind than this is not read. */
    private static final long BEHIND_NANOS = TimeUnit.SECONDS.toNanos(2);

    private static final long CHECK_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long LOOK_MS = 10;

    private final NodeAccess access;
    private final Node primary;
    private final Node node;
    private long checkedNanos = System.nanoTime();

    SourceServer(NodeAccess access, Node primary, Node node) {
        this.access = access;
        this.primary = primary;
        this.node = node;
    }

    /** Returns a replica that has all that the primary has now and can continue at a position, or else the primary. */
    static SourceServer preferReplica(NodeAccess access, Node primary, Position since) throws IOException {
        InfoReply info;
        try (NodeClient client = access.connect(primary, ANSWER_MS)) {
            info = client.info("server", "replication");
        }
        String history = info.text("master_replid");
        if (history.isEmpty() || info.isTorc()) {
            return new SourceServer(access, primary, primary);
        }
        for (String field : info.fields().values()) {
            Matcher found = REPLICA.matcher(field);
            if (found.matches()) {
                Node node = access.node(found.group(1), Integer.parseInt(found.group(2)));
                SourceServer replica = new SourceServer(access, primary, node);
                if (replica.isFit(history, since)) {
                    return replica;
                }
            }
        }
        return new SourceServer(access, primary, primary);
    }

    private boolean isFit(String history, Position since) {
        try (NodeClient client = access.connect(node, ANSWER_MS)) {
            InfoReply info = linked(client);
            if (!info.text("master_replid").equals(history)) {
                return false; // behind address translation, the address may lead to another server
            }
            awaitPrimary(client);
            return since.equals(Position.NONE) || info.number("repl_backlog_first_byte_offset") <= since.offset() + 1;
        } catch (IOException e) {
            return false;
        }
    }

    Node node() {
        return node;
    }

    boolean isReplica() {
        return !node.equals(primary);
    }

    /** Opens a connection to a Torc server that fails soon on a silent network, because the feed can go on later. */
    NodeClient link() throws IOException {
        return access.link(node, ReplicaLink.SILENCE_MS);
    }

    /** Opens a connection that can read keys. */
    NodeClient connect() throws IOException {
        NodeClient client = access.connect(node);
        try {
            if (isReplica()) {
                client.attempt("READONLY"); // outside a cluster this is an error, and reads work without it
            }
            return client;
        } catch (IOException e) {
            client.close();
            throw e;
        }
    }

    /** Returns the offset after the last command that the primary has run. */
    long primaryOffset() throws IOException {
        try (NodeClient client = access.connect(primary, ANSWER_MS)) {
            return client.info("replication").number("master_repl_offset");
        }
    }

    /**
     * Waits until this server has all that the primary has now.
     *
     * @throws IOException if that takes too long
     */
    void awaitPrimary(NodeClient client) throws IOException {
        if (!isReplica()) {
            return;
        }
        long offset = primaryOffset();
        long startNanos = System.nanoTime();
        while (linked(client).number("slave_repl_offset") < offset) {
            if (System.nanoTime() - startNanos > BEHIND_NANOS) {
                throw new IOException(client.address() + ": this replica is behind its primary");
            }
            Progress.pause(LOOK_MS);
        }
    }

    /**
     * Checks once a second that a replica still follows. One that does not would look like a source without writes.
     *
     * @throws IOException if it does not
     */
    void checkLink(NodeClient client) throws IOException {
        if (isReplica() && System.nanoTime() - checkedNanos > CHECK_NANOS) {
            checkedNanos = System.nanoTime();
            linked(client);
        }
    }

    private static InfoReply linked(NodeClient replica) throws IOException {
        InfoReply info = replica.info("replication");
        if (!info.text("master_link_status").equals("up")) {
            throw new IOException(replica.address() + ": this replica has lost its primary");
        }
        return info;
    }
}
