package dev.torc.proxy.client;

import dev.torc.commands.feature.blocking.WatchGate;
import dev.torc.proxy.link.SessionLinks;
import dev.torc.proxy.link.SessionUser;
import dev.torc.proxy.resp.CommandWords;
import dev.torc.proxy.resp.Encoder;
import dev.torc.proxy.topology.NodeAddress;
import dev.torc.proxy.topology.Placement;
import dev.torc.server.hosting.LocalHosting;
import dev.torc.server.hosting.LocalReader;
import dev.torc.server.hosting.Opening;
import dev.torc.server.hosting.SessionHost;
import dev.torc.transport.Connection;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Decides where the sessions of one event loop's clients belong, and tells them when that changes. */
final class SessionRoutes {
    /** Most clients log in or leave within this time, as health checks do. */
    private static final long LOGIN_NS = 500_000_000;

    private final ClientLoop loop;
    final SessionLinks links;
    final CommandWords words;
    final Encoder encoder;
    final Set<MovingSession> sessions = new LinkedHashSet<>();

    private @Nullable NodeAddress primary;
    private @Nullable NodeAddress former;
    private long movedNs;
    private @Nullable LocalReader reader;

    /** The next check for clients without a login covers the IDs after the first, up to the second. */
    private long checkedId;

    private long dueId;
    private long checkedNs;

    SessionRoutes(ClientLoop loop) {
        this.loop = loop;
        this.links = new SessionLinks(
                loop.eventLoop(), loop.links(), () -> loop.settings().nodes());
        this.words = new CommandWords(loop.requests());
        this.encoder = new Encoder(loop.memory().pool());
        this.primary = onlyPrimary();
        this.checkedNs = loop.nowNs();
    }

    /** Looks after the links, and after clients that are slow to log in. */
    void check(long nowNs) {
        NodeAddress home = home();
        links.check(nowNs, home);
        if (home != null && nowNs - checkedNs >= LOGIN_NS) {
            for (Client client : loop.proxy().clientsBetween(checkedId, dueId)) {
                if (client.loop().equals(loop) && client instanceof SessionClient own) {
                    own.ensureSession();
                }
            }
            checkedNs = nowNs;
            checkedId = dueId;
            dueId = loop.proxy().lastClientId();
        }
    }

    private @Nullable NodeAddress onlyPrimary() {
        Placement placement = loop.placement();
        return loop.settings().hostsSessions() && placement.isCluster() && placement.areTogether(0, 1)
                ? placement.shards().getFirst().primary()
                : null;
    }

    /** Recalls all sessions if the topology or the settings have moved their home. */
    void update() {
        NodeAddress now = onlyPrimary();
        if (!Objects.equals(now, primary)) {
            former = primary;
            primary = now;
            movedNs = loop.nowNs();
            sessions.forEach(MovingSession::retry);
        }
    }

    /** Opens a session, or returns null if the user has to wait for a link. */
    @Nullable SessionHost open(NodeAddress node, Connection client, Opening opening, SessionUser user) {
        if (loop.proxy().localNode() instanceof LocalHosting local && local.isAt(node.host(), node.port())) {
            links.forget(user);
            return local.open(client, opening, user);
        }
        return links.open(node, opening, user);
    }

    /** Returns the replica in this process if it may answer reads, or else null. */
    @Nullable LocalReader reader() {
        if (!(loop.proxy().localNode() instanceof LocalHosting local) || local.isStandingIn()) {
            return null;
        }
        if (reader == null) {
            reader = local.newReader(loop.eventLoop());
        }
        return reader.isOn() ? reader : null;
    }

    boolean isHomeLocal() {
        return primary != null
                && loop.proxy().localNode() instanceof LocalHosting local
                && local.isAt(primary.host(), primary.port());
    }

    /** Whether the node is still a primary, and has been joined by another shard within a watch's grace period. */
    boolean hasJustBeenSplit(NodeAddress node) {
        return primary == null
                && loop.nowNs() - movedNs < WatchGate.GRACE_NS
                && loop.placement().shards().stream()
                        .anyMatch(shard -> shard.primary().equals(node));
    }

    boolean isHome(NodeAddress node) {
        return node.equals(primary);
    }

    /** Returns the node for a new session, or null if clients must share connections. */
    @Nullable NodeAddress home() {
        return primary == null || links.isRefusedBy(primary) || loop.proxy().isIsolated() ? null : primary;
    }

    /**
     * Returns the last home while subscribers may still be leaving it. A new client goes there first, only to depart
     * behind them like all others.
     */
    @Nullable NodeAddress former() {
        return former != null && loop.nowNs() - movedNs < SessionHost.BARRIER_NS && !links.isRefusedBy(former)
                ? former
                : null;
    }

    /** Notes that a node has no more subscribers to wait for, or is lost. */
    void vacated(NodeAddress node) {
        former = node.equals(former) ? null : former;
    }
}
