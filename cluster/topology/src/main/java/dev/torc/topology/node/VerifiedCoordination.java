package dev.torc.topology.node;

import dev.torc.topology.Coordination;
import dev.torc.topology.Coordination.Change;
import dev.torc.topology.Coordination.CommitReply;
import dev.torc.topology.Coordination.Outcome;
import dev.torc.topology.Coordination.Versioned;
import dev.torc.topology.Lineage;
import dev.torc.topology.Lineage.Relation;
import dev.torc.topology.MalformedException;
import dev.torc.topology.Paths;
import dev.torc.topology.Shard;
import dev.torc.topology.Topology;
import dev.torc.topology.TopologyFormat;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a node away from managers that know less than it does, because obeying them could delete data or serve stale
 * values.
 *
 * <p>After each new connection, the service counts as unavailable until its topology has been compared with the node's.
 * If the managers have lost the node's topology, the node offers it to them and waits until they have rebuilt their
 * state from it. {@link Lineage} explains the comparison.
 */
final class VerifiedCoordination implements Coordination {
    /** The node whose topology is compared. */
    interface Owner {
        /** Returns the newest topology that the node has seen, in this process or an earlier one. */
        Topology newest();

        /** Called when the service becomes usable, with its topology and that value's version, or -1. */
        void accepted(Topology topology, int version, Lineage lineage);

        void rejected(Relation relation);
    }

    static final long NO_CONNECTION = -1;

    private final Coordination service;
    private final Timer timer;
    private final Owner owner;
    private final Consumer<String> log;
    private Function<byte[], Topology> decoder = TopologyFormat::decode;
    private long verifiedConnection = NO_CONNECTION;
    private Topology verifiedTopology = Topology.EMPTY;
    private boolean busy;

    VerifiedCoordination(Coordination service, Timer timer, Owner owner, Consumer<String> log) {
        this.service = service;
        this.timer = timer;
        this.owner = owner;
        this.log = log;
    }

    void readBy(Function<byte[], Topology> newDecoder) {
        decoder = newDecoder;
    }

    /** Compares the topologies, unless the current connection is verified already. */
    void verify() {
        if (busy || isVerified()) {
            return;
        }
        long connection = service.connection();
        // The lineage belongs to the topology only if it has not changed in between.
        step(
                Paths.LINEAGE,
                before -> step(
                        Paths.TOPOLOGY,
                        topology -> step(Paths.LINEAGE, lineage -> {
                            if (connection == service.connection() && versionOf(before) == versionOf(lineage)) {
                                compare(
                                        connection,
                                        topology,
                                        lineage == null ? Lineage.NONE : Lineage.decode(lineage.value()));
                            } else {
                                verify();
                            }
                        })));
    }

    private void compare(long connection, @Nullable Versioned found, Lineage lineage) {
        Topology theirs = found == null ? Topology.EMPTY : decoder.apply(found.value());
        Relation relation = lineage.relation(owner.newest(), theirs);
        if (relation == Relation.KNOWN) {
            // While an offer is pending, this node may be as outdated as the managers, and must not renew a lease.
            step(Paths.OFFER, offer -> {
                if (offer == null && connection == service.connection()) {
                    verifiedConnection = connection;
                    verifiedTopology = theirs;
                    owner.accepted(theirs, versionOf(found), lineage);
                }
            });

            return;
        }
        owner.rejected(relation);
        if (relation == Relation.LOST) {
            step(Paths.OFFER, this::offerIfNewer);
        }
    }

    private void offerIfNewer(@Nullable Versioned offered) {
        Topology own = owner.newest();
        if (offered == null || decoder.apply(offered.value()).epoch() < own.epoch()) {
            service.commit(List.of(Change.write(Paths.OFFER, TopologyFormat.encode(own), offered)), _ -> {});
        }
    }

    /** Reads a value. After a failure, the next call of {@link #verify} starts over. */
    private void step(String path, Consumer<@Nullable Versioned> next) {
        busy = true;
        service.read(path, (outcome, found) -> {
            busy = false;
            try {
                if (outcome == Outcome.DONE) {
                    next.accept(found);
                }
            } catch (MalformedException e) {
                log.accept("The managers' state cannot be read: " + e.getMessage());
            }
        });
    }

    private static int versionOf(@Nullable Versioned found) {
        return found == null ? -1 : found.version();
    }

    /** Returns the last verified connection if a shard's epoch began during it, otherwise {@link #NO_CONNECTION}. */
    long connectionThatSawBegin(String shard, long epoch) {
        return verifiedTopology.shard(shard) instanceof Shard then && then.epoch() >= epoch
                ? NO_CONNECTION
                : verifiedConnection;
    }

    private boolean isVerified() {
        return verifiedConnection == service.connection();
    }

    private void ifVerified(Runnable request, Runnable refusal) {
        if (isVerified()) {
            request.run();
        } else {
            timer.after(0, refusal);
        }
    }

    @Override
    public long connection() {
        return service.connection();
    }

    @Override
    public void read(String path, ReadReply reply) {
        ifVerified(() -> service.read(path, reply), () -> reply.read(Outcome.UNAVAILABLE, null));
    }

    @Override
    public void version(String path, VersionReply reply) {
        ifVerified(() -> service.version(path, reply), () -> reply.version(Outcome.UNAVAILABLE, -1));
    }

    @Override
    public void children(String path, ChildrenReply reply) {
        ifVerified(() -> service.children(path, reply), () -> reply.children(Outcome.UNAVAILABLE, List.of()));
    }

    @Override
    public void commit(List<Change> changes, CommitReply reply) {
        ifVerified(() -> service.commit(changes, reply), () -> reply.committed(Outcome.UNAVAILABLE));
    }

    @Override
    public Watch watch(String path, Runnable notice) {
        return service.watch(path, () -> {
            verify();
            notice.run();
        });
    }
}
