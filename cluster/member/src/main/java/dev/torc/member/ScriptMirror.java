package dev.torc.member;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.feature.scripting.ScriptCache;
import dev.torc.commands.feature.scripting.ScriptCache.Offer;
import dev.torc.links.Connector;
import dev.torc.links.Login;
import dev.torc.protocol.client.ErrorReplyException;
import dev.torc.protocol.client.RespClient;
import dev.torc.retry.Backoff;
import dev.torc.topology.Node;
import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * Copies this node's cached scripts to the other nodes in the background. A proxy's clients keep their connections
 * through failovers and migrations, so libraries such as ioredis and Redisson would not load their scripts again.
 *
 * <p>A process that joins the cluster gets all scripts, and from then on those that clients send to this node. A thread
 * exists only while there is something to send. Thread-safe.
 */
final class ScriptMirror implements AutoCloseable {
    /** Collects a burst of scripts for one connection. */
    private static final long PAUSE_MS = 50;

    private static final long RETRY_MAX_MS = 1_000;
    private static final int REPLY_MAX = 8 << 10;

    private final ServerState server;
    private final ScriptCache cache;
    private final Connector connector;
    private final Map<Node, Peer> peers = new ConcurrentHashMap<>();

    ScriptMirror(ServerState server, Connector connector) {
        this.server = server;
        this.cache = ScriptCache.of(server);
        this.connector = connector;
        cache.onOffer(() -> peers.values().forEach(Peer::wake));
    }

    void adopt(List<Node> others) {
        peers.keySet().retainAll(Set.copyOf(others));
        for (Node node : others) {
            if (!peers.containsKey(node)) {
                Peer peer = new Peer(node);
                peers.put(node, peer);
                peer.wake();
            }
        }
    }

    @Override
    public void close() {
        peers.clear();
    }

    private final class Peer {
        private final Node node;

        /** Calls of {@link #wake} that the thread has not finished with. */
        private final AtomicInteger wakes = new AtomicInteger();

        private long sentNumber;
        private boolean isNew = true;
        private boolean hasWarned;

        Peer(Node node) {
            this.node = node;
        }

        void wake() {
            if (wakes.getAndIncrement() == 0) {
                Thread.ofVirtual().name("torc-scripts").start(this::run);
            }
        }

        private void run() {
            Backoff backoff = new Backoff(PAUSE_MS, RETRY_MAX_MS);
            while (equals(peers.get(node))) {
                int seen = wakes.get();
                boolean isDone = trySend();
                LockSupport.parkNanos((isDone ? backoff.reset() : backoff.increase()) * 1_000_000);
                if (isDone && wakes.addAndGet(-seen) == 0) {
                    return;
                }
            }
        }

        /** Returns false if another attempt may succeed. */
        private boolean trySend() {
            List<Offer> due = cache.offersAfter(sentNumber).stream()
                    .filter(offer -> isNew || !offer.isCopy())
                    .toList();
            try {
                if (!due.isEmpty()) {
                    send(due);
                }
                isNew = false;
                return true;
            } catch (IOException e) {
                if (!(e instanceof ErrorReplyException refusal)
                        || refusal.kind().isTemporary()) {
                    return false;
                }
                if (!hasWarned) {
                    hasWarned = true;
                    server.log()
                            .warn(
                                    "{} refuses SCRIPT LOAD, so EVALSHA may fail after a failover: {}",
                                    node.address(),
                                    refusal.text());
                }
                return true;
            }
        }

        private void send(List<Offer> due) throws IOException {
            int port = node.linkPort(server.settings().tls.replication.isOn());
            try (Socket socket = connector.connect(node.host(), port)) {
                socket.setSoTimeout(Connector.CONNECT_MS);
                RespClient client = Login.client(socket, server, REPLY_MAX);
                client.call("TORC", "ALONE");
                for (Offer offer : due) {
                    client.send(
                            "SCRIPT".getBytes(US_ASCII),
                            "LOAD".getBytes(US_ASCII),
                            offer.source().bytes());
                    client.receive().orThrow();
                    sentNumber = offer.number();
                }
            }
        }
    }
}
