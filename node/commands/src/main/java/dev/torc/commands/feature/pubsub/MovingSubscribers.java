package dev.torc.commands.feature.pubsub;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.call.state.StateKey;
import dev.torc.store.hashing.SlotSet;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gives proxies time to bring their subscribers to this node after a topology change. They cannot subscribe in advance,
 * so the messages that can wait are delayed: those of shard channels, and expiry events. Thread-safe.
 */
public final class MovingSubscribers {
    /** The former owner ends its subscriptions within 100 ms, and a proxy then needs a few round trips. */
    private static final long CHANNELS_MS = 400;

    /** Each subscriber may need a new connection. */
    private static final long EXPIRY_NS = TimeUnit.SECONDS.toNanos(1);

    private static final StateKey<ServerState, MovingSubscribers> KEY = new StateKey<>(MovingSubscribers::new);

    private record Arrival(SlotSet slots, long atMs) {
        /** A clock that jumps in either direction ends the wait. */
        boolean isRecent(long nowMs) {
            return Math.abs(nowMs - atMs) < CHANNELS_MS;
        }
    }

    private final ServerState server;
    private volatile List<Arrival> arrivals = List.of();
    private volatile long regroupedNs;
    private @Nullable ClusterView shown;

    private MovingSubscribers(ServerState server) {
        this.server = server;
        this.regroupedNs = server.nanoTime() - EXPIRY_NS;
    }

    public static MovingSubscribers of(ServerState server) {
        return server.states().get(KEY);
    }

    /** Takes a topology before commands see it. */
    public synchronized void show(ClusterView next) {
        ClusterView before = shown;
        shown = next;
        if (before == null || before.shardsWithSlots() == 0 || !next.isPrimary()) {
            return;
        }
        if (!before.isPrimary()
                || before.shards().size() != next.shards().size()
                || before.shardsWithSlots() != next.shardsWithSlots()) {
            regroupedNs = server.nanoTime();
        }
        SlotSet arrived = slotsOf(next).without(slotsOf(before));
        if (!arrived.isEmpty()) {
            long nowMs = server.wallMs();
            arrivals = Stream.concat(
                            arrivals.stream().filter(arrival -> arrival.isRecent(nowMs)),
                            Stream.of(new Arrival(arrived, nowMs)))
                    .toList();
        }
    }

    private static SlotSet slotsOf(ClusterView view) {
        return view.myShard() instanceof ClusterView.Shard shard
                ? view.slots(view.shards().indexOf(shard)).stream()
                        .map(range -> SlotSet.range(range.first(), range.last()))
                        .reduce(SlotSet.NONE, SlotSet::with)
                : SlotSet.NONE;
    }

    /**
     * Whether a slot has arrived so recently that the subscribers of its shard channels may still be on their way.
     *
     * @param nowMs the time of the command's batch, so that no message overtakes a refused one of the same batch
     */
    public boolean areExpectedAt(int slot, long nowMs) {
        List<Arrival> known = arrivals;
        for (int i = 0; i < known.size(); i++) {
            if (known.get(i).isRecent(nowMs) && known.get(i).slots.contains(slot)) {
                return true;
            }
        }
        return false;
    }

    /** Whether this node has just become primary, or the number of shards has just changed. */
    public boolean areReconnecting() {
        return server.nanoTime() - regroupedNs < EXPIRY_NS;
    }
}
