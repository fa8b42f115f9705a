package dev.torc.app.up;

import dev.torc.app.up.Greeting.Holdings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A machine's directory, which outlives its processes. A cluster's data is represented by its identity. */
final class SimulatedDisk implements Disk {
    /** The seat and generation for which a manager's state was written. */
    record Owner(int seat, long generation) {}

    ClusterIdentity data = ClusterIdentity.NONE;
    boolean isStandalone;
    boolean isAdopted;
    ClusterIdentity managerState = ClusterIdentity.NONE;

    @Nullable Owner managerOwner;

    final Set<Order> orders = EnumSet.noneOf(Order.class);
    final List<ClusterIdentity> setAside = new ArrayList<>();
    private @Nullable PeerList peers;
    private Generation generation = Generation.FIRST;

    @Override
    public Holdings holdings() {
        return new Holdings(data, "mark", "marks", UpDirectory.DEFAULT, 0, PeerEncryption.Stage.REQUIRED);
    }

    @Override
    public Optional<PeerList> peers() {
        return Optional.ofNullable(peers);
    }

    @Override
    public Generation generation() {
        return generation;
    }

    @Override
    public void store(PeerList list, Generation next) {
        peers = list;
        generation = next;
    }

    @Override
    public boolean isInCluster() {
        return data.hasData() && !isStandalone && !isAdopted;
    }

    @Override
    public boolean isStandalone() {
        return isStandalone;
    }

    @Override
    public boolean hasManagerState() {
        return managerOwner != null;
    }

    @Override
    public @Nullable String unusedFiles() {
        return null;
    }

    @Override
    public Adoption prepareAdoption(Peer self, boolean hasSeat) {
        return () -> {
            isStandalone = false;
            isAdopted = true;
        };
    }

    @Override
    public Path setAside() {
        setAside.add(data);
        data = ClusterIdentity.NONE;
        isStandalone = false;
        isAdopted = false;
        peers = null;
        dropManagerState();
        return Path.of("set-aside");
    }

    @Override
    public void dropManagerState() {
        managerState = ClusterIdentity.NONE;
        managerOwner = null;
    }

    @Override
    public boolean isPending(Order order) {
        return orders.contains(order);
    }

    @Override
    public void confirm(Order order, String outcome) {
        orders.remove(order);
    }

    @Override
    public void refuse(Order order, String reason) {
        orders.remove(order);
    }
}
