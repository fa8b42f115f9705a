package dev.torc.app.up;

import dev.torc.app.up.Processes.Progress;
import dev.torc.app.up.Processes.Setup;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs {@link Machine}s in virtual time, in an order that a seed decides. The cluster simulator covers shards and
 * failovers, so this model of the managers knows only which cluster they serve:
 *
 * <ul>
 *   <li>Managers work together if they have the same generation and size, list and reach each other, and are a
 *       majority. Empty ones copy the others' state, and two different states never mix.
 *   <li>Empty managers take their state from a node that has data, or else found a cluster with the empty nodes.
 *   <li>An empty node gets the data of its managers' cluster.
 * </ul>
 */
final class MachineSimulation {
    private static final long TICK_MS = 50;
    private static final long PATIENCE_MS = 120_000;
    private static final int LINES_SHOWN = 60;

    final Random random;
    final Map<Peer, SimulatedMachine> running = new TreeMap<>();
    final Set<Peer> isolated = new TreeSet<>();

    /** How many clusters have been founded without data. */
    int foundings;

    private final long seed;
    private final Map<Peer, SimulatedDisk> disks = new TreeMap<>();
    private final List<String> log = new ArrayList<>();
    private long nowMs = 1_000_000;

    MachineSimulation(long seed) {
        this.seed = seed;
        random = new Random(seed * 0x9E3779B97F4A7C15L);
    }

    long nowMs() {
        return nowMs;
    }

    long nowNs() {
        return TimeUnit.MILLISECONDS.toNanos(nowMs);
    }

    void log(Peer machine, String line) {
        log.add(nowMs + " " + machine.host() + ": " + line);
    }

    SimulatedDisk disk(Peer machine) {
        return disks.computeIfAbsent(machine, _ -> new SimulatedDisk());
    }

    void start(Peer machine, List<Peer> peers, @Nullable Peer replaced) throws IOException {
        log(machine, "== starts with " + peers + (replaced == null ? "" : ", replacing " + replaced));
        UpOptions options = new UpOptions();
        options.peers = peers.stream().map(Peer::toString).toList();
        options.replaced = replaced == null ? null : replaced.toString();
        disk(machine).orders.clear();
        running.put(machine, new SimulatedMachine(this, machine, disk(machine), options));
    }

    void kill(Peer machine) {
        log(machine, "== is killed");
        running.remove(machine);
    }

    void wipe(Peer machine) {
        log(machine, "== is wiped");
        running.remove(machine);
        disks.remove(machine);
    }

    @Nullable SimulatedMachine reach(Peer from, Peer to) {
        return from.equals(to) || !(isolated.contains(from) || isolated.contains(to)) ? running.get(to) : null;
    }

    /** Runs for a random time below a limit. */
    void runUpTo(int ms) throws IOException, InterruptedException {
        for (long end = nowMs + random.nextInt(ms); nowMs < end; ) {
            tick();
        }
    }

    void runUntil(String what, BooleanSupplier condition) throws IOException, InterruptedException {
        for (long end = nowMs + PATIENCE_MS; !condition.getAsBoolean(); tick()) {
            require(nowMs < end, what);
        }
    }

    void require(boolean condition, String what) {
        if (!condition) {
            throw new AssertionError("With -Dtorc.seed=%d, it is false that %s:\n%s"
                    .formatted(
                            seed,
                            what,
                            String.join("\n", log.subList(Math.max(0, log.size() - LINES_SHOWN), log.size()))));
        }
    }

    private void tick() throws IOException, InterruptedException {
        nowMs += TICK_MS;
        List<SimulatedMachine> all = new ArrayList<>(running.values());
        Collections.shuffle(all, random);
        for (SimulatedMachine each : all) {
            each.stepIfDue();
            if (each.setup instanceof Setup setup && random.nextInt(4) == 0) {
                askManagers(each, setup);
            }
        }
    }

    private void askManagers(SimulatedMachine asking, Setup setup) {
        List<SimulatedMachine> quorum = quorum(asking, setup);
        if (quorum.isEmpty()) {
            return;
        }
        SimulatedDisk data = asking.disk;
        ClusterIdentity state = quorum.stream()
                .map(manager -> manager.disk.managerState)
                .filter(ClusterIdentity::hasData)
                .findFirst()
                .orElse(ClusterIdentity.NONE);
        if (!state.hasData() && asking.hasNode()) {
            state = rebuildOrFound(asking, setup);
        }
        for (SimulatedMachine manager : quorum) {
            manager.disk.managerState = state;
        }
        if (state.hasData() && asking.hasNode() && !data.data.conflictsWith(state)) {
            data.data = state;
            data.isAdopted = false;
            asking.progress = Progress.SERVING;
        } else if (state.hasData()) {
            asking.progress = Progress.FORMED;
        }
    }

    private ClusterIdentity rebuildOrFound(SimulatedMachine asking, Setup setup) {
        for (SimulatedMachine other : running.values()) {
            if (other.hasNode() && other.disk.data.hasData() && sharesPassword(asking, setup, other)) {
                return other.disk.data;
            }
        }
        log(asking.address, "== founds a cluster");
        return new ClusterIdentity(Set.of("cluster" + ++foundings));
    }

    private boolean sharesPassword(SimulatedMachine asking, Setup setup, SimulatedMachine other) {
        return reach(asking.address, other.address) != null
                && other.setup instanceof Setup theirs
                && theirs.generation().number() == setup.generation().number();
    }

    /** Returns the managers that serve a machine, or none if they have no majority. */
    private List<SimulatedMachine> quorum(SimulatedMachine asking, Setup setup) {
        PeerList voters = setup.voters();
        List<SimulatedMachine> managers = running.values().stream()
                .filter(other -> other.hasManager() && voters.idOf(other.address) != 0)
                .filter(other -> sharesPassword(asking, setup, other))
                .filter(other -> other.setup instanceof Setup theirs
                        && theirs.voters().current().equals(voters.current()))
                .toList();
        return managers.stream()
                .map(one -> managers.stream()
                        .filter(other -> !other.disk.managerState.hasData()
                                || other.disk.managerState.equals(one.disk.managerState))
                        .toList())
                .filter(group -> group.size() >= voters.majority())
                .max(Comparator.comparingInt(List::size))
                .orElse(List.of());
    }
}
