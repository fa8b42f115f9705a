package dev.torc.topology.simulation;

import dev.torc.topology.Move;
import dev.torc.topology.Node;
import dev.torc.topology.SlotTransfers;
import dev.torc.topology.Topology.SlotRange;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A small model of how the data of slots moves. The target asks the source for the changes after those that it has, and
 * tells what it and its replicas have safely. The first answer is a copy.
 */
final class Transfers implements SlotTransfers {
    private static final long PAUSE_NANOS = 20_000_000;
    private static final int NEAR = 3;

    /** For a target: the changes up to a source's position are in this node's journal up to an offset. */
    private record Applied(int position, int offset) {}

    private static final class Incoming {
        final Fetch fetch;
        final Deque<Applied> unconfirmed = new ArrayDeque<>();
        int position = -1;
        int confirmed = -1;
        int question;

        /** Time at which the source's copy is complete. The target need not ask again before. */
        long copyEndsNanos;

        Incoming(Fetch fetch) {
            this.fetch = fetch;
        }
    }

    private static final class Outgoing {
        final Move move;
        final long targetEpoch;
        final String target;
        int confirmed = -1;
        int sealed = -1;
        Stage stage = Stage.COPYING;

        Outgoing(Move move, long targetEpoch, String target) {
            this.move = move;
            this.targetEpoch = targetEpoch;
            this.target = target;
        }
    }

    private final SimulatedNode node;
    private final World world;
    private final Map<String, Incoming> incoming = new TreeMap<>();
    private final Map<String, Outgoing> outgoing = new HashMap<>();
    private final Map<String, Move> held = new TreeMap<>();
    private List<SlotRange> owned = List.of();

    /** Whether this node does not know its shard's slots. It deletes nothing then. */
    private boolean resting = true;

    private List<String> required = List.of();

    Transfers(SimulatedNode node) {
        this.node = node;
        this.world = node.world;
    }

    static boolean has(List<SlotRange> slots, int key) {
        int slot = Entry.slot(key);
        return slots.stream().anyMatch(range -> range.first() <= slot && slot <= range.last());
    }

    boolean holdsAny() {
        return !held.isEmpty();
    }

    boolean isHeld(int key) {
        return held.values().stream().anyMatch(move -> has(move.slots(), key));
    }

    private Journal journal() {
        return node.replication.journal();
    }

    // ---- both

    @Override
    public void own(List<SlotRange> slots, List<Fetch> fetches) {
        node.service.execute(() -> adopt(slots, fetches));
    }

    private void adopt(List<SlotRange> slots, List<Fetch> fetches) {
        owned = slots;
        resting = false;
        incoming.values().removeIf(known -> !fetches.contains(known.fetch));
        for (Fetch fetch : fetches) {
            if (!incoming.containsKey(fetch.move().id())) {
                Incoming begun = new Incoming(fetch);
                incoming.put(fetch.move().id(), begun);
                ask(begun);
            }
        }
        world.events.after(world.random.nextLong(World.SECOND), () -> node.service.execute(this::clean));
    }

    /** Deletes the data of slots that belong to other shards. */
    private void clean() {
        Map<Integer, Contents.Value> foreign = new TreeMap<>();
        for (int key = 0; key < Entry.KEYS; key++) {
            int asked = key;
            boolean isOurs = has(owned, key)
                    || incoming.values().stream()
                            .anyMatch(known -> has(known.fetch.move().slots(), asked));
            if (!isOurs && journal().contents().get(key) != Contents.Value.NONE) {
                foreign.put(key, Contents.Value.NONE);
            }
        }
        if (!resting && !foreign.isEmpty() && node.replication.leads()) {
            node.replication.append(new Entry.Put(foreign));
        }
    }

    @Override
    public void rest() {
        node.service.execute(() -> {
            incoming.clear();
            outgoing.clear();
            held.clear();
            owned = List.of();
            resting = true;
        });
    }

    // ---- as a target

    @Override
    public void confirmWith(List<String> processes) {
        required = processes;
    }

    List<String> successors() {
        return required;
    }

    private void ask(Incoming known) {
        if (incoming.get(known.fetch.move().id()) != known) {
            return;
        }
        int question = ++known.question;
        confirm(known);
        if (known.position >= 0 && world.slotCopyNanos == 0 && world.random.nextInt(200) == 0) {
            world.trace(node.id, "has to begin move " + known.fetch.move().id() + " again");
            known.position = -1;
            known.confirmed = -1;
        }
        int position = known.position;
        int confirmed = known.confirmed;
        long epoch = node.replication.leadsEpoch();
        Node source = known.fetch.source();
        SimulatedNode asked = world.node(source.id());
        if (asked != null) {
            world.network.send(
                    node.id,
                    asked.id,
                    () -> asked.service.execute(
                            () -> asked.transfers.serve(this, known, question, epoch, position, confirmed)));
        }
        askAgain(known, question);
    }

    private void askAgain(Incoming known, int question) {
        world.events.after(
                Math.max(10 * PAUSE_NANOS, known.copyEndsNanos - world.events.now()),
                () -> node.service.execute(() -> {
                    if (known.question != question) {
                        return;
                    }
                    if (world.events.now() < known.copyEndsNanos) {
                        askAgain(known, question);
                    } else {
                        ask(known);
                    }
                }));
    }

    private long copyNanos(Move move, int position) {
        return position < 0 ? move.size() * world.slotCopyNanos : 0;
    }

    /** Confirms what every listed replica has, because that is synced on all of them. */
    private void confirm(Incoming known) {
        long everywhere = journal().length();
        for (String process : required) {
            everywhere = Math.min(
                    everywhere,
                    node.replication.connectedReplicas().stream()
                            .filter(connected -> connected.process().equals(process))
                            .mapToLong(connected -> connected.acknowledgedOffset())
                            .findFirst()
                            .orElse(0));
        }
        while (!known.unconfirmed.isEmpty() && known.unconfirmed.peek().offset <= everywhere) {
            Applied applied = known.unconfirmed.remove();
            known.confirmed = applied.position;
            journal().sync(applied.offset);
            for (String process : required) {
                SimulatedNode replica = world.node(Node.idOf(process));
                if (replica != null) {
                    replica.replication.journal().sync(applied.offset);
                }
            }
        }
    }

    private void apply(Incoming known, int question, List<Entry.Change> changes, int position) {
        if (known.question != question || incoming.get(known.fetch.move().id()) != known || !node.replication.leads()) {
            return;
        }
        if (known.position < 0) {
            known.unconfirmed.clear();
            world.reached(CrashPoint.MOVE_COPIED, known.fetch.source().id(), node.id);
        }
        changes.forEach(node.replication::append);
        known.position = position;
        known.unconfirmed.add(new Applied(position, journal().length()));
        ask(known);
    }

    // ---- as a source

    private void serve(Transfers target, Incoming from, int question, long epoch, int position, int confirmed) {
        Move move = from.fetch.move();
        if (node.replication.leadsEpoch() != from.fetch.sourceEpoch()
                || node.view().moves().stream().noneMatch(move::equals)) {
            return;
        }
        List<Entry.Change> changes = new ArrayList<>();
        Outgoing known = outgoing.get(move.id());
        if (position < 0) {
            if (held.containsKey(move.id())) {
                return; // the target's new ownership may already be committed
            }
            known = new Outgoing(move, epoch, target.node.id);
            outgoing.put(move.id(), known);
            world.reached(CrashPoint.MOVE_COPYING, node.id, target.node.id);
            Map<Integer, Contents.Value> copy = new TreeMap<>();
            for (int key = 0; key < Entry.KEYS; key++) {
                if (has(move.slots(), key)) {
                    copy.put(key, journal().contents().get(key));
                }
            }
            changes.add(new Entry.Put(copy));
        } else if (known == null || known.targetEpoch != epoch) {
            return;
        } else {
            for (Entry entry : journal().from(position)) {
                concerning(move, entry.change(), changes);
            }
        }
        if (position < 0 && world.slotCopyNanos > 0) {
            from.copyEndsNanos = world.events.now() + copyNanos(move, position) + PAUSE_NANOS;
        }
        known.confirmed = Math.max(known.confirmed, confirmed);
        look(known);
        int end = journal().length();
        world.events.after(
                (changes.isEmpty() ? PAUSE_NANOS : 0) + copyNanos(move, position),
                () -> world.network.send(
                        node.id,
                        target.node.id,
                        () -> target.node.service.execute(() -> target.apply(from, question, changes, end))));
    }

    private static void concerning(Move move, Entry.Change change, List<Entry.Change> to) {
        switch (change) {
            case Entry.Add add when has(move.slots(), add.key()) -> to.add(add);
            case Entry.Clear clear -> {
                int keys = 0;
                for (int key = 0; key < Entry.KEYS; key++) {
                    keys |= has(move.slots(), key) ? clear.keys() & 1 << key : 0;
                }
                if (keys != 0) {
                    to.add(new Entry.Clear(keys, clear.number()));
                }
            }
            default -> {} // a source neither fetches nor deletes the slots that it gives away
        }
    }

    private void look(Outgoing known) {
        Stage stage = known.stage;
        if (known.stage != Stage.SEALED) {
            if (known.sealed >= 0 && known.confirmed >= known.sealed) {
                known.stage = Stage.SEALED;
                world.reached(CrashPoint.MOVE_CONFIRMED, node.id, known.target);
            } else {
                known.stage = known.confirmed >= 0 && journal().length() - known.confirmed <= NEAR
                        ? Stage.READY
                        : Stage.COPYING;
            }
        }
        if (known.stage != stage) {
            node.decisions.execute(node.local::transfersChanged);
        }
    }

    @Override
    public Progress progress(Move move) {
        Outgoing known = outgoing.get(move.id());
        return known == null ? Progress.NONE : new Progress(known.stage, known.targetEpoch, 0, 0, 0);
    }

    @Override
    public void hold(Move move) {
        node.service.execute(() -> {
            Outgoing known = outgoing.get(move.id());
            if (held.putIfAbsent(move.id(), move) == null && known != null) {
                known.sealed = journal().length();
                world.reached(CrashPoint.MOVE_HELD, node.id, known.target);
            }
        });
    }

    @Override
    public void release(Move move) {
        node.service.execute(() -> {
            held.remove(move.id());
            Outgoing known = outgoing.get(move.id());
            if (known != null) {
                world.reached(CrashPoint.MOVE_RELEASED, node.id, known.target);
                known.sealed = -1;
                known.stage = Stage.COPYING;
            }
        });
    }
}
