package dev.torc.proxy.client;

import dev.torc.proxy.link.LinkSettings;
import dev.torc.proxy.link.LinkTable;
import dev.torc.proxy.link.LoopMemory;
import dev.torc.proxy.tenant.NodeUsers;
import dev.torc.proxy.tenant.Tenant;
import dev.torc.proxy.topology.NodeAddress;
import dev.torc.transport.EventLoop;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * One loop's connections to nodes: those of the proxy's own user, and for each {@link NodeUsers user of the nodes} that
 * has clients a table of its own. A node checks what comes on them by this user's rights.
 */
final class UserLinks {
    /** How long connections stay open when their user's last client has gone. */
    private static final long IDLE_NS = 10_000_000_000L;

    private static final class OfUser {
        final Tenant user;
        final LinkTable links;
        long usedNs;

        OfUser(Tenant user, LinkTable links) {
            this.user = user;
            this.links = links;
        }
    }

    private final EventLoop loop;
    private final LinkTable own;
    private final Map<Tenant, OfUser> byUser = new ConcurrentHashMap<>();

    UserLinks(EventLoop loop, LoopMemory memory, LinkSettings settings) {
        this.loop = loop;
        this.own = new LinkTable(loop, memory, settings);
    }

    LinkTable own() {
        return own;
    }

    LinkTable of(Tenant user) {
        OfUser known = byUser.get(user);
        if (known == null) {
            known = new OfUser(user, own.of(user.name()));
            byUser.put(user, known);
        }
        known.usedNs = loop.turnStartNs();
        return known.links;
    }

    /** Returns how many connections there are. May be called from any thread. */
    int size() {
        return all().stream().mapToInt(LinkTable::size).sum();
    }

    private List<LinkTable> all() {
        List<LinkTable> all = new ArrayList<>(List.of(own));
        byUser.values().forEach(each -> all.add(each.links));
        return all;
    }

    void settings(LinkSettings now) {
        all().forEach(links -> links.settings(now));
    }

    void restartTimeouts(long nowNs) {
        all().forEach(links -> links.restartTimeouts(nowNs));
    }

    void retire(Predicate<NodeAddress> useless) {
        all().forEach(links -> links.retire(useless));
    }

    /** Closes what was silent for too long, and what nobody needs any more. */
    void check(long nowNs) {
        own.check(nowNs);
        for (Iterator<OfUser> i = byUser.values().iterator(); i.hasNext(); ) {
            OfUser each = i.next();
            each.links.check(nowNs);
            if (each.user.clients() == 0 && nowNs - each.usedNs > IDLE_NS) {
                each.links.retire(_ -> true);
                i.remove();
            }
        }
    }
}
