package dev.torc.topology.simulation;

import static dev.torc.topology.simulation.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.topology.Request;
import dev.torc.topology.Shard;
import dev.torc.topology.Timing;
import dev.torc.topology.operator.Draining;
import dev.torc.topology.operator.Resizing;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * One random life of a cluster. The cluster is formed, and faults come and go. In the end all faults are healed, and
 * the cluster must recover.
 */
final class Chaos {
    /** What happened in a run. */
    record Result(long nanos, int acknowledged, int lost, int promotions, int moves) {
        Result plus(Result other) {
            return new Result(
                    nanos + other.nanos,
                    acknowledged + other.acknowledged,
                    lost + other.lost,
                    promotions + other.promotions,
                    moves + other.moves);
        }
    }

    private final World world;
    private final Random random;

    Chaos(World world) {
        this.world = world;
        this.random = world.random;
    }

    static Result run(long seed, @Nullable List<String> trace) {
        Random shape = new Random(~seed);
        int shards = shape.nextInt(4) == 0 ? 2 : 1;
        int replicas = 1 + shape.nextInt(2);
        int acks = shape.nextInt(2);
        Timing timing = shape.nextInt(4) == 0 ? anyTiming(shape) : Timing.DEFAULT;
        World world = new World(seed, shards, replicas, acks, timing, trace);
        world.trace("world", shards + " shards, " + replicas + " replicas, writes wait for " + world.acks);
        world.confirmsWrites = seed % 7 != 0;
        world.awaitWhole();
        int spares = shape.nextInt(3) == 0 ? 0 : 1 + replicas + shape.nextInt(3);
        if (seed % 8 == 0) { // a topology that needs patches, and some processes that know none
            world.hostname = "h".repeat(255);
            world.isOldVersion = id -> world.random.nextInt(4) == 0;
            spares = 7;
        }
        world.asksToRelease = seed % 5 == 0;
        if (seed % 3 == 0) {
            world.predatesReadLeases = id -> seed % 2 == 0 && world.random.nextInt(3) == 0;
            world.changeLocalReads(true);
            world.run(2 * SECOND);
            long offNanos = shape.nextLong(30 * SECOND);
            world.events.after(offNanos, () -> world.changeLocalReads(false));
            world.events.after(offNanos + shape.nextLong(4 * SECOND), () -> world.changeLocalReads(true));
        }
        for (int i = 1; i <= spares; i++) {
            world.start("s" + i, new Journal());
        }
        new Chaos(world).cause(2 + shape.nextInt(10));
        world.heal();
        if (world.hasLostDisk || !world.confirmsWrites) {
            // Only then may a shard need an operator although all of its nodes run.
            world.run(world.loadingNanos() + 12 * world.timing.nodeTimeoutNanos());
            world.continueWaitingShards();
        }
        world.useAllNodes();
        world.shareReplicas();
        world.awaitWhole();
        world.run(SECOND);
        world.invariants.checkHealed();
        world.awaitConfirmedWrite(10 * SECOND);
        assertThat(world.invariants.lostConfirmedWrites()).isZero();
        return new Result(
                world.events.now(),
                world.invariants.acknowledgedWrites(),
                world.invariants.lostWrites(),
                world.invariants.promotions(),
                world.invariants.moves());
    }

    private static Timing anyTiming(Random random) {
        return Timing.of(1_000 + random.nextInt(5_000));
    }

    void cause(int faults) {
        for (int i = 0; i < faults; i++) {
            if (random.nextInt(4) == 0) {
                CrashPoint[] points = CrashPoint.values();
                CrashPoint.Victim[] victims = CrashPoint.Victim.values();
                world.crashAt(
                        points[random.nextInt(points.length)], victims[random.nextInt(victims.length)], duration());
            }
            if (random.nextBoolean()) {
                operate();
            }
            fault();
            // Often the next fault begins while this one lasts.
            world.run(random.nextInt(3) == 0 ? random.nextLong(6 * SECOND) : random.nextLong(SECOND));
        }
        world.run(random.nextLong(8 * SECOND));
    }

    /** Changes the cluster as an operator would: it grows and shrinks. */
    private void operate() {
        String node = anyNode();
        List<Shard> shards = world.invariants.topology().shards();
        String shard = shards.get(random.nextInt(shards.size())).id();
        switch (random.nextInt(10)) {
            case 0, 1, 2, 3 -> world.addShard();
            case 4, 5 -> world.operate("remove " + shard, topology -> Resizing.remove(topology, shard, 0));
            case 6 -> {
                int weight = 1 + random.nextInt(4);
                world.operate("weight " + weight, topology -> Resizing.weigh(topology, shard, weight, 0));
            }
            case 7 -> {
                world.operate("drain " + node, topology -> Draining.drain(topology, node));
                later(() -> world.operate("use " + node, topology -> Draining.use(topology, node)));
            }
            case 8 -> world.operate("stop the moves", Resizing::stop);
            default -> {
                String spare = "s" + (1 + random.nextInt(5));
                world.operate("replace " + node + " by " + spare, topology -> Draining.replace(topology, node, spare));
            }
        }
    }

    private String anyNode() {
        List<String> ids = world.nodeIds();
        Shard shard = world.invariants.topology().shard("shard-1");
        // Choose primaries more often, because they have more to lose.
        return shard != null && random.nextInt(3) == 0 ? shard.primary() : ids.get(random.nextInt(ids.size()));
    }

    private long duration() {
        return random.nextInt(8) == 0 ? random.nextLong(45 * SECOND) : random.nextLong(7 * SECOND);
    }

    private void later(Runnable end) {
        world.events.after(duration(), end);
    }

    /** Causes one fault. Most faults end by themselves after a while. */
    void fault() {
        String node = anyNode();
        switch (random.nextInt(17)) {
            case 0, 1 -> killAndRestart(node);
            case 2 -> {
                world.kill(node);
                world.loseDisk(node);
                later(() -> world.restart(node));
            }
            case 3, 4 -> stop(node, false);
            case 5 -> stop(node, true);
            case 6 -> stall(node, true);
            case 14 -> stall(node, false);
            case 15 -> {
                world.trace("world", "the coordination service is slow");
                world.coordination.slowDown(SECOND);
                later(() -> world.coordination.slowDown(0));
            }
            case 16 -> blindManagers(node);
            case 7 -> jumpClock(node);
            case 8, 9 -> cutLinks(node);
            case 10 -> cutCoordination(node);
            case 11 -> loseMajority();
            case 12 -> disturbManager();
            default -> {
                switch (random.nextInt(5)) {
                    case 4 -> fillDisk(node);
                    case 3 -> world.changeNodeTimeout(anyTiming(random).nodeTimeoutMillis());
                    case 0 -> world.request("shard-1", new Request(Request.Kind.FAILOVER, ""));
                    case 1 -> List.copyOf(world.nodeIds()).forEach(this::killAndRestart);
                    default -> {
                        world.trace("world", "messages are lost and late");
                        world.network.disturb(0.1, SECOND / 2);
                        later(() -> world.network.disturb(0, 0));
                    }
                }
            }
        }
    }

    private void killAndRestart(String id) {
        world.kill(id);
        long loadNanos = random.nextInt(3) == 0 ? duration() : 0;
        later(() -> world.restart(id, loadNanos));
    }

    private void fillDisk(String id) {
        SimulatedNode node = world.node(id);
        if (node != null) {
            world.trace("world", "the disk of " + id + " is full");
            node.replication.fillDisk(true);
            later(() -> node.replication.fillDisk(false));
        }
    }

    private void stop(String id, boolean machineSleeps) {
        SimulatedNode node = world.node(id);
        if (node == null || node.isStopped() || machineSleeps && node.hasJumpedLately()) {
            return;
        }
        world.trace("world", machineSleeps ? id + "'s machine sleeps" : "stop " + id);
        long since = world.events.now();
        node.stop();
        later(() -> {
            world.trace("world", id + " goes on");
            if (machineSleeps) {
                node.sleptFor(world.events.now() - since);
            }
            node.resume();
        });
    }

    private void stall(String id, boolean decisions) {
        SimulatedNode node = world.node(id);
        if (node != null && !node.isStopped()) {
            world.trace("world", "the " + (decisions ? "deciding" : "serving") + " thread of " + id + " stalls");
            SimulatedProcess.Worker worker = decisions ? node.decisions : node.service;
            worker.stall();
            later(worker::resume);
        }
    }

    private void jumpClock(String id) {
        SimulatedNode node = world.node(id);
        // A machine without a boot-time clock cannot notice that it slept if its wall clock is set back meanwhile.
        // DECISIONS.md explains this.
        if (node != null && !node.isStopped()) {
            long millis = random.nextLong(-3_600_000, 3_600_000) / (random.nextBoolean() ? 1 : 1000);
            world.trace("world", "the wall clock of " + id + " jumps by " + millis + " ms");
            node.jumpWallClock(millis);
        }
    }

    private void cutLinks(String id) {
        List<String> others = new ArrayList<>(world.nodeIds());
        world.managers().forEach(manager -> others.add(manager.name));
        others.remove(id);
        boolean all = random.nextBoolean();
        int direction = random.nextInt(3);
        for (String other : others) {
            if (all || random.nextInt(3) == 0) {
                world.trace("world", "cut " + id + " and " + other + (direction == 0 ? "" : ", one way"));
                if (direction != 1) {
                    world.network.cut(id, other);
                }
                if (direction != 2) {
                    world.network.cut(other, id);
                }
            }
        }
        if (all && random.nextBoolean()) {
            cutCoordination(id);
        }
        later(() -> {
            world.trace("world", "links are healed");
            world.network.heal();
        });
    }

    /** Cuts each manager from other nodes, for long enough that another one takes over. Often a node ends, too. */
    private void blindManagers(String victim) {
        for (SimulatedManager manager : world.managers()) {
            for (String node : world.nodeIds()) {
                if (random.nextInt(manager.manager.isActive() ? 2 : 6) == 0) {
                    world.trace("world", manager.name + " does not reach " + node);
                    world.network.cut(manager.name, node);
                    world.network.cut(node, manager.name);
                }
            }
        }
        if (random.nextBoolean()) {
            killAndRestart(victim);
        }
        world.run(random.nextLong(10 * SECOND));
        later(() -> {
            world.trace("world", "links are healed");
            world.network.heal();
        });
    }

    private void cutCoordination(String id) {
        SimulatedNode node = world.node(id);
        if (node != null) {
            boolean reads = random.nextInt(3) == 0;
            world.trace("world", id + (reads ? " can only read from" : " loses") + " the coordination service");
            if (reads) {
                node.coordination.strand();
            } else {
                node.coordination.cut();
            }
            later(node.coordination::heal);
        }
    }

    private void loseMajority() {
        if (world.coordination.hasMajority()) {
            world.trace("world", "the coordination service loses its majority");
            world.coordination.loseMajority();
            later(world.coordination::restoreMajority);
        }
    }

    private void disturbManager() {
        for (SimulatedManager manager : List.copyOf(world.managers())) {
            if (manager.manager.isActive()) {
                boolean kills = random.nextBoolean();
                if (kills) {
                    world.killActiveManager(duration());
                } else {
                    world.trace("world", "stop " + manager.name);
                    manager.stop();
                    later(manager::resume);
                }
            }
        }
    }
}
