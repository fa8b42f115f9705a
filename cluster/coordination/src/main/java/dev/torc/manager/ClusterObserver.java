package dev.torc.manager;

import dev.torc.coordination.CoordinationSettings;
import dev.torc.coordination.ServerCensus;
import dev.torc.coordination.ZooKeeperCoordination;
import dev.torc.topology.Coordination.Change;
import dev.torc.topology.Coordination.Outcome;
import dev.torc.topology.Coordination.Versioned;
import dev.torc.topology.Finding;
import dev.torc.topology.Lease;
import dev.torc.topology.Lineage;
import dev.torc.topology.Node;
import dev.torc.topology.NodeFormats;
import dev.torc.topology.PatchingCoordination;
import dev.torc.topology.Paths;
import dev.torc.topology.Place;
import dev.torc.topology.Places;
import dev.torc.topology.Pulse;
import dev.torc.topology.Request;
import dev.torc.topology.Shard;
import dev.torc.topology.SharedSettings;
import dev.torc.topology.Size;
import dev.torc.topology.Topology;
import dev.torc.topology.TopologyFormat;
import dev.torc.topology.operator.Resizing;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Shows a cluster's state to people and tools, and passes requests to its managers. The methods block until there is an
 * answer.
 */
public final class ClusterObserver implements AutoCloseable {
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long RETRY_MS = 50;
    private static final long WARM_UP_MS = 3_000;
    private static final int ATTEMPTS = 20;

    /** Bounds the reads of one look while many nodes have findings. The managers' come first. */
    private static final int MAX_REPORTERS = 100;

    /** Longest wait for a request, enough for any failover that goes well. */
    private static final long REQUEST_NS = TimeUnit.SECONDS.toNanos(20);

    private final CoordinationSettings settings;
    private final ExecutorService answers = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().name("observer").daemon().factory());
    private final ZooKeeperCoordination coordination;
    private final PatchingCoordination tree;
    private final NodeConnections nodes;
    private final PulsePoll poll;
    private final ServerCensus census;
    private volatile boolean wasAnswered;
    private volatile long patienceNs = PATIENCE_NS;

    /** The places of the last look, by process. */
    private volatile Map<String, Place> places = Map.of();

    /** Makes the topology that an operator wants out of the cluster's state. */
    @FunctionalInterface
    public interface Step {
        Resizing.Growth apply(ClusterReport report) throws IOException;
    }

    /**
     * Connects in the background.
     *
     * @param nodePassword password of the nodes' default user, or null
     * @throws IllegalArgumentException if the settings are wrong
     * @throws IOException if a file for TLS is invalid
     */
    public ClusterObserver(CoordinationSettings settings, @Nullable String nodePassword) throws IOException {
        this.settings = settings;
        nodes = new NodeConnections(NodeAccess.of(settings, nodePassword), answers);
        poll = new PulsePoll(nodes, settings.tls() == null && settings.password() == null ? 0 : WARM_UP_MS);
        coordination = new ZooKeeperCoordination(settings, answers);
        census = new ServerCensus(settings);
        tree = new PatchingCoordination(coordination);
    }

    /**
     * Returns the current state of the cluster.
     *
     * @throws IOException if the managers do not answer; the message tells what to do
     */
    public ClusterReport look() throws IOException {
        return look(read(Paths.TOPOLOGY));
    }

    private ClusterReport look(@Nullable Versioned found) throws IOException {
        if (found == null && !coordination.others().isEmpty()) {
            throw new IOException("there is no cluster '" + settings.cluster() + "' at " + settings.servers()
                    + " (expected: --cluster-name " + String.join(" or ", coordination.others()) + ")");
        }
        Topology topology = found == null ? Topology.EMPTY : TopologyFormat.decode(found.value());
        Map<String, Lease> leases = new HashMap<>();
        Map<String, Request> requests = new HashMap<>();
        for (Shard shard : topology.shards()) {
            Lease lease = lease(shard.id());
            if (lease != null) {
                leases.put(shard.id(), lease);
            }
            Request request = read(Paths.request(shard.id()), Request::decode);
            if (request != null) {
                requests.put(shard.id(), request);
            }
        }
        Size size = read(Paths.SIZE, Size::decode);
        Lineage lineage = Objects.requireNonNullElse(read(Paths.LINEAGE, Lineage::decode), Lineage.NONE);
        List<Finding> findings = findings();
        return new ClusterReport(
                topology,
                leases,
                pulses(topology),
                requests,
                missingManagers(findings),
                places(topology),
                size,
                lineage,
                findings);
    }

    private List<Finding> findings() throws IOException {
        List<String> names = ask(reply -> tree.children("/", reply::accept));
        List<String> paths = names.stream()
                .map(name -> "/" + name)
                .filter(path -> path.startsWith(Paths.FINDINGS))
                .limit(MAX_REPORTERS)
                .toList();
        List<Finding> findings = new ArrayList<>();
        for (String path : paths) {
            findings.addAll(Objects.requireNonNullElse(read(path, Finding::decode), List.of()));
        }
        // Links to a manager that is simply down are no problem of their own.
        return findings.stream()
                .filter(each -> each.kind() != Finding.Kind.MANAGER_LINK || !isDown(each.target(), findings))
                .toList();
    }

    private boolean isDown(String manager, List<Finding> findings) {
        return missingManagers(findings).contains(manager)
                && findings.stream().noneMatch(each -> each.source().equals(manager));
    }

    /** The managers' own findings matter if this observer was given only some of their addresses. */
    private List<String> missingManagers(List<Finding> findings) {
        List<String> silent = census.missing();
        return !silent.isEmpty()
                ? silent
                : findings.stream()
                        .filter(each -> each.kind() == Finding.Kind.ABSENT_MANAGER)
                        .map(Finding::target)
                        .distinct()
                        .toList();
    }

    /** Returns a shard's lease. Unlike {@link #look}, it asks no node. */
    public @Nullable Lease lease(String shard) throws IOException {
        return read(Paths.lease(shard), Lease::decode);
    }

    /** Returns the places of a topology's processes. A place never changes, so each is read once. */
    private Places places(Topology topology) throws IOException {
        Map<String, Place> current = new HashMap<>();
        for (Node node : topology.nodes()) {
            Place known = places.get(node.process());
            Place place = known != null ? known : read(Paths.place(node.process()), Place::decode);
            current.put(node.process(), place != null ? place : Place.NONE);
        }
        places = current;
        return node -> current.getOrDefault(node.process(), Place.NONE);
    }

    /** Returns the nodes' format levels, or null if the managers are too old to tell them. */
    public @Nullable NodeFormats formats() throws IOException {
        return read(Paths.FORMATS, NodeFormats::decode);
    }

    /**
     * Stores the size that the managers work towards. The topology gets a new version in the same commit, so that no
     * decision by the last size can follow.
     *
     * @throws IOException if the managers do not answer; the message tells what to do
     */
    public void resize(Size size) throws IOException {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            Versioned found = read(Paths.TOPOLOGY);
            if (found == null) {
                throw new IOException("no manager has become active yet: see torc cluster status");
            }
            Topology topology = TopologyFormat.decode(found.value());
            Versioned last = read(Paths.SIZE);
            if (isCommitted(List.of(
                    Change.write(Paths.SIZE, size.encode(), last),
                    new Change.Put(
                            Paths.TOPOLOGY, TopologyFormat.encode(topology.after(topology)), found.version())))) {
                return;
            }
        }
        throw new IOException("the topology keeps changing: try again");
    }

    /**
     * Changes the topology that the managers work towards. A change in the number of shards ends the work on a
     * {@link Size}, which would undo it.
     *
     * @param step makes the change; called again if somebody else has changed the cluster meanwhile; an exception ends
     *     the attempt
     * @return the new topology
     * @throws IOException if the managers do not answer; the message tells what to do
     */
    public Topology change(Step step) throws IOException {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            Versioned found = read(Paths.TOPOLOGY);
            ClusterReport report = look(found);
            if (found == null || !report.topology().isFormed()) {
                throw new IOException("the cluster is not formed yet: see torc cluster status");
            }
            Resizing.Growth growth = step.apply(report);
            Topology next = growth.topology().after(report.topology());
            List<Change> changes = new ArrayList<>();
            growth.shards().forEach(shard -> changes.add(shard.grant()));
            changes.add(new Change.Put(Paths.TOPOLOGY, TopologyFormat.encode(next), found.version()));
            Versioned size = read(Paths.SIZE);
            if (size != null
                    && Resizing.staying(next).size()
                            != Resizing.staying(report.topology()).size()) {
                byte[] ended = Size.decode(size.value()).in(Size.State.ENDED).encode();
                changes.add(new Change.Put(Paths.SIZE, ended, size.version()));
            }
            if (isCommitted(changes)) {
                return next;
            }
        }
        throw new IOException("the topology keeps changing: try again");
    }

    /** Commits changes. Returns false if somebody else was faster. */
    private boolean isCommitted(List<Change> changes) throws IOException {
        Outcome outcome = commit(changes);
        if (outcome != Outcome.DONE && outcome != Outcome.CONFLICT) {
            throw new IOException("the managers did not answer: torc cluster status shows whether they know of it");
        }
        return outcome == Outcome.DONE;
    }

    /**
     * Ends a node's process like SHUTDOWN. A supervisor then restarts it.
     *
     * @throws UsersUnknownException if the node lets nobody in yet
     */
    public void shutDown(Node node) throws IOException {
        nodes.shutDown(node);
    }

    /** Whether a node still warms up. False if it does not answer. */
    public boolean isCold(Node node) {
        try {
            return nodes.isCold(node);
        } catch (IOException e) {
            return false;
        }
    }

    private Map<String, Pulse> pulses(Topology topology) throws IOException {
        try {
            return poll.ask(topology.nodes(), topology.epoch());
        } catch (InterruptedException e) {
            throw interrupted();
        }
    }

    /**
     * Passes a request to the managers.
     *
     * @throws IOException if they do not answer, or have another request for the shard; the message tells what to do
     */
    public void request(String shard, Request request) throws IOException {
        Change change = new Change.Create(Paths.request(shard), request.encode());
        read(Paths.TOPOLOGY); // now there is a connection
        Outcome outcome = commit(List.of(change));
        if (outcome == Outcome.CONFLICT) {
            throw new IOException("there is a request for " + shard + " already: torc cluster status shows it");
        }
        if (outcome != Outcome.DONE) {
            throw new IOException(
                    "the managers did not answer: torc cluster status shows whether they have the request");
        }
    }

    /** Waits until the managers have handled the request for a shard. Returns false after a time-out. */
    public boolean awaitRequest(String shard, long withinNs) throws IOException {
        long deadline = System.nanoTime() + withinNs;
        while (read(Paths.request(shard)) != null) {
            if (System.nanoTime() - deadline >= 0) {
                return false;
            }
            pause();
        }
        return true;
    }

    /** Passes a request to the managers, and waits until they have handled it. Returns false after a time-out. */
    public boolean carryOut(String shard, Request request) throws IOException {
        request(shard, request);
        return awaitRequest(shard, REQUEST_NS);
    }

    /** Lets each question wait at least so long for the managers. */
    public void waitAtLeast(long seconds) {
        patienceNs = Math.max(patienceNs, TimeUnit.SECONDS.toNanos(seconds));
    }

    /** Returns the cluster's node timeout in milliseconds. */
    public long nodeTimeout() throws IOException {
        SharedSettings shared = read(Paths.SETTINGS, SharedSettings::decode);
        return shared == null ? SharedSettings.DEFAULT_TIMEOUT_MILLIS : shared.nodeTimeoutMillis();
    }

    /**
     * Changes the node timeout of all managers and nodes.
     *
     * @throws IllegalArgumentException if it is too short or too long
     * @throws IOException if the managers do not answer, or somebody else changed it at the same time
     */
    public void changeNodeTimeout(long millis) throws IOException {
        byte[] value = new SharedSettings(millis).encode();
        Versioned found = read(Paths.SETTINGS);
        if (found == null && read(Paths.TOPOLOGY) == null) {
            throw new IOException("there is no cluster yet: set its initial value with torc manager --node-timeout");
        }
        Outcome outcome = commit(List.of(Change.write(Paths.SETTINGS, value, found)));
        if (outcome != Outcome.DONE) {
            throw new IOException("the node timeout may not have changed (" + outcome + "): try again");
        }
    }

    private Outcome commit(List<Change> changes) throws IOException {
        CompletableFuture<Outcome> reply = new CompletableFuture<>();
        tree.commit(changes, reply::complete);
        return await(reply, System.nanoTime() + patienceNs);
    }

    private <T> @Nullable T read(String path, Function<byte[], T> decoder) throws IOException {
        Versioned found = read(path);
        return found == null ? null : decoder.apply(found.value());
    }

    private @Nullable Versioned read(String path) throws IOException {
        Optional<Versioned> value =
                ask(reply -> tree.read(path, (outcome, found) -> reply.accept(outcome, Optional.ofNullable(found))));
        return value.orElse(null);
    }

    /** Repeats a read until it is answered. */
    private <T> T ask(Consumer<BiConsumer<Outcome, T>> request) throws IOException {
        long deadline = System.nanoTime() + patienceNs;
        record Answer<V>(Outcome outcome, V found) {}
        while (true) {
            CompletableFuture<Answer<T>> reply = new CompletableFuture<>();
            request.accept((outcome, found) -> reply.complete(new Answer<>(outcome, found)));
            Answer<T> answer = await(reply, deadline);
            if (answer.outcome == Outcome.DONE) {
                wasAnswered = true;
                return answer.found;
            }
            if (!wasAnswered && !settings.isAnyServerThere()) {
                throw noManager();
            }
            if (System.nanoTime() - deadline >= 0) {
                throw unreachable();
            }
            pause();
        }
    }

    private <T> T await(CompletableFuture<T> reply, long deadline) throws IOException {
        try {
            return reply.get(Math.max(1, deadline - System.nanoTime()), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            throw unreachable();
        } catch (ExecutionException e) {
            throw new IOException(e.getCause());
        } catch (InterruptedException e) {
            throw interrupted();
        }
    }

    private static void pause() throws IOException {
        try {
            Thread.sleep(RETRY_MS);
        } catch (InterruptedException e) {
            throw interrupted();
        }
    }

    private IOException noManager() {
        List<String> unresolved = settings.unresolvedHosts();
        if (!unresolved.isEmpty()) {
            return new IOException("cannot resolve " + String.join(", ", unresolved)
                    + ": either DNS fails, or no manager runs at " + settings.servers()
                    + ". Check the names, or give IP addresses with --managers or TORC_MANAGERS");
        }
        return new IOException("no manager runs at " + settings.servers()
                + ". Start them (torc up, torc manager, or torc cluster try for a whole cluster on this machine),"
                + " or say where they are: --managers or TORC_MANAGERS");
    }

    private IOException unreachable() {
        String reason = coordination.problem();
        if (reason != null && reason.startsWith(ZooKeeperCoordination.WRONG_PASSWORD)) {
            return new IOException(reason + ". Check --password-file");
        }
        return new IOException("no majority of the managers answers at " + settings.servers()
                + (reason == null ? "" : " (" + reason + ")")
                + ". Start them, or give their addresses with --managers or TORC_MANAGERS"
                + (wasAnswered || settings.password() != null ? "" : ". If they have a password, add --password-file")
                + (wasAnswered || settings.tls() != null
                        ? ""
                        : ". If they use certificates, add --tls-keys and --tls-trusted"));
    }

    private static InterruptedIOException interrupted() {
        Thread.currentThread().interrupt();
        return new InterruptedIOException("interrupted");
    }

    @Override
    public void close() {
        coordination.close();
        nodes.close();
        answers.shutdownNow();
    }
}
