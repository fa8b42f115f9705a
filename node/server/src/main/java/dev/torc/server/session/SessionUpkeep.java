package dev.torc.server.session;

import dev.torc.commands.feature.cluster.ProxyConnections;
import dev.torc.commands.feature.memcached.MemcachedState;

/** The background work of every event loop: ends waits in time, and checks its sessions once a second. */
final class SessionUpkeep {

    private static final long SECOND_NS = 1_000_000_000;

    /** How soon the sessions are checked again while long replies are copied ahead of slow readers. */
    private static final long HURRY_NS = 50_000_000;

    private final LoopContext context;
    private boolean started;
    private boolean hurries;
    private long nextWatchNs;

    SessionUpkeep(LoopContext context) {
        this.context = context;
    }

    void run(long nowNs) {
        context.dispatcher.endWaits();
        if (!started || nowNs - nextWatchNs >= 0) {
            started = true;
            nextWatchNs = nowNs + watch();
        }
    }

    /** Whether a client depends on the next call being in time. */
    boolean isNeededSoon() {
        return hurries || context.dispatcher.hasWaits();
    }

    /** Looks after clients that do nothing. Returns the time until the next look. */
    private long watch() {
        long nowMs = context.nowMs();
        long timeoutMs = context.network.timeout.longValue() * 1000;
        hurries = false;
        for (Session session : context.sessions) {
            hurries |= session.hastenReply();
            session.outputLimit.check();
            session.dismissIfSilent(nowMs);
            if (ProxyConnections.isOutdated(context.server, session.client)) {
                session.connection.closeNow();
            } else if (timeoutMs > 0) {
                session.closeIfIdle(nowMs, timeoutMs);
            }
        }
        MemcachedState.of(context.server).flushIfDue(context.server, nowMs);
        context.held.release(); // some may have waited for too long
        context.eviction.watch();
        return hurries ? HURRY_NS : SECOND_NS;
    }
}
