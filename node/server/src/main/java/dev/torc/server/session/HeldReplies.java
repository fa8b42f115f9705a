package dev.torc.server.session;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.environment.ReplyGate;
import dev.torc.commands.call.environment.Successors;
import dev.torc.commands.call.state.StateKey;
import dev.torc.commands.feature.scripting.RunningScripts;
import dev.torc.persistence.LoopLog;
import dev.torc.transport.EventLoop;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * The turns of one loop whose replies wait for the journal or for replicas. Each {@link Need} has a queue of its own,
 * so that a stalled replica holds up no reply that needs only the journal.
 */
public final class HeldReplies {
    private static final StateKey<ServerState, List<HeldReplies>> ALL =
            new StateKey<>(server -> new CopyOnWriteArrayList<>());

    /** What a reply waits for. */
    enum Need {
        /** It acknowledges a write, which {@code appendfsync always} or the {@link ReplyGate} may delay. */
        GATE,
        /** It acknowledges a write that must also survive this process. */
        JOURNAL,
        /** It acknowledges a write that must also survive a failover. */
        SUCCESSORS,
        /** It only shows another's write, so it may go even when this primary can acknowledge none. */
        COMMIT;

        /** Returns the need that includes both. */
        Need and(Need other) {
            return this == COMMIT || other != COMMIT && other.compareTo(this) > 0 ? other : this;
        }
    }

    /** A session's turn that waits here. */
    abstract static class Turn {
        /** The journal position that must be safe. */
        private long position;

        private long sinceNs;

        abstract Session session();

        abstract void release();

        /** Tells the client that the writes were made, but are not known to be as safe as the settings ask. */
        abstract void endUncertain();

        /** Gives up replies that only show writes. */
        void endUnshown() {
            if (session().connection instanceof HostedSession host) {
                host.abandon();
            } else {
                endUncertain();
            }
        }
    }

    private static final Need[] NEEDS = Need.values();

    private final ServerState server;
    private final EventLoop loop;
    private final LoopLog log;
    private final List<ArrayDeque<Turn>> queues =
            Arrays.stream(NEEDS).map(_ -> new ArrayDeque<Turn>()).toList();
    private final Runnable release = this::release;
    private final Runnable askJournal = this::askJournal;

    /** Whether {@link #release} is due on the loop. */
    private final AtomicBoolean isReleasing = new AtomicBoolean();

    /** The position that the journal is asked for after this turn of the loop, or {@link Long#MIN_VALUE}. */
    private long unwritten = Long.MIN_VALUE;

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

    /** Returns a position if a reply must wait for the successors to have it, or else {@link Long#MIN_VALUE}. */
    long ifUnconfirmed(long position) {
        if (position == Long.MIN_VALUE || !successors().have(position)) {
            return position;
        }
        if (position >= log.endPosition()) { // an older position is that of a fill
            successors().replied(position);
        }
        return Long.MIN_VALUE;
    }

    private Successors successors() {
        return server.replication().successors();
    }

    private boolean mayGo(long position, Need need) {
        return switch (need) {
            case GATE -> log.mayTellOf(position);
            case JOURNAL -> log.isWritten(position) && log.mayTellOf(position);
            case SUCCESSORS -> successors().have(position) && mayGo(position, Need.JOURNAL);
            case COMMIT ->
                server.replication().gate().isSafe(position) && log.hasReadLeases() || log.mayTellOf(position);
        };
    }

    /** Holds a turn's replies until a journal position is safe. */
    void add(Turn turn, Need need, long position) {
        turn.position = position;
        turn.sinceNs = server.nanoTime(); // the turn may have begun before a long script
        queues.get(need.ordinal()).add(turn);
        any = true;
        if (need == Need.SUCCESSORS) {
            successors().ask(position);
        }
        if ((need == Need.SUCCESSORS || need == Need.JOURNAL) && !log.isWritten(position)) {
            if (unwritten == Long.MIN_VALUE) {
                loop.execute(askJournal);
            }
            unwritten = Math.max(unwritten, position);
        }
        // Whoever moves the position sets it, then looks whether any wait; here it is the other way round.
        if (mayGo(position, need)) {
            moved();
        }
    }

    /** Runs after the loop has served all ready connections, so that their changes share one write. */
    private void askJournal() {
        log.writeSoon(unwritten);
        if (log.isWritten(unwritten)) {
            moved(); // the journal did not know that a reply waits
        }
        unwritten = Long.MIN_VALUE;
    }

    /** Called when more of the journal is safe; from any thread. */
    void moved() {
        if (any && !isReleasing.getAndSet(true)) {
            try {
                loop.execute(release);
            } catch (RejectedExecutionException e) {
                any = false; // the loop has ended, and its sessions with it
            }
        }
    }

    /** Releases the sessions whose replies may go; on the loop. */
    void release() {
        isReleasing.set(false);
        boolean remain = false;
        for (Need need : NEEDS) {
            ArrayDeque<Turn> queue = queues.get(need.ordinal());
            release(queue, need);
            remain |= !queue.isEmpty();
        }
        any = remain;
    }

    private void release(ArrayDeque<Turn> queue, Need need) {
        for (@Nullable Turn first = queue.peek(); first != null; first = queue.peek()) {
            if (mayGo(first.position, need)) {
                if (need == Need.SUCCESSORS) {
                    successors().replied(first.position);
                }
                queue.remove().release();
            } else if (log.isGivenUp()) {
                queue.remove().session().breakOff("the disk of the journal does not take its writes");
            } else if (isUnconfirmed(first) && !mayGo(first.position, need)) {
                if (need == Need.COMMIT) {
                    queue.remove().endUnshown();
                } else {
                    queue.remove().endUncertain();
                }
            } else {
                break;
            }
        }
    }

    /**
     * Returns whether replicas have not confirmed a session's writes in time. Their time begins when this server's disk
     * has the writes. A slow disk or a long script is no error: writers wait for it.
     */
    private boolean isUnconfirmed(Turn turn) {
        long nowNs = server.nanoTime();
        if (!log.isSynced(turn.position) || !log.isWritten(turn.position)) {
            diskLateNs = nowNs;
        }
        long timeoutNs = log.replyTimeoutNs();
        long waitedNs = nowNs - turn.sinceNs;
        return nowNs - diskLateNs > timeoutNs
                && waitedNs > timeoutNs
                && (timeoutNs < 0
                        || waitedNs > timeoutNs + RunningScripts.of(server).stallNs());
    }
}
