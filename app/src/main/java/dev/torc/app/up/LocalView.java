package dev.torc.app.up;

import dev.torc.app.cluster.HandOverCommand;
import dev.torc.app.cluster.MissingNodes;
import dev.torc.coordination.CoordinationSettings;
import dev.torc.coordination.TlsFiles;
import dev.torc.manager.ClusterObserver;
import dev.torc.manager.ClusterReport;
import dev.torc.manager.ClusterReport.NodeState;
import dev.torc.nodes.NodeAccess;
import dev.torc.nodes.NodeClient;
import dev.torc.nodes.RefusedException;
import dev.torc.terminal.Problem;
import dev.torc.topology.Node;
import dev.torc.topology.Request;
import dev.torc.topology.Shard;
import dev.torc.topology.Topology;
import dev.torc.topology.operator.Draining;
import dev.torc.topology.operator.Resizing;
import dev.torc.transport.peer.PeerTls;
import dev.torc.transport.peer.PeerTlsMode;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Asks the managers, and this machine's node and proxy, as {@code torc cluster} and a client would. */
final class LocalView implements AutoCloseable {
    private static final int HAND_OVER_S = 10;
    private static final int ANSWER_MS = 3_000;

    private final Peer self;
    private final Credentials credentials;
    private final String managerPassword;
    private final NodePasswords nodePasswords;
    private final @Nullable TlsFiles tls;
    private final long generation;
    private final PeerList peers;
    private @Nullable ClusterObserver observer;
    private volatile boolean isPasswordRefused;

    LocalView(Configuration configuration, @Nullable TlsFiles tls, PeerList peers) {
        this.self = configuration.self();
        this.credentials = configuration.credentials();
        this.managerPassword = configuration.managerPassword();
        this.nodePasswords = new NodePasswords(credentials, configuration.generation());
        this.tls = tls;
        this.generation = configuration.generation();
        this.peers = peers;
    }

    private ClusterObserver observer() throws IOException {
        if (observer == null) {
            observer = new ClusterObserver(
                    new CoordinationSettings(
                            peers.managers(),
                            "torc",
                            managerPassword,
                            tls,
                            CoordinationSettings.DEFAULT_TIMEOUT_MILLIS),
                    null);
        }
        return observer;
    }

    /** Whether an application can use every shard through this machine's proxy. */
    boolean isServing() {
        try (NodeClient client = connect(self.port(), credentials.applicationPassword())) {
            client.call("DBSIZE");
            client.call("EXISTS", "");
            isPasswordRefused = false;
            return true;
        } catch (RefusedException e) {
            isPasswordRefused = e.isWrongLogin();
            // An operator may have disabled or restricted the default user. The proxy has learned that from a primary.
            return (e.isWrongLogin() || e.error().startsWith("NOPERM")) && isClusterServed();
        } catch (IOException _) {
            return false;
        }
    }

    /** Whether the proxy refused the applications' password in the last {@link #isServing}. */
    boolean isPasswordRefused() {
        return isPasswordRefused;
    }

    boolean isPartlyServed() {
        try {
            ClusterReport report = observer().look();
            return !report.isServed()
                    && report.topology().shards().stream()
                            .anyMatch(shard -> report.state(shard).hasPrimary());
        } catch (IOException _) {
            return false;
        }
    }

    private boolean isClusterServed() {
        try {
            return observer().look().isServed();
        } catch (IOException _) {
            return false;
        }
    }

    /** Gives the node the current passwords. Returns false if that must be tried again. */
    boolean updatePasswords(Consumer<String> waitingFor) {
        try (NodeClient node = connect(self.nodePort(), null)) {
            nodePasswords.logIn(node);
            nodePasswords.update(node);
            return true;
        } catch (IOException e) {
            waitingFor.accept("the node to load its passwords: " + Problem.of(e));
            return false;
        }
    }

    /** Returns the cluster that the managers know. It is none if they do not answer. */
    ClusterIdentity managedCluster() {
        try {
            return ClusterIdentity.of(observer().look().topology());
        } catch (IOException _) {
            return ClusterIdentity.NONE;
        }
    }

    /** Returns what the cluster is waiting for. */
    String diagnose() {
        try {
            ClusterReport report = observer().look();
            if (report.nodes().stream().anyMatch(node -> report.state(node) == NodeState.LOADING)) {
                return "the nodes to load their data.";
            }
            if (!report.topology().isFormed()) {
                return "the managers to form the cluster.";
            }
            return report.isServed()
                    ? "this machine's proxy."
                    : "a primary. 'torc cluster status' says what is missing.";
        } catch (IOException e) {
            return "the managers: " + Problem.of(e).split("\\. ", 2)[0] + ".";
        }
    }

    /**
     * Has a new node take the place of the dead one that this machine replaces. The managers would wait two minutes.
     *
     * @return false if it should be asked again
     */
    boolean succeedDeadNode() {
        try {
            ClusterReport report = observer().look();
            Node own = ownNode(report).orElse(null);
            if (own == null || report.state(own) == NodeState.LOADING || report.state(own) == NodeState.ISOLATED) {
                return false;
            }
            List<Node> predecessors = report.nodes().stream()
                    .filter(node -> report.state(node) == NodeState.DOWN)
                    .filter(node -> peers.predecessorsOf(self).stream().anyMatch(peer -> peer.runs(node)))
                    .toList();
            Optional<Node> dead = predecessors.stream()
                    .filter(node -> report.topology().shardOf(node.id()) != null)
                    .findFirst();
            if (dead.isPresent() && report.idleSpares().contains(own)) {
                observer()
                        .change(now -> new Resizing.Growth(
                                Draining.replace(now.topology(), dead.get().id(), own.id())));
            }
            // The managers may have been first. Changes of users and settings wait for a node unless it is drained.
            Topology topology = report.topology();
            for (Node node : predecessors) {
                boolean isReplaced = topology.shardOf(node.id()) == null || topology.isLeaving(node.id());
                if (isReplaced && !topology.drained().contains(node.id())) {
                    observer().change(now -> new Resizing.Growth(Draining.drain(now.topology(), node.id())));
                }
            }
            return true;
        } catch (IOException | IllegalArgumentException _) {
            return false; // the managers are away, or have changed the topology meanwhile
        }
    }

    /** Lets the shards that wait only for wiped nodes continue with the data that is left. */
    void continueWithoutWipedNodes() {
        try {
            ClusterReport report = observer().look();
            for (Shard shard : report.topology().shards()) {
                if (new MissingNodes(report, shard).areAllWiped()
                        && !report.requests().containsKey(shard.id())) {
                    observer().request(shard.id(), new Request(Request.Kind.CONTINUE, ""));
                }
            }
        } catch (IOException | IllegalArgumentException _) {
            // The managers are away, or another machine was first. The caller repeats this until the cluster serves.
        }
    }

    void readdressNode() throws IOException {
        try (NodeClient node = connect(self.nodePort(), null)) {
            nodePasswords.logIn(node);
            node.call("CONFIG", "SET", "cluster-managers", peers.managers());
        }
    }

    /** Has a replica take over if this machine's node is a primary. */
    void handOver(Consumer<String> log) {
        try (NodeClient node = connect(self.nodePort(), null)) {
            nodePasswords.logIn(node);
            if (node.info("replication").number("connected_slaves") == 0) {
                return;
            }
            ClusterReport report = observer().look();
            HandOverCommand.handOver(
                    observer(),
                    report,
                    ownNode(report).orElseThrow(() -> new IOException("the managers do not know this node")),
                    HAND_OVER_S,
                    new NodeAccess(
                                    credentials.secret().adminPassword(),
                                    tls == null ? null : tls.context().getSocketFactory())
                            .asMemberOf("torc", managerPassword),
                    log);
            log.accept("Handed the primary role over.");
        } catch (IOException e) {
            log.accept("Stopping without a handover: " + Problem.of(e));
        }
    }

    private Optional<Node> ownNode(ClusterReport report) {
        return report.nodes().stream()
                .filter(node -> self.runs(node) && report.state(node) != NodeState.DOWN)
                .findFirst();
    }

    /** Uses the key of whichever recent secret the process has, so the applications' certificate does not matter. */
    private NodeClient connect(int port, @Nullable String password) throws IOException {
        IOException failure = null;
        for (Secret secret : credentials.recentSecrets()) {
            NodeAccess access = new NodeAccess(password, null)
                    .with(PeerTls.of(secret.managerPassword(generation)).in(PeerTlsMode.REQUIRE));
            try {
                return access.connect(access.node(self.host(), port), ANSWER_MS);
            } catch (RefusedException e) {
                throw e;
            } catch (IOException e) {
                failure = e;
            }
        }
        throw Objects.requireNonNull(failure);
    }

    /** Closes the connection to the managers. The next question opens a new one. */
    @Override
    public void close() {
        if (observer != null) {
            observer.close();
            observer = null;
        }
    }
}
