package dev.torc.topology.manager;

import dev.torc.topology.Clocks;
import dev.torc.topology.Coordination;
import dev.torc.topology.FailedNodes;
import dev.torc.topology.Lease;
import dev.torc.topology.Lineage;
import dev.torc.topology.Node;
import dev.torc.topology.NodeFormats;
import dev.torc.topology.PatchingCoordination;
import dev.torc.topology.Paths;
import dev.torc.topology.Place;
import dev.torc.topology.Request;
import dev.torc.topology.Size;
import dev.torc.topology.Timing;
import dev.torc.topology.Topology;
import dev.torc.topology.TopologyFormat;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/** All of the coordination tree that the active manager works with. */
final class View {
    /** Commits go through this service, because it knows the topology that their patches start from. */
    final Coordination coordination;

    final Mirror<Topology> topology;
    final Mirror<Lineage> lineage;
    final Mirror<Topology> offer;
    final Mirror<FailedNodes> failed;
    final Mirror<NodeFormats> formats;
    final Mirror<Size> size;
    final MirrorFolder<Node> nodes;
    final MirrorFolder<Place> places;

    /** Belongs to the manager, which also keeps it current as a standby. */
    final MirrorFolder<Lease> leases;

    final MirrorFolder<Request> requests;
    private final OldPatches oldPatches;
    private final List<Watched> all;

    /** What a commit may change, and the next decision must know. */
    private final List<Watched> decided;

    View(Coordination service, Clocks clocks, Timing timing, MirrorFolder<Lease> leases, Consumer<String> log) {
        coordination = new PatchingCoordination(service);
        oldPatches = new OldPatches(service);
        // Values are read again now and then, in case a notice was lost.
        long later = timing.renewalNanos() * 10;
        topology = new Mirror<>(coordination, clocks, Paths.TOPOLOGY, TopologyFormat::decode, later, log);
        lineage = new Mirror<>(coordination, clocks, Paths.LINEAGE, Lineage::decode, later, log);
        offer = new Mirror<>(coordination, clocks, Paths.OFFER, TopologyFormat::decode, later, log);
        failed = new Mirror<>(coordination, clocks, Paths.FAILED, FailedNodes::decode, later, log);
        formats = new Mirror<>(coordination, clocks, Paths.FORMATS, NodeFormats::decode, later, log);
        nodes = new MirrorFolder<>(coordination, clocks, Paths.NODES, Node::decode, later, log);
        size = new Mirror<>(coordination, clocks, Paths.SIZE, Size::decode, later, log);
        places = new MirrorFolder<>(coordination, clocks, Paths.PLACES, Place::decode, Long.MAX_VALUE, log);
        this.leases = leases;
        requests = new MirrorFolder<>(coordination, clocks, Paths.REQUESTS, Request::decode, later, log);
        all = List.of(topology, lineage, offer, failed, formats, size, nodes, places, requests);
        decided = List.of(topology, lineage, offer, failed, formats, size, requests);
    }

    Lineage lineage() {
        return Objects.requireNonNullElse(lineage.value(), Lineage.NONE);
    }

    void tick(long now) {
        all.forEach(watched -> watched.tick(now));
        oldPatches.tick(topology.version());
    }

    /** Reads again what a commit may have changed, before the next decision. */
    void refresh() {
        decided.forEach(Watched::readAgain);
        requests.all().values().forEach(Watched::readAgain);
    }

    boolean isLoaded() {
        return leases.isLoaded()
                && decided.stream().allMatch(Watched::isFresh)
                && all.stream().allMatch(Watched::isLoaded);
    }

    void close() {
        all.forEach(Watched::close);
    }
}
