package dev.torc.topology.simulation;

import dev.torc.topology.EventQueue;
import java.util.HashSet;
import java.util.Set;
import java.util.random.RandomGenerator;

/** Links between processes. Each direction can fail by itself. */
final class Network {
    private final EventQueue events;
    private final RandomGenerator random;
    private final Set<String> cut = new HashSet<>();
    private double loss;
    private long extraDelayNanos;

    Network(EventQueue events, RandomGenerator random) {
        this.events = events;
        this.random = random;
    }

    void send(String from, String to, Runnable arrival) {
        boolean lost = loss > 0 && random.nextDouble() < loss;
        if (!lost && !isCut(from, to)) {
            long delay =
                    50_000 + random.nextLong(1_000_000) + (extraDelayNanos == 0 ? 0 : random.nextLong(extraDelayNanos));
            events.after(delay, () -> {
                if (!isCut(from, to)) {
                    arrival.run();
                }
            });
        }
    }

    /** Returns whether messages pass in both directions. */
    boolean joins(String one, String other) {
        return !isCut(one, other) && !isCut(other, one);
    }

    private boolean isCut(String from, String to) {
        return !cut.isEmpty() && cut.contains(from + ">" + to);
    }

    void cut(String from, String to) {
        cut.add(from + ">" + to);
    }

    void disturb(double newLoss, long newExtraDelayNanos) {
        loss = newLoss;
        extraDelayNanos = newExtraDelayNanos;
    }

    void heal() {
        cut.clear();
        disturb(0, 0);
    }
}
