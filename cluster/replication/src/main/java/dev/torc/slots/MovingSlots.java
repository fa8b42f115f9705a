package dev.torc.slots;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.call.environment.CurrentView;
import dev.torc.commands.feature.blocking.Leases;
import dev.torc.commands.feature.events.KeyWatch;
import dev.torc.commands.feature.maintenance.HandOverNotices;
import dev.torc.commands.feature.pubsub.MovingSubscribers;
import dev.torc.links.Connector;
import dev.torc.replication.ClusterRole;
import dev.torc.server.TaskThread;
import dev.torc.server.TorcServer;
import dev.torc.store.hashing.Homes;
import dev.torc.store.hashing.SlotSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Migrates slot data to and from this shard, as the cluster's decisions direct.
 *
 * <pre>
 *   {@link LeavingSlots}  slots that other shards fetch
 *   {@link SlotFetch}     fetches slots from another shard, and applies the changes with {@link SlotWriter}
 *   {@link FrozenSlots}   slots whose commands wait on both sides while their owner changes
 *   {@link SlotCleaner}   deletes keys of slots that belong to another shard
 * </pre>
 *
 * <p>Thread-safe. Only {@link #close} blocks.
 */
public final class MovingSlots implements AutoCloseable {
    /** Maximum number of simultaneous fetches. Each has a thread, which the journal knows. */
    private static final int FETCHES_MAX = 6;

    /**
     * A move to this shard.
     *
     * @param move name of the move
     * @param sourceEpoch epoch in which the source's primary leads
     * @param maxRate limit for the copy in bytes per second, or 0 for none
     * @param rules the placement rules, as {@link Homes#text}. If they change, only the keys that they switch move
     */
    public record Fetch(
            String move, SlotSet slots, String host, int port, long sourceEpoch, long maxRate, String rules) {
        public Fetch(String move, SlotSet slots, String host, int port, long sourceEpoch, long maxRate) {
            this(move, slots, host, port, sourceEpoch, maxRate, "");
        }
    }

    private final TorcServer torc;
    private final ServerState server;
    private final ClusterRole role;
    private final Connector connector;
    private final Consumer<String> steps;
    private final SlotCleaner cleaner;
    private final ExecutorService fetchers;
    private final TaskThread control;

    private final FrozenSlots frozen;
    private final LeavingSlots leaving;

    /** The frozen slots of each fetch that is about to end. */
    private final Map<SlotFetch, FrozenSlots.Hold> coming = new HashMap<>();

    private List<SlotFetch> fetches = List.of();
    private SlotSet owned = SlotSet.NONE;

    /** Freezes all slots until their owners are known. */
    private FrozenSlots.@Nullable Hold unknown;

    /** Freezes the slots that this server led until now. It ends when this server follows their new primary. */
    private FrozenSlots.@Nullable Hold handedOver;

    private boolean resting = true;
    private boolean closed;

    /**
     * @param view the topology that commands see
     * @param onStage run when the stage of a leaving move may have changed
     * @param steps gets the name of each step of a move before it is done; a test may end the process there
     * @param cleaningDelayMs how long keys stay after their slot has moved to another shard
     */
    public MovingSlots(
            TorcServer torc,
            ClusterRole role,
            Connector connector,
            CurrentView view,
            Runnable onStage,
            Consumer<String> steps,
            long cleaningDelayMs) {
        this.torc = torc;
        this.server = torc.state();
        this.role = role;
        this.connector = connector;
        this.steps = steps;
        this.cleaner = new SlotCleaner(
                server.keyspace(), torc.persistence().newLoopLog(), server.log(), steps, cleaningDelayMs);
        this.fetchers = Executors.newFixedThreadPool(
                FETCHES_MAX,
                task -> Thread.ofPlatform().name("torc-slots-fetch").daemon().unstarted(task));
        this.control = new TaskThread("torc-slots", server.log());
        this.frozen = new FrozenSlots(view, control, server.keyspace());
        this.leaving = new LeavingSlots(torc, role, frozen, control, onStage, steps);
    }

    /** Returns the slots that other shards fetch. */
    public LeavingSlots leaving() {
        return leaving;
    }

    /** Sets the placement rules, as {@link Homes#text}. Must be called before {@link #own} and {@link #show}. */
    public synchronized void place(String rules) {
        Homes before = server.keyspace().homes();
        if (rules.equals(before.text())) {
            return;
        }
        server.keyspace().homes(Homes.of(before.pinned(), rules));
        SlotSet others = SlotSet.ALL.without(owned);
        if (!resting && !closed && !others.isEmpty()) { // keys may have left, although no slot has
            cleaner.startOver(before);
            control.submit(() -> {
                KeyWatch.of(server).forget(SlotSet.ALL);
                Leases.of(server).forget(server.keyspace(), others);
            });
        }
    }

    /**
     * Sets the slots that this shard has, and those that it must fetch, while this server leads it. Keys of all other
     * slots are deleted in the background.
     */
    public synchronized void own(SlotSet slots, List<Fetch> wanted) {
        boolean same = !resting
                && slots.equals(owned)
                && wanted.equals(fetches.stream().map(SlotFetch::what).toList());
        if (same || closed) {
            return;
        }
        SlotSet lost = owned.without(slots);
        if (!resting && !lost.isEmpty()) {
            control.submit(() -> {
                KeyWatch.of(server).forget(server.keyspace().homes().hashSlots(lost));
                Leases.of(server).forget(server.keyspace(), lost);
            });
        }
        steps.accept("slots-known");
        resting = false;
        owned = slots;
        leaving.own(slots);
        List<SlotFetch> next = wanted.stream().map(this::running).toList();
        fetches.stream().filter(fetch -> !next.contains(fetch)).forEach(SlotFetch::stop);
        SlotSet fetched = wanted.stream().map(Fetch::slots).reduce(SlotSet.NONE, SlotSet::with);
        frozen.keepFetched(fetched);
        cleaner.keep(slots.with(fetched));
        next.stream().filter(fetch -> !fetches.contains(fetch)).forEach(fetchers::execute);
        fetches = next;
        // Frozen slots stay frozen until the next view. Otherwise clients would be redirected back and forth.
    }

    /** Lets commands with keys wait until the owners of slots are known. Called when the server starts. */
    public synchronized void awaitView() {
        frozen.thaw(unknown);
        unknown = frozen.freeze(SlotSet.ALL);
    }

    /**
     * Shows a new topology to commands. Must be called after {@link #own}. If this server has just lost its role as
     * primary, commands wait until the next primary serves. That one may hear of its role later, and would send clients
     * back.
     */
    public synchronized void show(ClusterView next) {
        ClusterView.Shard mine = next.myShard();
        boolean leads = mine != null && mine.primary().id().equals(next.myself().id());
        List<FrozenSlots.Hold> ended = new ArrayList<>();
        if (unknown != null) {
            ended.add(unknown);
        }
        if (leads && handedOver != null) {
            ended.add(handedOver);
        } else if (!leads && !resting && mine != null && !frozen.has(handedOver)) {
            handedOver = frozen.freezeBriefly(owned);
            role.whenLinked(this::endHandover);
        }
        coming.forEach((fetch, hold) -> {
            if (!fetches.contains(fetch)) {
                ended.add(hold);
            }
        });
        coming.keySet().retainAll(fetches);
        HandOverNotices.of(server).show(next);
        MovingSubscribers.of(server).show(next);
        frozen.show(next, ended);
    }

    private synchronized void endHandover() {
        frozen.end(handedOver);
    }

    private SlotFetch running(Fetch what) {
        for (SlotFetch fetch : fetches) {
            if (fetch.what().equals(what)) {
                return fetch;
            }
        }
        return new SlotFetch(what, torc, role, connector, this);
    }

    /** Ends all moves, holds and deletions. Called when this server does not lead any more. */
    public synchronized void rest() {
        if (resting) {
            return;
        }
        resting = true;
        fetches.forEach(SlotFetch::stop);
        fetches = List.of();
        coming.values().forEach(frozen::thaw);
        coming.clear();
        leaving.rest();
        cleaner.rest();
        frozen.keepFetched(SlotSet.NONE);
        frozen.publish();
    }

    /** Sets the processes of the replicas that must have a change before it is confirmed to its source. */
    public void confirmWith(List<String> processes) {
        role.listInSync(processes);
    }

    // ---- what fetches ask

    /** Returns all slots that the shard has or fetches. */
    synchronized SlotSet kept() {
        return fetches.stream().map(fetch -> fetch.what().slots()).reduce(owned, SlotSet::with);
    }

    /** Lets commands on a fetch's slots, and commands on all keys, wait. Does nothing if the fetch was just stopped. */
    synchronized void hold(SlotFetch fetch) {
        if (fetches.contains(fetch)) {
            coming.put(fetch, frozen.freeze(fetch.what().slots()));
        }
    }

    /** Ends {@link #hold}. */
    synchronized void release(SlotFetch fetch) {
        frozen.end(coming.remove(fetch));
    }

    /** Called when a fetch reaches a step. A test may end the process there. */
    void reached(String step) {
        steps.accept(step);
    }

    @Override
    public void close() {
        synchronized (this) {
            rest();
            closed = true;
        }
        control.abort();
        cleaner.close();
        fetchers.close(); // waits, because the threads may still write
    }
}
