package dev.torc.commands.call.client;

import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.store.Keyspace;

/** Makes commands wait for a time. Thread-safe. */
public final class Pause {
    /** The cause of a pause. Ending one does not end the other. */
    public enum Reason {
        /** CLIENT PAUSE. It also stops expiry and eviction. */
        COMMAND,
        /**
         * This server or another one is about to become primary. Commands without keys go on, because some are needed
         * for it.
         */
        FAILOVER,
        /** Replicas catch up before this server stops. The waiting writes run only if the shutdown fails. */
        SHUTDOWN
    }

    /** @param writesOnly whether commands that only read go on */
    private record Span(long untilMs, boolean writesOnly) {
        private static final Span NONE = new Span(0, false);

        boolean isOn(long nowMs) {
            return untilMs > nowMs;
        }

        boolean isOver(long nowMs) {
            return untilMs != 0 && !isOn(nowMs);
        }

        boolean holds(boolean writes, long nowMs) {
            return isOn(nowMs) && (!writesOnly || writes);
        }
    }

    private final Keyspace keyspace;
    private final Runnable onStart;
    private final WaitList waiting = new WaitList();
    private volatile Span byCommand = Span.NONE;
    private volatile Span byFailover = Span.NONE;
    private volatile Span byShutdown = Span.NONE;

    /** Until when hosted clients may not read either. It is within {@link #byCommand}. */
    private volatile long hostedUntilMs;

    public Pause(Keyspace keyspace, Runnable onStart) {
        this.onStart = onStart;
        this.keyspace = keyspace;
    }

    /**
     * Pauses until a time. A current pause can only get longer and stricter, as in Redis.
     *
     * @param writes whether only commands that may write wait
     */
    public synchronized void start(Reason reason, long endMs, boolean writes, long nowMs) {
        Span old = span(reason);
        set(
                reason,
                old.isOn(nowMs)
                        ? new Span(Math.max(old.untilMs, endMs), old.writesOnly && writes)
                        : new Span(endMs, writes));
        onStart.run();
    }

    /** Pauses all commands of hosted clients, but only the writes of others, because the cluster must keep working. */
    public synchronized void startForHosted(long endMs, long nowMs) {
        hostedUntilMs = Math.max(byCommand.untilMs, endMs);
        start(Reason.COMMAND, endMs, true, nowMs);
    }

    /** Lets commands that only read go on during the pause. */
    public synchronized void allowReads(Reason reason) {
        Span old = span(reason);
        if (old.untilMs != 0 && !old.writesOnly) {
            set(reason, new Span(old.untilMs, true));
            waiting.release();
        }
    }

    /** Ends a pause, after CLIENT UNPAUSE or a failover. */
    public synchronized void end(Reason reason) {
        set(reason, Span.NONE);
        waiting.release();
    }

    private Span span(Reason reason) {
        return switch (reason) {
            case COMMAND -> byCommand;
            case FAILOVER -> byFailover;
            case SHUTDOWN -> byShutdown;
        };
    }

    private void set(Reason reason, Span to) {
        if (reason == Reason.COMMAND) {
            keyspace.hold(Keyspace.Hold.PAUSE, to.untilMs != 0);
            hostedUntilMs = hostedUntilMs == 0 ? 0 : to.untilMs;
            byCommand = to;
        } else if (reason == Reason.FAILOVER) {
            byFailover = to;
        } else {
            byShutdown = to;
        }
    }

    public boolean isOn(long nowMs) {
        return byCommand.isOn(nowMs) || byFailover.isOn(nowMs) || byShutdown.isOn(nowMs);
    }

    public boolean isOnForShutdown(long nowMs) {
        return byShutdown.isOn(nowMs);
    }

    public boolean isOnForFailover(long nowMs) {
        return byFailover.isOn(nowMs);
    }

    /**
     * Whether a command has to wait. If so, its client is postponed until the pause is over.
     *
     * @param writes whether the command may change keys
     */
    public boolean holds(Client client, CommandSpec spec, boolean writes, long nowMs) {
        if (!applies(client, spec, writes, nowMs)) {
            return false;
        }
        Wait<?> wait = waiting.add(client).endOnHangUp();
        return applies(client, spec, writes, nowMs) || !wait.takeBack(); // the pause may have ended just now
    }

    private boolean applies(Client client, CommandSpec spec, boolean writes, long nowMs) {
        return byCommand.holds(writes, nowMs)
                || byShutdown.holds(writes, nowMs)
                || client.hosted() != null && hostedUntilMs > nowMs
                || byFailover.holds(writes, nowMs) && spec.concernsKeys();
    }

    /** Lets the waiting clients continue if a pause has just ended. Called regularly. */
    public void releaseIfOver(long nowMs) {
        if (!byCommand.isOver(nowMs) && !byFailover.isOver(nowMs)) {
            return;
        }
        synchronized (this) {
            if (byCommand.isOver(nowMs)) {
                set(Reason.COMMAND, Span.NONE);
            }
            if (byFailover.isOver(nowMs)) {
                set(Reason.FAILOVER, Span.NONE);
            }
        }
        waiting.release();
    }

    /** Returns how many clients wait. */
    public int waiting() {
        return waiting.count();
    }
}
