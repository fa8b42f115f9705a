package dev.torc.proxy.client;

import dev.torc.proxy.link.NodeStats;
import dev.torc.proxy.tenant.Tenant;
import dev.torc.proxy.topology.NodeAddress;
import dev.torc.server.admin.Exposition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;

/** Writes the page {@code /metrics} of a proxy. */
public record ProxyMetrics(ProxyState state, Collection<ClientLoop> loops, LongSupplier usedBytes) {

    public String text() {
        Exposition page = new Exposition();
        page.gauge("torc_proxy_clients", "Connections of clients.", state.clients());
        for (Tenant tenant : state.settings().tenants().all()) {
            page.gauge(
                    "torc_proxy_tenant_clients", "Connections by tenant.", tenant.clients(), "tenant", tenant.name());
        }
        page.gauge("torc_proxy_memory_bytes", "Memory of requests and replies in flight.", usedBytes.getAsLong());
        long links = loops.stream().mapToLong(ClientLoop::connectionsToNodes).sum();
        page.gauge("torc_proxy_node_connections", "Connections to nodes.", links);
        page.gauge(
                "torc_proxy_shards",
                "Shards that are known.",
                state.placement().shards().size());
        page.counter("torc_proxy_requests_total", "Requests answered by nodes.", sum(stats -> stats.requests));
        page.counter("torc_proxy_hot_replies_total", "GETs served from the hot-key cache.", state.hotReplies());
        page.counter("torc_proxy_repeated_total", "Times that a request was sent again.", sum(stats -> stats.repeated));
        page.counter("torc_proxy_uncertain_total", "Writes with an unknown outcome.", sum(stats -> stats.uncertain));
        page.counter("torc_proxy_given_up_total", "Requests that were not executed.", sum(stats -> stats.notExecuted));
        page.counter(
                "torc_proxy_slow_requests_total",
                "Requests that SLOWLOG got.",
                state.slow().count());
        page.counter(
                "torc_proxy_crossslot_total",
                "Commands refused with CROSSSLOT.",
                state.crossSlot().count());
        addBudgets(page);
        addTimes(page);
        addNodes(page);
        return page.text();
    }

    private long sum(ToLongFunction<LoopStats> value) {
        return loops.stream().map(ClientLoop::stats).mapToLong(value).sum();
    }

    private void addBudgets(Exposition page) {
        Budgets budgets = state.budgets();
        page.counter(
                "torc_proxy_evicted_clients_total",
                "Clients closed because unfinished requests took too much memory.",
                budgets.evictedClients.sum());
        page.counter(
                "torc_proxy_evicted_subscribers_total",
                "Clients closed because subscriptions took too much memory.",
                budgets.evictedSubscribers.sum());
        page.counter(
                "torc_proxy_rejected_subscribers_total",
                "Subscriptions refused because they took too much memory.",
                budgets.rejectedSubscribers.sum());
    }

    private void addTimes(Exposition page) {
        String name = "torc_proxy_request_seconds";
        String help = "From a request to its reply.";
        long upTo = 0;
        for (int i = 0; i < LoopStats.BUCKETS - 1; i++) {
            int bucket = i;
            upTo += sum(stats -> stats.times[bucket]);
            page.histogram(name, "_bucket", help, upTo, "le", Double.toString((1L << i) / 1e6));
        }
        long all = upTo + sum(stats -> stats.times[LoopStats.BUCKETS - 1]);
        page.histogram(name, "_bucket", help, all, "le", "+Inf");
        page.histogram(name, "_sum", help, sum(stats -> stats.nanoseconds) / 1e9);
        page.histogram(name, "_count", help, all);
    }

    private void addNodes(Exposition page) {
        Map<String, List<NodeStats>> byNode = new TreeMap<>();
        for (ClientLoop loop : loops) {
            for (Map.Entry<NodeAddress, NodeStats> entry : loop.nodes().entrySet()) {
                byNode.computeIfAbsent(entry.getKey().toString(), _ -> new ArrayList<>())
                        .add(entry.getValue());
            }
        }
        byNode.forEach((node, all) -> {
            long requests = sum(all, NodeStats::requests);
            page.counter("torc_proxy_node_requests_total", "Requests answered, by node.", requests, "node", node);
            page.counter(
                    "torc_proxy_node_seconds_total",
                    "Time that nodes had requests, the network's included.",
                    sum(all, NodeStats::nanoseconds) / 1e9,
                    "node",
                    node);
            page.counter(
                    "torc_proxy_node_lost_total",
                    "Requests that were unanswered when a connection ended.",
                    sum(all, NodeStats::lost),
                    "node",
                    node);
        });
    }

    private static long sum(List<NodeStats> all, ToLongFunction<NodeStats> value) {
        return all.stream().mapToLong(value).sum();
    }
}
