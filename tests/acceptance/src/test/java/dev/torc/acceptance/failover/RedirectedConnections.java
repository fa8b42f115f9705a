package dev.torc.acceptance.failover;

import dev.torc.commands.feature.cluster.ProxyConnections;
import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * One client's connections to all nodes. It follows redirects, and never sends a command again that may have been
 * executed.
 */
final class RedirectedConnections implements AutoCloseable {
    private static final int REDIRECTS = 5;

    /** @param server the process, by its run id */
    private record Open(RespConnection connection, String server) {}

    private final List<Integer> ports;
    private final int timeoutMs;
    private final Random random;
    private final Map<Integer, Open> open = new HashMap<>();
    private final Map<String, Integer> owners = new HashMap<>();
    private String server = "";
    private Reads reads = Reads.AT_PRIMARY;

    RedirectedConnections(List<Integer> ports, int timeoutMs, Random random) {
        this.ports = ports;
        this.timeoutMs = timeoutMs;
        this.random = random;
    }

    /** Except at the primary, each GET goes to a random node first. */
    enum Reads {
        AT_PRIMARY,
        /** With READONLY alone, as cluster clients do. */
        AT_ANY_NODE,
        /** As a proxy does, which is safe even if a node is older or has the setting off. */
        WHERE_PROMISED
    }

    void read(Reads where) {
        reads = where;
    }

    /** Returns null if the node that was asked does not run, or too many redirects came; nothing was executed then. */
    @Nullable RespReply call(String key, String... command) {
        boolean readsAnywhere = reads != Reads.AT_PRIMARY;
        int any = ports.get(random.nextInt(ports.size()));
        int port = readsAnywhere && command[0].equals("GET") ? any : owners.getOrDefault(key, any);
        for (int i = 0; i < REDIRECTS; i++) {
            RespReply reply = callAt(port, command);
            if (reply == null
                    || !reply.isError()
                    || !reply.text().startsWith("MOVED ")
                            && !(readsAnywhere && reply.text().startsWith("ASK "))) {
                boolean isOwner = reply != null && !reply.isError() && reply.kind() != RespReply.BROKEN;
                if (isOwner && reply.kind() != RespReply.CLOSED) {
                    owners.put(key, port);
                } else {
                    owners.remove(key);
                }
                return reply;
            }
            port = Integer.parseInt(reply.text().substring(reply.text().lastIndexOf(':') + 1));
        }
        owners.remove(key);
        return null;
    }

    /** The process that answered last. */
    String server() {
        return server;
    }

    private @Nullable RespReply callAt(int port, String... command) {
        try {
            if (reads != Reads.AT_PRIMARY && random.nextInt(100) == 0 && open.remove(port) instanceof Open old) {
                old.connection.close(); // the next connection learns whether the setting is back on
            }
            Open node = open.get(port);
            if (node == null) {
                node = connect(port);
                open.put(port, node);
            }
            server = node.server;
            RespReply reply = node.connection.call(command);
            if (reply.kind() == RespReply.CLOSED || reply.kind() == RespReply.BROKEN) {
                open.remove(port);
                node.connection.close();
            }
            return reply;
        } catch (IOException _) {
            return null;
        }
    }

    private boolean allowLocalReads(RespConnection connection) {
        return connection.call("READONLY").kind() == '+'
                && (reads == Reads.AT_ANY_NODE
                        || connection
                                .call("CLIENT", "CAPA", "proxy-reads-exact")
                                .text()
                                .equals(ProxyConnections.LOCAL_READS)
                        || connection.call("READWRITE").kind() == '+');
    }

    private Open connect(int port) throws IOException {
        RespConnection connection = new RespConnection(TestCluster.HOST, port, timeoutMs);
        String info = connection.call("INFO", "server").text();
        int from = info.indexOf("run_id:");
        if (from < 0 || reads != Reads.AT_PRIMARY && !allowLocalReads(connection)) {
            connection.close();
            throw new IOException("port " + port + " does not answer");
        }
        String place = "node-" + ports.indexOf(port);
        return new Open(
                connection, place + "/" + info.substring(from + "run_id:".length(), from + "run_id:".length() + 6));
    }

    @Override
    public void close() {
        open.values().forEach(node -> node.connection.close());
    }
}
