package dev.torc.topology.node;

import dev.torc.retry.Backoff;
import dev.torc.topology.Coordination.Outcome;
import dev.torc.topology.Move;
import dev.torc.topology.Shard;
import dev.torc.topology.SlotTransfers;
import dev.torc.topology.SlotTransfers.Fetch;
import dev.torc.topology.SlotTransfers.Progress;
import dev.torc.topology.SlotTransfers.Stage;
import dev.torc.topology.Topology;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The slots that come to a shard and leave it, while this process is its primary.
 *
 * <p>A move ends with one commit of the topology, by the source's primary. So this process always knows which slots its
 * shard has lost: nobody else gives them away. The commit expects the last topology that this process has read.
 * Whatever makes another process primary, of the source or of the target, changes the topology, and so does a manager
 * that withdraws the move: the commit then changes nothing.
 *
 * <table>
 * <caption>States of the move that leaves</caption>
 * <tr><th>from</th><th>when</th><th>to</th></tr>
 * <tr><td>any</td><td>the topology has another move, or none: the last one is released</td><td>copying</td></tr>
 * <tr><td>copying</td><td>the target is close behind: the slots are held</td><td>holding</td></tr>
 * <tr><td>holding</td><td>the target has everything, in the epoch that the topology gives its shard: the new owner is committed</td><td>committing</td></tr>
 * <tr><td>holding</td><td>that takes too long, or the target is lost: released, and tried again after a pause</td><td>copying</td></tr>
 * <tr><td>committing</td><td>it is done: the slots are the target's, and the move is gone</td><td>copying</td></tr>
 * <tr><td>committing</td><td>the outcome is unknown: the same commit again, until one succeeds or the topology has changed</td><td>committing</td></tr>
 * <tr><td>committing</td><td>the topology has changed: committed again if all of the above still holds, otherwise released</td><td>committing, copying</td></tr>
 * <tr><td>any</td><td>this process is not primary any more: everything is released</td><td></td></tr>
 * </table>
 */
final class SlotMoves {
    private enum State {
        COPYING,
        HOLDING,
        COMMITTING
    }

    /** Maximum time that commands wait for a target that was close behind. */
    private static final long HOLD_NANOS = 500_000_000;

    private static final long MIN_PAUSE_NANOS = 1_000_000_000;
    private static final long MAX_PAUSE_NANOS = 30_000_000_000L;

    private final LocalNode node;
    private final SlotTransfers transfers;
    private final String shard;
    private final long epoch;

    private Topology known = Topology.EMPTY;
    private @Nullable Move leaving;
    private State state = State.COPYING;
    private long sinceNanos;
    private long pausedUntilNanos;
    private final Backoff pauseNanos = new Backoff(MIN_PAUSE_NANOS, MAX_PAUSE_NANOS);
    private boolean busy;
    private boolean isAboutToEnd;

    /** Version of the topology that a commit with an unknown outcome expected, or -1 if there is none. */
    private int unknownVersion = -1;

    SlotMoves(LocalNode node, String shard, long epoch) {
        this.node = node;
        this.transfers = node.transfers();
        this.shard = shard;
        this.epoch = epoch;
    }

    /**
     * Tells {@link SlotTransfers} which slots the shard has and gets. Must be called before clients hear of a topology.
     */
    void adopt(Topology topology) {
        Shard mine = topology.shard(shard);
        if (topology.epoch() == known.epoch() || mine == null || mine.epoch() != epoch) {
            return; // if another process is primary, this one will hear of it soon
        }
        known = topology;
        List<Fetch> fetches = new ArrayList<>();
        for (Move move : topology.moves()) {
            if (move.to().equals(shard)) {
                Shard source = Objects.requireNonNull(topology.shard(move.from()));
                fetches.add(new Fetch(move, topology.primary(source), source.epoch()));
            }
        }
        transfers.own(topology.slots(shard), fetches);
    }

    /** @param mayHold whether slots may be held now, if none are yet */
    void tick(boolean mayHold, long now) {
        adopt(node.topology());
        if (known.epoch() != node.topology().epoch()) {
            return;
        }
        Move next = known.moves().stream()
                .filter(move -> move.from().equals(shard))
                .findFirst()
                .orElse(null);
        if (!Objects.equals(next, leaving)) {
            if (leaving != null) {
                transfers.release(leaving);
            }
            leaving = next;
            isAboutToEnd = false;
            state = State.COPYING;
            pauseNanos.reset();
            pausedUntilNanos = 0;
        }
        if (next != null && busy && state == State.COMMITTING) {
            transfers.hold(next);
        } else if (next != null && !busy) {
            act(next, known, mayHold, now);
        }
    }

    /** Returns whether the leaving move's target has caught up, so that its slots are held or soon will be. */
    boolean isAboutToEnd() {
        return isAboutToEnd;
    }

    /** Returns the progress of the move that leaves this shard. */
    Progress progress() {
        return leaving == null ? Progress.NONE : transfers.progress(leaving);
    }

    private void act(Move move, Topology topology, boolean mayHold, long now) {
        Progress progress = transfers.progress(move);
        boolean isSealed = progress.stage() == Stage.SEALED
                && progress.targetEpoch()
                        == Objects.requireNonNull(topology.shard(move.to())).epoch();
        switch (state) {
            case COPYING -> {
                isAboutToEnd = progress.stage() == Stage.READY
                        ? now >= pausedUntilNanos
                        : isAboutToEnd && progress.stage() == Stage.COPYING;
                if (mayHold && progress.stage() == Stage.READY && now >= pausedUntilNanos) {
                    state = State.HOLDING;
                    sinceNanos = now;
                    transfers.hold(move);
                }
            }
            case HOLDING -> {
                if (isSealed) {
                    state = State.COMMITTING;
                    commit(move, topology);
                } else if (progress.stage() == Stage.WAITING || now - sinceNanos > HOLD_NANOS) {
                    letGo(move, now);
                } else {
                    transfers.hold(move);
                }
            }
            case COMMITTING -> {
                if (isSealed || unknownVersion == node.known().version()) {
                    commit(move, topology);
                } else {
                    letGo(move, now);
                }
            }
        }
    }

    private void letGo(Move move, long now) {
        isAboutToEnd = false;
        state = State.COPYING;
        pausedUntilNanos = now + pauseNanos.current();
        pauseNanos.increase();
        transfers.release(move);
    }

    private void commit(Move move, Topology topology) {
        int version = node.known().version();
        transfers.hold(move);
        busy = true;
        node.known().commit(topology.moved(move), List.of(), outcome -> {
            busy = false;
            if (outcome == Outcome.UNKNOWN) {
                unknownVersion = version;
            } else if (outcome == Outcome.UNAVAILABLE
                    && unknownVersion != version
                    && state == State.COMMITTING
                    && move.equals(leaving)) {
                letGo(move, node.clocks().nanos());
            }
        });
    }
}
