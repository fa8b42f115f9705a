package dev.torc.commands.feature.blocking;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.WaitList;
import dev.torc.commands.call.state.StateKey;
import dev.torc.store.hashing.SlotSet;
import dev.torc.store.hashing.Slots;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Lets clients get from WATCH to EXEC before slots leave this node, or it hands over to a replica. Thread-safe.
 *
 * <p>A watch cannot follow its key, so EXEC would reply as if the key had changed. Applications that watch a key in
 * order to create it take that to mean that it exists, and do not retry. A migration therefore takes two steps:
 *
 * <ol>
 *   <li>It {@linkplain #drain waits} for slow watches on its slots. Other clients do not notice that, unless such
 *       watches keep overlapping. Then new watches on these slots are postponed.
 *   <li>It {@linkplain #close postpones} all new watches, and waits briefly for the open ones.
 * </ol>
 *
 * <p>Slots are compared in 64 ranges, so that any thread can read a client's as one word.
 */
public final class WatchGate {
    /** How long after its first WATCH a client is waited for if it would lose its watch. */
    public static final long GRACE_NS = TimeUnit.SECONDS.toNanos(10);

    /** An older watch is slow. A younger one is waited for on any slot, because its client may watch more keys. */
    private static final long SLOW_NS = TimeUnit.MILLISECONDS.toNanos(250);

    /** The gate opens by itself after this time, because a stuck migration must not hold up other slots. */
    private static final long CLOSED_MS = 2_000;

    private static final long CLOSED_NS = TimeUnit.MILLISECONDS.toNanos(CLOSED_MS);
    private static final int SLOTS_PER_RANGE = Slots.COUNT / Long.SIZE;
    private static final StateKey<ServerState, WatchGate> KEY = new StateKey<>(WatchGate::new);

    private final ServerState server;
    private final WaitList waiting = new WaitList();
    private volatile boolean isClosed;
    private volatile long closedNs;

    /** The ranges on which slow watches overlap, and when that was last seen. */
    private volatile long crowdedRanges;

    private volatile long crowdedNs;

    /** The latest migration, and when it began to wait. A shard is the source of one migration at a time. */
    private String move = "";

    private long moveReadyNs;
    private boolean isDelayLogged;

    private WatchGate(ServerState server) {
        this.server = server;
    }

    public static WatchGate of(ServerState server) {
        return server.states().get(KEY);
    }

    private static long rangeOf(int slot) {
        return 1L << (slot / SLOTS_PER_RANGE);
    }

    private static long rangesOf(SlotSet slots) {
        return slots.stream().mapToLong(WatchGate::rangeOf).reduce(0, (some, more) -> some | more);
    }

    /** Returns the watched keys of a WATCH's client for it to add to, or null after postponing the command. */
    public @Nullable WatchedKeys enter(Call call) {
        Client client = call.client();
        long ranges = 0;
        for (int i = 1; i < call.count(); i++) {
            ranges |= rangeOf(call.home(i));
        }
        if (isCrowded(ranges) && !wouldLoseWatch(client, crowdedRanges) && !awaitDrained(client, ranges)) {
            return null;
        }
        boolean isFirst = WatchedKeys.of(client) == null;
        WatchedKeys watched = WatchedKeys.open(server, client); // first, so that close() sees it or this sees close()
        if (isFirst && isClosed && !waiting.await(client, this::isOpen, CLOSED_MS, server::nanoTime)) {
            WatchedKeys.forget(client);
            return null;
        }
        watched.addRanges(ranges);
        return watched;
    }

    /** A proxy would take a long silence for a failure, so it is told to repeat the command. */
    private boolean awaitDrained(Client client, long ranges) {
        boolean isProxy = client.isSharedByProxy();
        long timeoutMs = isProxy ? CLOSED_MS : TimeUnit.NANOSECONDS.toMillis(GRACE_NS);
        boolean isOver = waiting.await(client, () -> !isCrowded(ranges), timeoutMs, server::nanoTime);
        if (isOver && isProxy && isCrowded(ranges)) {
            throw new CommandException("TRYAGAIN the key's slot migrates as soon as the open watches have ended");
        }
        return isOver;
    }

    private boolean isCrowded(long ranges) {
        return (crowdedRanges & ranges) != 0 && server.nanoTime() - crowdedNs <= CLOSED_NS;
    }

    private boolean isOpen() {
        return !isClosed || server.nanoTime() - closedNs > CLOSED_NS;
    }

    /** Whether a client has recently begun to watch keys, and its EXEC could still succeed. Any thread. */
    public boolean awaits(Client client) {
        return ageNs(client) < GRACE_NS;
    }

    private long ageNs(Client client) {
        return WatchedKeys.ifOpen(client) instanceof WatchedKeys watched
                ? server.nanoTime() - watched.openedNs()
                : Long.MAX_VALUE;
    }

    /** A hosted session ends with the first slots that leave, whichever keys it watches. */
    private boolean wouldLoseWatch(Client client, long ranges) {
        return WatchedKeys.ifOpen(client) instanceof WatchedKeys watched
                && (client.hosted() != null || (watched.ranges() & ranges) != 0)
                && awaits(client);
    }

    /** Returns whether no slow watch delays a migration that is otherwise ready. Called several times per second. */
    public synchronized boolean drain(String move, SlotSet slots) {
        long nowNs = server.nanoTime();
        if (!move.equals(this.move)) {
            this.move = move;
            moveReadyNs = nowNs;
            isDelayLogged = false;
        }
        long ranges = rangesOf(slots);
        boolean isDrained = true;
        for (Client client : server.clients().all()) {
            long ageNs = ageNs(client);
            if (ageNs < SLOW_NS || !wouldLoseWatch(client, ranges)) {
                continue;
            }
            isDrained = false;
            if (ageNs < nowNs - moveReadyNs || isCrowded(ranges)) {
                crowdedNs = nowNs;
                crowdedRanges = ranges;
            }
            if (!isDelayLogged && nowNs - moveReadyNs > CLOSED_NS) {
                isDelayLogged = true;
                server.log()
                        .info(
                                "The migration of slots {} waits for clients that take long from WATCH to EXEC, such as {}",
                                slots,
                                client.connection().remoteAddress());
            }
        }
        waiting.release();
        return isDrained;
    }

    /** Postpones new watches until {@link #reopen}. Returns false if it must be called again after a pause. */
    public synchronized boolean close(SlotSet slots) {
        if (!isClosed) {
            closedNs = server.nanoTime();
            isClosed = true;
        }
        long ranges = rangesOf(slots);
        return server.clients().all().stream()
                .noneMatch(client -> ageNs(client) < SLOW_NS || wouldLoseWatch(client, ranges));
    }

    public synchronized void reopen() {
        isClosed = false;
        crowdedRanges = 0;
        waiting.release();
    }
}
