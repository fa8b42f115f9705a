package dev.torc.topology.simulation;

import static dev.torc.topology.simulation.World.SECOND;

import dev.torc.topology.Paths;
import dev.torc.topology.Shard;
import dev.torc.topology.Timing;
import dev.torc.topology.Topology;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * Simulates a large cluster with two replicas for each shard. Counts the messages of managers, nodes and coordination
 * service, and measures how long things take. Prints a row of a table after each event.
 */
final class LargeCluster {
    private static final long STEP_NANOS = 20_000_000;
    private static final long CALM_NANOS = 10 * SECOND;

    /** Speed at which a source sends the data of a slot. */
    private static final double BYTES_PER_SECOND = 500e6;

    /**
     * The cost of one event.
     *
     * @param bytes size of all messages
     */
    record Line(String event, double seconds, long messages, long bytes) {
        String row() {
            return String.format(
                    Locale.ROOT,
                    "| %s | %.1f | %,d | %,.1f | %,.0f | %,.1f |",
                    event,
                    seconds,
                    messages,
                    bytes / 1e6,
                    messages / seconds,
                    bytes / 1e6 / seconds);
        }
    }

    private final World world;
    private final int shards;
    private final List<Line> lines = new ArrayList<>();
    private int spares;

    /** @param dataBytes size of all keys, without replicas */
    LargeCluster(int shards, double dataBytes) {
        this.shards = shards;
        this.world = new World(1, shards, 2, 0, Timing.DEFAULT, null, LargeCluster::id);
        world.coordination.endLag();
        world.slotCopyNanos = (long) (dataBytes / Topology.SLOTS / BYTES_PER_SECOND * 1e9);
        System.out.println("| event | seconds | messages | MB | messages a second | MB a second |");
        System.out.println("|---|---:|---:|---:|---:|---:|");
        measure("forms", 60, world::isWhole);
    }

    List<Line> lines() {
        return lines;
    }

    /** Returns an id that is as random as a real one, because the topology is compressed. */
    private static String id(int number) {
        Random random = new Random(number);
        return String.format(Locale.ROOT, "%016x%016x%08x", random.nextLong(), random.nextLong(), random.nextInt());
    }

    /** Returns the size of the whole topology. */
    int topologyBytes() {
        return Objects.requireNonNull(world.coordination.newest(Paths.TOPOLOGY)).value().length;
    }

    /** Returns the number of patches that the coordination service keeps. */
    long patches() {
        return IntStream.rangeClosed(0, (int) world.invariants.topology().epoch())
                .filter(version -> world.coordination.newest(Paths.patch(version)) != null)
                .count();
    }

    /** Returns the number of slot ranges that clients get. */
    int ranges() {
        Topology topology = world.invariants.topology();
        return topology.shards().stream()
                .mapToInt(shard -> topology.slots(shard.id()).size())
                .sum();
    }

    private void measure(String event, int withinSeconds, BooleanSupplier done) {
        long began = world.events.now();
        long messages = world.traffic.messages();
        long bytes = world.traffic.bytes();
        while (!done.getAsBoolean()) {
            if (world.events.now() - began > withinSeconds * SECOND) {
                throw new AssertionError("not within " + withinSeconds + " s: " + event);
            }
            world.events.after(STEP_NANOS, () -> {}); // lets time pass even if nothing happens
            world.run(STEP_NANOS);
        }
        lines.add(new Line(
                event,
                (world.events.now() - began) / 1e9,
                world.traffic.messages() - messages,
                world.traffic.bytes() - bytes));
        System.out.println(lines.getLast().row());
    }

    void rest() {
        long end = world.events.now() + CALM_NANOS;
        measure("nothing happens", 60, () -> world.events.now() >= end);
    }

    /**
     * Kills a share of the primaries at the same time, and waits until every shard takes writes again. Then the killed
     * nodes come back as replicas.
     */
    void killPrimaries(int percent) {
        List<Shard> all = new ArrayList<>(world.invariants.topology().shards());
        Collections.shuffle(all, world.random);
        int count = Math.max(1, Math.round(shards * percent / 100f));
        List<String> victims = all.stream().limit(count).map(Shard::primary).toList();
        victims.forEach(world::kill);
        measure(percent + " % of the primaries fail (" + count + ")", 60, this::isServed);
        victims.forEach(world::restart);
        measure("they come back as replicas", 60, world::isWhole);
    }

    private boolean isServed() {
        return world.invariants.topology().shards().stream().allMatch(shard -> {
            SimulatedNode primary = world.node(shard.primary());
            return primary != null && primary.replication.isOpen();
        });
    }

    /** Adds nodes, makes shards of them, and waits until each shard has its slots. */
    void join(int count) {
        for (int i = 0; i < 3 * count; i++) {
            world.start(id(1_000_000 + spares++), new Journal());
        }
        int nodes = world.nodeIds().size();
        measure(
                "the nodes of new shards register (" + 3 * count + ")",
                60,
                () -> world.invariants.topology().nodes().size() == nodes);
        world.addShards(count);
        int wanted = world.invariants.topology().shards().size() + count;
        measure(
                "new shards get their slots (" + count + ")",
                3_600,
                () -> world.invariants.topology().shards().size() == wanted
                        && world.invariants.topology().isBalanced());
    }
}
