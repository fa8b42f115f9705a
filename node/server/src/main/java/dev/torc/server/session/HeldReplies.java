package dev.torc.server.session;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.environment.Successors;
import dev.torc.commands.call.state.StateKey;
import dev.torc.commands.feature.scripting.RunningScripts;
import dev.torc.persistence.LoopLog;
import dev.torc.server.session.ReplyHolds.Hold;
import dev.torc.transport.EventLoop;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * The turns of one loop whose replies wait for the disk ({@code appendfsync always}) or for replicas
 * ({@link dev.torc.commands.call.environment.ReplyGate}), in the order of their positions. Those that wait for the
 * {@link Successors} too have a queue of their own, so that they hold up no other.
 */
public final class HeldReplies {
    private static final StateKey<ServerState, List<HeldReplies>> ALL =
            new StateKey<>(server -> new CopyOnWriteArrayList<>());

    /** What a reply waits for. */
    enum Need {
        /** It acknowledges a write. */
        GATE,
        /** It acknowledges a write that a failover must not lose. */
        SUCCESSORS,
        /** It only shows another's write, so it may go even when this primary can acknowledge none. */
        COMMIT
    }

    private final ServerState server;
    private final EventLoop loop;
    private final LoopLog log;
    private final ArrayDeque<Hold> writers = new ArrayDeque<>();
    private final ArrayDeque<Hold> forSuccessors = new ArrayDeque<>();
    private final ArrayDeque<Hold> readers = new ArrayDeque<>();
    private volatile boolean any;

    /** When the first session was last seen waiting for this server's own disk. */
    private long diskLateNs;

    private HeldReplies(ServerState server, EventLoop loop, LoopLog log) {
        this.server = server;
        this.diskLateNs = server.nanoTime();
        this.loop = loop;
        this.log = log;
    }

    static HeldReplies create(ServerState server, EventLoop loop, LoopLog log) {
        HeldReplies held = new HeldReplies(server, loop, log);
        server.states().get(ALL).add(held);
        return held;
    }

    /** Returns whether any event loop holds a reply; from any thread. */
    public static boolean areAny(ServerState server) {
        return server.states().get(ALL).stream().anyMatch(held -> held.any);
    }

    /**
     * Asks the successors for all changes so far, also those of other loops. Returns the position to wait for, or
     * {@link Long#MIN_VALUE} if replies may go.
     */
    long askSuccessors() {
        long end = log.endOfAll();
        if (end == Long.MIN_VALUE) {
            return end;
        }
        if (mayGo(end, Need.SUCCESSORS)) {
            successors().replied(end);
            return Long.MIN_VALUE;
        }
        successors().ask(end);
        return end;
    }

    private Successors successors() {
        return server.replication().successors();
    }

    private boolean mayGo(long position, Need need) {
        return switch (need) {
            case GATE -> log.mayTellOf(position);
            case SUCCESSORS -> successors().have(position) && log.mayTellOf(position);
            case COMMIT ->
                server.replication().gate().isSafe(position) && log.hasReadLeases() || log.mayTellOf(position);
        };
    }

    /** Holds a turn's replies until {@link Hold#position} is safe. */
    void add(Hold hold, Need need) {
        (need == Need.GATE ? writers : need == Need.COMMIT ? readers : forSuccessors).add(hold);
        any = true;
        // Whoever moves the position sets it, then looks whether any wait; here it is the other way round.
        if (mayGo(hold.position(), need)) {
            loop.execute(this::release);
        }
    }

    /** Called when more of the journal is safe; from any thread. */
    void moved() {
        if (any) {
            try {
                loop.execute(this::release);
            } catch (RejectedExecutionException e) {
                any = false; // the loop has ended, and its sessions with it
            }
        }
    }

    /** Releases the sessions whose replies may go; on the loop. */
    void release() {
        release(writers, Need.GATE);
        release(forSuccessors, Need.SUCCESSORS);
        release(readers, Need.COMMIT);
        any = !writers.isEmpty() || !forSuccessors.isEmpty() || !readers.isEmpty();
    }

    private void release(ArrayDeque<Hold> queue, Need need) {
        for (@Nullable Hold first = queue.peek(); first != null; first = queue.peek()) {
            if (mayGo(first.position(), need)) {
                if (need == Need.SUCCESSORS) {
                    successors().replied(first.position());
                }
                queue.remove().release();
            } else if (log.isGivenUp()) {
                queue.remove().giveUp();
            } else if (isUnconfirmed(first) && !mayGo(first.position(), need)) {
                queue.remove().endUncertain();
            } else {
                break;
            }
        }
    }

    /**
     * Returns whether replicas have not confirmed a session's writes in time. Their time begins when this server's disk
     * has the writes. A slow disk or a long script is no error: writers wait for it.
     */
    private boolean isUnconfirmed(Hold hold) {
        long nowNs = server.nanoTime();
        if (!log.isSynced(hold.position())) {
            diskLateNs = nowNs;
        }
        long timeoutNs = log.replyTimeoutNs();
        long waitedNs = nowNs - hold.sinceNs();
        return nowNs - diskLateNs > timeoutNs
                && waitedNs > timeoutNs
                && (timeoutNs < 0
                        || waitedNs > timeoutNs + RunningScripts.of(server).stallNs());
    }
}
