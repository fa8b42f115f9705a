package dev.torc.manager;

import dev.torc.topology.Finding;
import dev.torc.topology.Lease;
import dev.torc.topology.Lineage;
import dev.torc.topology.Node;
import dev.torc.topology.Places;
import dev.torc.topology.Pulse;
import dev.torc.topology.Request;
import dev.torc.topology.Shard;
import dev.torc.topology.ShardControl.Upstream;
import dev.torc.topology.Size;
import dev.torc.topology.Topology;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A cluster at one moment: the managers' decisions and the nodes' answers.
 *
 * @param leases leases by shard
 * @param pulses answers by node; a missing node has not answered
 * @param requests operators' requests by shard that the managers still have to carry out
 * @param missingManagers addresses of the managers that are stopped, frozen or outside the quorum
 * @param places where the nodes run
 * @param size the size that an operator has asked for last, or null if nobody has
 * @param lineage names the shards that wait because the managers had lost their state
 * @param findings what managers and nodes report about themselves and their links
 */
public record ClusterReport(
        Topology topology,
        Map<String, Lease> leases,
        Map<String, Pulse> pulses,
        Map<String, Request> requests,
        List<String> missingManagers,
        Places places,
        @Nullable Size size,
        Lineage lineage,
        List<Finding> findings) {
    /** Creates a report without findings. */
    public ClusterReport(
            Topology topology,
            Map<String, Lease> leases,
            Map<String, Pulse> pulses,
            Map<String, Request> requests,
            List<String> missingManagers,
            Places places,
            @Nullable Size size,
            Lineage lineage) {
        this(topology, leases, pulses, requests, missingManagers, places, size, lineage, List.of());
    }

    /** The state of a node. Lists are in this order. */
    public enum NodeState {
        PRIMARY,
        /** The node has everything that its primary acknowledged, and may take over. */
        REPLICA,
        /** The node runs and gets the data that it lacks. */
        CATCHING_UP,
        SPARE,
        /** The node loads its files, and can have no role before that is done. */
        LOADING,
        /** The node runs but has lost its connection to the managers. */
        ISOLATED,
        /** The node gives no answer. */
        DOWN
    }

    /** The state of a shard. */
    public enum ShardState {
        /** All of the configured redundancy is available. */
        OK,
        /** Like {@link #OK}, but keys that are never evicted use so much memory that they displace the cache. */
        LOW_MEMORY,
        /** The shard's memory is full and nothing can be evicted, so writes get OOM. */
        OUT_OF_MEMORY,
        /** The shard is served, but a replica, a manager or a link is missing, or a node has another cluster's data. */
        AT_RISK,
        /** The shard's primary refuses writes or cannot acknowledge them. */
        READ_ONLY,
        /** The shard has no primary at the moment, because another one is being chosen. */
        FAILING_OVER,
        /** An operator must decide how the shard continues. */
        REVIEW;

        public boolean hasPrimary() {
            return this != FAILING_OVER && this != REVIEW;
        }
    }

    public NodeState state(Node node) {
        Pulse pulse = pulses.get(node.id());
        if (pulse == null) {
            return NodeState.DOWN;
        }
        if (pulse.health().isLoading()) {
            return NodeState.LOADING;
        }
        if (!pulse.coordinated()) {
            return NodeState.ISOLATED;
        }
        Shard shard = topology.shardOf(node.id());
        if (shard == null) {
            return NodeState.SPARE;
        }
        if (pulse.leads() != 0) {
            return NodeState.PRIMARY;
        }
        Lease lease = leases.get(shard.id());
        return lease != null && lease.inSync().contains(pulse.process()) ? NodeState.REPLICA : NodeState.CATCHING_UP;
    }

    public ShardState state(Shard shard) {
        ShardState ofNodes = stateOfNodes(shard);
        boolean isAtRisk = !missingManagers.isEmpty()
                || !findings(Finding.Kind.MANAGER_LINK).isEmpty()
                || !findings(Finding.Kind.UNUSED_MACHINES).isEmpty()
                || has(shard, Finding.Kind.SMALL_NODE)
                || !foreignNodes().isEmpty()
                || brokenReplicaLinks(shard).findAny().isPresent();
        if ((ofNodes == ShardState.OK || ofNodes == ShardState.AT_RISK) && has(shard, Finding.Kind.OUT_OF_MEMORY)) {
            return ShardState.OUT_OF_MEMORY;
        }
        if (ofNodes != ShardState.OK) {
            return ofNodes;
        }
        return isAtRisk
                ? ShardState.AT_RISK
                : has(shard, Finding.Kind.LOW_MEMORY) ? ShardState.LOW_MEMORY : ShardState.OK;
    }

    private boolean has(Shard shard, Finding.Kind kind) {
        return findings(kind).stream().anyMatch(each -> each.target().equals(shard.id()));
    }

    public ClusterReport with(List<Finding> more) {
        List<Finding> all = Stream.concat(findings.stream(), more.stream()).toList();
        return new ClusterReport(topology, leases, pulses, requests, missingManagers, places, size, lineage, all);
    }

    public List<Finding> findings(Finding.Kind kind) {
        return findings.stream().filter(each -> each.kind() == kind).toList();
    }

    /** Returns the addresses of the running nodes that have the data of another cluster. */
    public List<String> foreignNodes() {
        return findings(Finding.Kind.FOREIGN_NODE).stream()
                .map(Finding::source)
                .sorted()
                .toList();
    }

    /** Returns the links that are broken although their target is in sync, and could be promoted. */
    public List<Finding> brokenReplicaLinks() {
        return topology.shards().stream().flatMap(this::brokenReplicaLinks).toList();
    }

    private Stream<Finding> brokenReplicaLinks(Shard shard) {
        return findings(Finding.Kind.REPLICA_LINK).stream()
                .filter(link -> inSync(shard).stream().map(Node::address).anyMatch(link.target()::equals));
    }

    private ShardState stateOfNodes(Shard shard) {
        if (shard.state() == Shard.State.REVIEW) {
            return ShardState.REVIEW;
        }
        List<NodeState> states = members(shard).stream().map(this::state).toList();
        if (!states.contains(NodeState.PRIMARY)) {
            return ShardState.FAILING_OVER;
        }
        if (!takesWrites(shard)) {
            return ShardState.READ_ONLY;
        }
        return states.stream().allMatch(state -> state == NodeState.PRIMARY || state == NodeState.REPLICA)
                ? ShardState.OK
                : ShardState.AT_RISK;
    }

    private boolean takesWrites(Shard shard) {
        Pulse primary = pulses.get(shard.primary());
        return primary != null && primary.health().canWrite() && !lacksReplicas(shard);
    }

    /** Returns whether writes wait for more replicas than follow the primary. */
    public boolean lacksReplicas(Shard shard) {
        Lease lease = leases.get(shard.id());
        long following = shard.replicas().stream()
                .map(pulses::get)
                .filter(pulse -> pulse != null && !pulse.health().isLoading() && pulse.upstream() == Upstream.HEARD)
                .count();
        return lease != null && following < lease.acks();
    }

    /** Returns a shard's nodes, the primary first. */
    public List<Node> members(Shard shard) {
        return topology.members(shard);
    }

    /** Returns a shard's replicas that could take over now. */
    public List<Node> inSync(Shard shard) {
        return members(shard).stream()
                .filter(node -> state(node) == NodeState.REPLICA)
                .toList();
    }

    /** Returns the nodes of each shard, and then the spares. */
    public List<Node> nodes() {
        return Stream.concat(topology.shards().stream().flatMap(shard -> members(shard).stream()), spares().stream())
                .toList();
    }

    /** Returns the nodes that are in no shard. */
    public List<Node> spares() {
        return topology.spares().stream()
                .sorted(Comparator.comparing(Node::host).thenComparingInt(Node::port))
                .toList();
    }

    /** Returns the spares that run and are not drained. */
    public List<Node> idleSpares() {
        return spares().stream()
                .filter(node ->
                        state(node) == NodeState.SPARE && !topology.drained().contains(node.id()))
                .toList();
    }

    /** Returns whether every shard has a primary. */
    public boolean isServed() {
        return topology.isFormed()
                && topology.shards().stream().map(this::state).allMatch(ShardState::hasPrimary);
    }

    /** Returns whether the cluster is complete, has three managers or more, and has each shard on several machines. */
    public boolean isRedundant() {
        return isComplete()
                && findings(Finding.Kind.FEW_MANAGERS).isEmpty()
                && topology.shards().stream()
                        .allMatch(shard -> inSync(shard).stream()
                                .anyMatch(replica -> !places.shareMachine(replica, topology.primary(shard))));
    }

    /** Returns whether all configured replicas and managers work, as do the links that a failover would need. */
    public boolean isComplete() {
        return topology.isFormed()
                && topology.shards().stream()
                        .map(this::state)
                        .allMatch(state -> state == ShardState.OK || state == ShardState.LOW_MEMORY);
    }

    /**
     * Returns how many bytes of the journal would be lost if a shard continued with its running nodes. 0 means that
     * they have all known data, and -1 that no node runs. A change over 32 KB counts as only 64 bytes.
     */
    public long lostBytes(Shard shard) {
        Pulse longest = shard.members().stream()
                .map(pulses::get)
                .filter(pulse -> pulse != null)
                .max(Comparator.naturalOrder())
                .orElse(null);
        Lease lease = leases.get(shard.id());
        return longest == null ? -1 : lease == null ? 0 : Math.max(0, lease.reached() - longest.offset());
    }

    /** Returns the shard with this id, or null. */
    public @Nullable Shard shard(String id) {
        return topology.shard(id);
    }
}
