package dev.torc.proxy.client;

import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.Trait;
import java.util.Set;

/** The state of CLIENT PAUSE, which makes commands of all the proxy's clients wait. Any thread may use it. */
final class Pause {
    /** Commands that run others, which may write. */
    private static final Set<String> RUN_OTHERS = Set.of("exec", "eval", "evalsha", "fcall");

    private record Until(long endNs, boolean writesOnly) {}

    private volatile Until until = new Until(System.nanoTime(), true);

    /** Begins a pause. As in Redis, a running pause is never shortened. */
    synchronized void begin(long millis, boolean writesOnly) {
        long now = System.nanoTime();
        long end = now + millis * 1_000_000;
        boolean isPaused = until.endNs - now > 0;
        until = new Until(
                isPaused && until.endNs - end > 0 ? until.endNs : end, writesOnly && (!isPaused || until.writesOnly));
    }

    void end() {
        until = new Until(System.nanoTime(), true);
    }

    /** Whether a command has to wait. */
    boolean holds(CommandSpec spec) {
        return holds(true)
                && holds(spec.isWrite() || spec.has(Trait.MAY_REPLICATE) || RUN_OTHERS.contains(spec.name()));
    }

    boolean holds(boolean writes) {
        Until now = until;
        return (writes || !now.writesOnly) && now.endNs - System.nanoTime() > 0;
    }
}
