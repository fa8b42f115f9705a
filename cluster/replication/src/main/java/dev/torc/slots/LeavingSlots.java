package dev.torc.slots;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.environment.SlotLinks;
import dev.torc.commands.feature.blocking.WatchGate;
import dev.torc.commands.feature.crossshard.Reservations;
import dev.torc.commands.feature.maintenance.Maintenance;
import dev.torc.journal.Journal;
import dev.torc.journal.JournalClosedException;
import dev.torc.journal.PositionGoneException;
import dev.torc.links.FetchRequest;
import dev.torc.links.LinkException;
import dev.torc.links.Outbox;
import dev.torc.protocol.client.FormatQuestion;
import dev.torc.replication.ClusterRole;
import dev.torc.server.TaskThread;
import dev.torc.server.TorcServer;
import dev.torc.store.hashing.SlotSet;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The slots that leave this shard. The primary of another shard connects and fetches them: first a copy, then changes.
 * {@link OutgoingMove} is one such link, and {@link SlotSender} sends its data.
 *
 * <p>Before the owner of slots changes, they are frozen. While they are frozen, no new fetch may begin, because the
 * change of owner may already be committed. Thread-safe.
 */
public final class LeavingSlots implements SlotLinks {
    /**
     * Maximum number of links, each with a thread. Only one move leaves at a time, but the end of earlier ones may not
     * be known yet.
     */
    private static final int OUTGOING_MAX = 16;

    private static final long WATCH_POLL_NS = 1_000_000;

    /** The stages of a move. */
    public enum Stage {
        /** No target is fetching the slots. */
        WAITING,
        /** The target is copying the slots' data. */
        COPYING,
        /** The target is at most some milliseconds behind, and no slow client watches keys of the slots. */
        READY,
        /** The slots are frozen, and the target has all their data. */
        SEALED
    }

    /**
     * The progress of a move.
     *
     * @param targetEpoch epoch in which the target's primary leads
     */
    public record Progress(Stage stage, long targetEpoch, long keys, long bytes, long totalBytes) {
        static final Progress NONE = new Progress(Stage.WAITING, 0, 0, 0, 0);
    }

    private final TorcServer torc;
    private final ServerState server;
    private final Reservations reservations;
    private final WatchGate watches;
    private final ClusterRole role;
    private final FrozenSlots frozen;
    private final TaskThread later;
    private final Runnable onStage;
    private final Consumer<String> steps;

    /** The link of each move, by the move's name. */
    private final Map<String, OutgoingMove> outgoing = new HashMap<>();

    /** The frozen slots of each move that is about to end, by the move's name. */
    private final Map<String, FrozenSlots.Hold> held = new HashMap<>();

    /** The slots of each move that waits for transactions to finish, by the move's name. */
    private final Map<String, SlotSet> draining = new HashMap<>();

    /** The progress of each move whose target has everything, by the move's name. */
    private final Map<String, Progress> sealed = new HashMap<>();

    private SlotSet owned = SlotSet.NONE;
    private boolean leads;

    /**
     * @param onStage run when the stage of a move may have changed
     * @param steps gets the name of each step before it is done
     */
    LeavingSlots(
            TorcServer torc,
            ClusterRole role,
            FrozenSlots frozen,
            TaskThread later,
            Runnable onStage,
            Consumer<String> steps) {
        this.torc = torc;
        this.server = torc.state();
        this.reservations = Reservations.of(server);
        this.watches = WatchGate.of(server);
        this.role = role;
        this.frozen = frozen;
        this.later = later;
        this.onStage = onStage;
        this.steps = steps;
    }

    /** Sets the slots that others may fetch while this server leads the shard. */
    synchronized void own(SlotSet slots) {
        owned = slots;
        leads = true;
    }

    /** Ends all moves. Called when this server no longer leads the shard. */
    synchronized void rest() {
        leads = false;
        held.values().forEach(frozen::thaw);
        held.clear();
        draining.clear();
        reopen();
        Maintenance.of(server).note(Maintenance.Cause.MOVE, false);
        sealed.clear();
        outgoing.values().forEach(move -> move.out.cut());
        outgoing.clear();
    }

    @Override
    public @Nullable String serve(Client client, List<String> arguments) {
        FetchRequest request;
        try {
            request = FetchRequest.parse(arguments);
        } catch (LinkException e) {
            return "ERR " + e.getMessage();
        }
        if (request.formats() < FormatQuestion.OLDEST_PEER) {
            return "OLDNODE a node of the target shard " + FormatQuestion.TOO_OLD;
        }
        if (client.replica()) {
            return "ERR this connection is a link already";
        }
        synchronized (this) {
            if (!leads || !role.leads(request.epoch())) {
                return "ERR this node does not lead in epoch " + request.epoch();
            }
            if (held.containsKey(request.move())) {
                return "ERR these slots stand frozen now: come again";
            }
            if (!request.slots().without(owned).isEmpty()) {
                return "ERR this shard does not have all of slots " + request.slots();
            }
            if (outgoing.size() >= OUTGOING_MAX && !outgoing.containsKey(request.move())) {
                return "ERR too many moves (expected: at most " + OUTGOING_MAX + ")";
            }
            OutgoingMove move = new OutgoingMove(client, request, new Outbox(client, server));
            OutgoingMove before = outgoing.put(request.move(), move);
            if (before != null) {
                before.out.cut();
            }
            move.out.start("torc-slots-send-" + request.move(), () -> send(move));
        }
        return null;
    }

    private void send(OutgoingMove move) {
        SlotSet slots = move.request.slots();
        try (move.out;
                SlotSender sender =
                        new SlotSender(move, torc.replicationJournal().want(), server.keyspace(), steps)) {
            server.log().info("Migrating slots {} to another shard", slots);
            sender.run();
        } catch (IOException | JournalClosedException e) {
            server.log().info("The migration of slots {} stopped: {}", slots, e.getMessage());
        } catch (PositionGoneException e) {
            server.log().warn("The backlog no longer covers the migration of slots {}; restarting it", slots);
        } catch (RuntimeException | Error e) {
            server.log().error("The migration of slots {} failed", slots, e);
        } finally {
            forget(move);
        }
    }

    private void forget(OutgoingMove move) {
        synchronized (this) {
            outgoing.remove(move.request.move(), move);
        }
        onStage.run();
    }

    @Override
    public void reached(Client client, long asOfNs, long hold) {
        synchronized (this) {
            OutgoingMove move = of(client);
            if (move == null) {
                return;
            }
            boolean wasReady = move.isReady();
            move.asOfNs = asOfNs;
            String name = move.request.move();
            FrozenSlots.Hold frozenNow = held.get(name);
            if (frozenNow != null && hold == frozenNow.number()) {
                steps.accept("source-sealed");
                sealed.put(name, progress(move, Stage.SEALED));
            } else if (wasReady == move.isReady()) {
                return;
            }
        }
        onStage.run();
    }

    @Override
    public void forget(Client client) {
        OutgoingMove move = of(client);
        if (move != null) {
            move.out.cut();
        }
    }

    private synchronized @Nullable OutgoingMove of(Client client) {
        for (OutgoingMove move : outgoing.values()) {
            if (move.client == client) {
                return move;
            }
        }
        return null;
    }

    /** Returns the progress of a move. */
    public synchronized Progress progress(String move) {
        Progress last = sealed.get(move);
        if (last != null) {
            return last;
        }
        OutgoingMove known = outgoing.get(move);
        if (known == null) {
            return Progress.NONE;
        }
        boolean isReady = known.isReady() && watches.drain(move, known.request.slots());
        return progress(known, isReady ? Stage.READY : Stage.COPYING);
    }

    private static Progress progress(OutgoingMove move, Stage stage) {
        return new Progress(
                stage,
                move.request.targetEpoch(),
                move.sentKeys,
                move.sentBytes,
                Math.max(move.sentBytes, move.totalBytes));
    }

    private void reopen() {
        reservations.reopen();
        watches.reopen();
    }

    private synchronized void holdIfDraining(String move) {
        if (draining.get(move) instanceof SlotSet slots) {
            hold(move, slots);
        }
    }

    /**
     * Lets commands on the slots of a move wait, so that the target gets their last changes. Watches and open
     * cross-shard transactions do not migrate, so they finish first.
     */
    public synchronized void hold(String move, SlotSet slots) {
        if (!leads || held.containsKey(move)) {
            return;
        }
        draining.put(move, slots);
        if (!watches.close(slots)) {
            later.after(WATCH_POLL_NS, () -> holdIfDraining(move));
            return;
        }
        if (!reservations.close(() -> later.submit(() -> holdIfDraining(move)))) {
            return;
        }
        draining.remove(move);
        // Clients hear of a shard's last slots with their first MOVED, as they do of a hand-over.
        boolean areTheLast = owned.without(slots).isEmpty();
        Maintenance.of(server).begin(Maintenance.Cause.MOVE, areTheLast ? SlotSet.NONE : slots);
        FrozenSlots.Hold hold = frozen.freezeLeaving(slots);
        held.put(move, hold);
        steps.accept("source-held");
        later.submit(() -> {
            torc.awaitLoops(); // then all commands that saw the slots unfrozen have ended
            Journal journal = torc.replicationJournal().journal();
            synchronized (this) {
                OutgoingMove link = outgoing.get(move);
                if (journal != null && link != null && hold.equals(held.get(move))) {
                    link.hold = new OutgoingMove.Hold(journal.endPosition(), hold.number());
                    link.out.wake();
                }
            }
        });
    }

    /**
     * Ends {@link #hold} for a move. Commands on its slots then run or are redirected, depending on the topology. If
     * the slots still belong to this shard, the target begins the move again.
     */
    public synchronized void release(String move) {
        FrozenSlots.Hold hold = held.remove(move);
        draining.remove(move);
        if (held.isEmpty() && draining.isEmpty()) {
            reopen();
        }
        if (hold != null) {
            steps.accept("source-released");
            frozen.thaw(hold);
            sealed.remove(move);
            OutgoingMove left = outgoing.remove(move);
            if (left != null) {
                left.out.cut();
            }
            frozen.publish();
            Maintenance.of(server).note(Maintenance.Cause.MOVE, !held.isEmpty());
        }
    }
}
