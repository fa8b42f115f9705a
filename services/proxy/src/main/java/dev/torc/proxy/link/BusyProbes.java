package dev.torc.proxy.link;

import dev.torc.proxy.topology.NodeAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tells a node that runs a long script from one that is lost. Both leave a connection silent, but the former answers
 * PING on another connection with BUSY. A PONG excuses nothing, because the silent connection may be broken.
 */
final class BusyProbes {
    private static final long STALL_MS = 1_000;

    /** The default {@code busy-reply-threshold}, and the time for the first BUSY to arrive after it. */
    private static final long THRESHOLD_MS = 5_000;

    private static final long MARGIN_MS = 500;

    private final LinkTable table;
    private final Map<NodeAddress, NodeLink> probes = new HashMap<>();

    BusyProbes(LinkTable table) {
        this.table = table;
    }

    /** Extends a timeout that would expire just as a node begins to say BUSY, as the default does. */
    static long withMargin(long timeoutMs) {
        return timeoutMs < THRESHOLD_MS ? timeoutMs : Math.max(timeoutMs, THRESHOLD_MS + MARGIN_MS);
    }

    static boolean isBusy(String error) {
        return error.startsWith("BUSY ");
    }

    /** Pings the nodes with stalled connections, and disconnects from the others. */
    void check(List<NodeLink> links, long nowNs, LinkSettings settings) {
        long sinceNs = nowNs - Math.min(STALL_MS, settings.answerMs() / 2) * 1_000_000;
        Set<NodeAddress> stalled = new HashSet<>();
        for (NodeLink link : links) {
            if (link.isStalledSince(sinceNs) && !link.isBusyProbe() && !LinkKind.isMemcached(link.kind())) {
                stalled.add(link.node());
            }
        }
        probes.values().removeIf(probe -> {
            if (!stalled.contains(probe.node())) {
                probe.close();
            }
            return !probe.isUsable();
        });
        for (NodeAddress node : stalled) {
            NodeLink probe = probes.computeIfAbsent(node, _ -> table.open(node, LinkKind.of(false, false, 0)));
            if (probe != null) {
                probe.askIfBusy();
            }
        }
    }
}
