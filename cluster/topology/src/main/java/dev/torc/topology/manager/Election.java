package dev.torc.topology.manager;

import dev.torc.topology.ActiveManager;
import dev.torc.topology.Clocks;
import dev.torc.topology.Coordination;
import dev.torc.topology.Coordination.Change;
import dev.torc.topology.Coordination.Outcome;
import dev.torc.topology.Paths;
import dev.torc.topology.Timing;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one manager active, so that the others need not do the same work. Nothing relies on there being only one:
 * whatever managers decide is committed by compare-and-set.
 *
 * <p>The active one renews a value each second. Who has seen the same version for the time of a lease takes its place.
 * So does a manager that reaches the nodes better ({@link ReachabilityCheck}).
 */
final class Election {
    /** More renewals than the active manager makes before it rebuilds the state. */
    private static final int WORKING_RENEWALS = 10;

    private final Coordination coordination;
    private final Clocks clocks;
    private final Timing timing;
    private final String id;
    private final BooleanSupplier confirmsState;
    private final Coordination.Watch watch;

    private boolean busy;
    private boolean active;
    private int foreignRenewals;
    private int version = -1;
    private long seenNanos;
    private long nextNanos;
    private long renewedNanos;
    private long steadySinceNanos;

    Election(Coordination coordination, Clocks clocks, Timing timing, String id, BooleanSupplier confirmsState) {
        this.coordination = coordination;
        this.clocks = clocks;
        this.timing = timing;
        this.id = id;
        this.confirmsState = confirmsState;
        this.watch = coordination.watch(Paths.MANAGER, this::changed);
    }

    /** Called after each renewal and each new connection, so that a takeover does not wait for the next poll. */
    private void changed() {
        if (active) {
            return;
        }
        if (busy || version < 0) {
            nextNanos = 0;
        } else {
            look(false);
        }
    }

    void close() {
        watch.close();
    }

    boolean isActive() {
        return active;
    }

    /** Returns whether another manager has been active for some time since this one started. */
    boolean hasSeenAnotherWork() {
        return foreignRenewals >= WORKING_RENEWALS;
    }

    /**
     * Returns the time since which the coordination service has answered this manager without a gap. Values that did
     * not change before that time prove nothing.
     */
    long steadySinceNanos() {
        return steadySinceNanos;
    }

    /** @param takesOver whether this manager takes the place of an active one that still renews */
    void tick(long now, boolean takesOver) {
        if (active && now - renewedNanos > timing.leaseNanos()) {
            active = false;
        }
        if (busy || now < nextNanos) {
            return;
        }
        nextNanos = now + timing.renewalNanos();
        if (active) {
            write(now);
        } else {
            look(takesOver);
        }
    }

    private void look(boolean takesOver) {
        busy = true;
        coordination.read(Paths.MANAGER, (outcome, found) -> {
            busy = false;
            if (outcome == Outcome.DONE) {
                found(found, takesOver, clocks.nanos());
            }
        });
    }

    private void found(Coordination.@Nullable Versioned found, boolean takesOver, long now) {
        int there = found == null ? -1 : found.version();
        if (there != version) {
            foreignRenewals++;
            version = there;
            seenNanos = now;
        }
        boolean isSelf = found != null
                && (Arrays.equals(found.value(), value(true)) || Arrays.equals(found.value(), value(false)));
        if (found == null || isSelf || takesOver || now - seenNanos >= timing.leaseNanos()) {
            write(now);
        } else {
            nextNanos = Math.min(nextNanos, seenNanos + timing.leaseNanos());
        }
    }

    private byte[] value(boolean confirms) {
        return new ActiveManager(id, confirms).encode();
    }

    private void write(long sentNanos) {
        byte[] self = value(confirmsState.getAsBoolean());
        busy = true;
        coordination.commit(List.of(Change.write(Paths.MANAGER, self, version)), outcome -> {
            busy = false;
            if (outcome == Outcome.DONE) {
                version++;
                long now = clocks.nanos();
                if (!active || now - renewedNanos > 2 * timing.renewalNanos()) {
                    steadySinceNanos = now;
                }
                active = true;
                renewedNanos = sentNanos;
            } else if (outcome == Outcome.CONFLICT) {
                active = false;
                nextNanos = 0;
            } else {
                // The next look shows whether the renewal was carried out.
                active = false;
            }
        });
    }
}
