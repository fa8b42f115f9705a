package dev.torc.server.session;

import dev.torc.commands.feature.memcached.MemcachedState;
import dev.torc.transport.LoopTask;

/** Checks the sessions of one loop once a second, for clients that do nothing. */
final class SessionWatch implements LoopTask {
    private static final long SECOND_NS = 1_000_000_000;

    /** How soon it checks again while long replies are copied ahead of slow readers. */
    private static final long HURRY_NS = 50_000_000;

    private final LoopContext context;

    SessionWatch(LoopContext context) {
        this.context = context;
    }

    @Override
    public long run(long nowNs) {
        long nowMs = context.nowMs();
        long timeoutMs = context.network.timeout.longValue() * 1000;
        boolean hurries = false;
        for (Session session : context.sessions) {
            hurries |= session.hastenReply();
            session.checkOutputLimit();
            if (timeoutMs > 0) {
                session.closeIfIdle(nowMs, timeoutMs);
            }
        }
        MemcachedState.of(context.server).flushIfDue(context.server, nowMs);
        context.held.release(); // some may have waited for too long
        context.eviction.watch();
        return hurries ? HURRY_NS : SECOND_NS;
    }
}
