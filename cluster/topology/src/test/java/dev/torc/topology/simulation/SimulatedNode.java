package dev.torc.topology.simulation;

import dev.torc.topology.Node;
import dev.torc.topology.PatchingCoordination;
import dev.torc.topology.Place;
import dev.torc.topology.Question;
import dev.torc.topology.Shard;
import dev.torc.topology.Topology;
import dev.torc.topology.node.LocalNode;
import java.util.function.Consumer;

/** A node's process: {@link LocalNode} with a model of its data and replication. */
final class SimulatedNode extends SimulatedProcess {
    private static final long READ_NANOS = 70_000_000;

    final String id;
    final boolean predatesReadLeases;
    final Replication replication;
    final Transfers transfers;
    final LocalNode local;

    /** The topology by which this node redirects clients. */
    private Topology view = Topology.EMPTY;

    SimulatedNode(World world, String id, String host, Journal journal, long loadNanos) {
        super(world, id);
        this.id = id;
        this.predatesReadLeases = world.predatesReadLeases.test(id);
        this.replication = new Replication(this, journal, loadNanos);
        this.transfers = new Transfers(this);
        Node self = new Node(id, wallMillis(), host, 6379, 0, "", world.hostname);
        this.local = new LocalNode(
                self,
                world.isOldVersion.test(id) ? coordination : new PatchingCoordination(coordination, world.reads::apply),
                replication,
                transfers,
                this,
                (delayNanos, action) -> world.events.after(delayNanos, () -> decisions.execute(action)),
                world.timing,
                world.acks,
                topology -> view = topology,
                text -> world.trace(id, text));
        local.readTopologiesBy(world.reads::decode);
        local.runsAt(world.places.getOrDefault(id, Place.NONE));
        local.resumeFrom(
                world.storedTopologies.getOrDefault(id, Topology.EMPTY),
                relation -> world.trace(id, "its topology is " + relation));
        local.start();
        startTicking(this::tick);
        readRegularly(0);
    }

    private void tick() {
        if (replication.leads() && replication.leases.areInUse()) {
            replication.askReplicas(); // servers always do, but only read leases need that many heartbeats
        }
        local.tick();
    }

    /** Lets a client read one key after the other, whatever this node's role is and even if it does not decide. */
    private void readRegularly(int key) {
        world.events.after(READ_NANOS, () -> {
            if (isRunning()) {
                read(key);
                readRegularly((key + 1) % Entry.KEYS);
            }
        });
    }

    /** Reads a key like a READONLY client, checks the value, and returns whether this node has answered. */
    boolean read(int key) {
        boolean asPrimary = replication.servesReads();
        if (!asPrimary && !replication.servesAsReplica(key)) {
            return false;
        }
        Shard shard = view.shardOf(id);
        if (shard == null || !view.shard(Entry.slot(key)).equals(shard) || transfers.isHeld(key)) {
            return false;
        }
        if (replication.expectsReadLeases()) {
            boolean answers = replication.showsCommitted(key);
            if (answers) {
                world.invariants.readLinearizably(this, key);
            }
            return answers;
        }
        world.invariants.read(this, key, asPrimary ? 0 : world.timing.nodeTimeoutNanos());
        return true;
    }

    Topology view() {
        return view;
    }

    /** Returns one bit for each key that this node serves itself. */
    int keys() {
        Shard shard = view.shardOf(id);
        int keys = 0;
        for (int key = 0; key < Entry.KEYS && shard != null; key++) {
            keys |= view.shard(Entry.slot(key)).equals(shard) ? 1 << key : 0;
        }
        return keys;
    }

    void answer(Question question, Consumer<dev.torc.topology.Pulse> reply) {
        // The serving thread receives questions like any other command.
        service.execute(() -> decisions.execute(() -> reply.accept(local.answer(question))));
    }
}
