package dev.torc.server.session;

import dev.torc.commands.feature.stats.Activity;
import dev.torc.settings.BufferLimitsSetting;

/** Enforces {@code client-output-buffer-limit} for one session. */
final class OutputLimit {
    private final Session session;
    private boolean overSoftLimit;
    private long softLimitSinceMs;

    OutputLimit(Session session) {
        this.session = session;
    }

    /**
     * Returns the hard limit of waiting replies. {@code client-output-buffer-limit} has it unsigned, and 0 for none.
     */
    long hardBytes() {
        long hard = limit().hardBytes();
        return hard <= 0 ? Long.MAX_VALUE : hard;
    }

    private BufferLimitsSetting.Limit limit() {
        BufferLimitsSetting.Limits limits = session.context.network.outputBufferLimits.value();
        return session.client.replica()
                ? limits.replica()
                : session.client.subscribed() ? limits.pubsub() : limits.normal();
    }

    /**
     * Closes the connection if too many replies wait. Called while replies are written, after sending, and once a
     * second.
     */
    void check() {
        if (session.output.overflowed()) {
            disconnect("its replies exceed client-output-buffer-limit or network memory");
            return;
        }
        long pending = session.output.pendingBytes();
        if (pending == 0) {
            overSoftLimit = false;
            return;
        }
        BufferLimitsSetting.Limit limit = limit();
        long soft = limit.softBytes();
        if (pending > hardBytes()) {
            disconnect("its replies exceed client-output-buffer-limit, " + pending + " bytes");
        } else if (soft > 0 && pending > soft) {
            long now = session.context.nowMs();
            if (!overSoftLimit) {
                overSoftLimit = true;
                softLimitSinceMs = now;
            } else if (now - softLimitSinceMs > limit.softSeconds() * 1000L) {
                disconnect("its replies have exceeded client-output-buffer-limit for too long, " + pending + " bytes");
            }
        } else {
            overSoftLimit = false;
        }
    }

    private void disconnect(String reason) {
        session.breakOffAtLimit(Activity.Event.OUTPUT_BUFFER_LIMIT, reason);
    }
}
