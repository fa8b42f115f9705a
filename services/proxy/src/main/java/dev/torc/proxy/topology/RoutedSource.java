package dev.torc.proxy.topology;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Combines pools with at most one cluster, whose topology is followed. */
public final class RoutedSource implements TopologySource {
    private final List<Placement> pools;
    private final List<RoutedPlacement.Route> routes;
    private final List<RoutedPlacement.Help> help;
    private final Consumer<Placement> listener;
    private final @Nullable TopologySource cluster;
    private @Nullable Ejections ejections;
    private Set<NodeAddress> ejected = Set.of();
    private @Nullable Placement ofCluster;

    /**
     * @param routes name targets by index; 0 is the cluster if there is one, and the pools follow
     * @param help helpers of the cluster, if there is one, and of the pools
     * @param cluster null if there is none; the first pool then has the keys without a route
     */
    public RoutedSource(
            List<Placement> pools,
            List<RoutedPlacement.Route> routes,
            List<RoutedPlacement.Help> help,
            @Nullable Function<Consumer<Placement>, TopologySource> cluster,
            Consumer<Placement> listener) {
        this.pools = List.copyOf(pools);
        this.routes = List.copyOf(routes);
        this.help = List.copyOf(help);
        this.listener = listener;
        this.cluster = cluster == null ? null : cluster.apply(this::moved);
    }

    /** Makes the pools leave out servers that do not answer. Call it before the source is used. */
    public RoutedSource ejecting(Ejections.Rule rule) {
        List<NodeAddress> servers = pools.stream()
                .flatMap(pool -> pool.shards().stream())
                .map(Shard::primary)
                .distinct()
                .toList();
        ejections = new Ejections(servers, rule, this::eject);
        return this;
    }

    private synchronized void moved(Placement now) {
        ofCluster = now;
        listener.accept(joined(now));
    }

    private synchronized void eject(Set<NodeAddress> servers) {
        ejected = servers;
        listener.accept(ofCluster == null ? first() : joined(ofCluster));
    }

    private synchronized Placement joined(@Nullable Placement first) {
        List<Placement> all = new ArrayList<>();
        if (first != null) {
            all.add(first);
        }
        pools.forEach(pool -> all.add(pool instanceof PoolPlacement servers ? servers.without(ejected) : pool));
        return all.size() == 1 ? all.getFirst() : new RoutedPlacement(all, routes, help);
    }

    @Override
    public void suspect() {
        if (cluster != null) {
            cluster.suspect();
        }
        if (ejections != null) {
            ejections.suspect();
        }
    }

    @Override
    public void refresh(NodeLogin nodeLogin, Consumer<Boolean> then) {
        if (cluster == null) {
            then.accept(true);
        } else {
            cluster.refresh(nodeLogin, then);
        }
    }

    @Override
    public Placement first() {
        return joined(cluster == null ? null : cluster.first());
    }

    @Override
    public boolean isKnown() {
        return cluster == null || cluster.isKnown();
    }

    @Override
    public long nodeTimeoutMs() {
        return cluster == null ? TopologySource.super.nodeTimeoutMs() : cluster.nodeTimeoutMs();
    }

    @Override
    public boolean isDown(NodeAddress node) {
        return cluster != null && cluster.isDown(node);
    }

    @Override
    public void onHealth(Runnable action) {
        if (cluster != null) {
            cluster.onHealth(action);
        }
    }

    @Override
    public void close() {
        if (cluster != null) {
            cluster.close();
        }
        if (ejections != null) {
            ejections.close();
        }
    }
}
