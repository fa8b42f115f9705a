package dev.torc.app.up;

import dev.torc.app.up.Machine.State;
import dev.torc.app.up.Processes.Setup;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Each seed creates a cluster in one of three ways, and takes it through random faults. After each fault, all machines
 * must serve the original data again, with no other help than the advice that they print. {@code -Dtorc.seed} replays
 * one seed, and {@code -Dtorc.seeds} sets their number.
 */
class MachineSimulationTest {
    private static final int FAULTS = 6;
    private static final int GAP_MS = 6_000;
    private static final Pattern ADVICE = Pattern.compile(" on (\\S+): torc cluster (recover|rejoin)");

    @Test
    void theDataSurvivesAndAllMachinesServeItAgain() throws Exception {
        long first = Long.getLong("torc.seed", 1);
        long count = Long.getLong("torc.seeds", Long.getLong("torc.seed") == null ? 150 : 1);
        for (long seed = first; seed < first + count; seed++) {
            new Story(new MachineSimulation(seed)).play();
        }
    }

    private static final class Story {
        private final MachineSimulation world;
        private final List<Peer> peers = new ArrayList<>();
        private int machinesUsed;
        private ClusterIdentity data = ClusterIdentity.NONE;

        Story(MachineSimulation world) {
            this.world = world;
            Stream.generate(this::newMachine).limit(3).forEach(peers::add);
        }

        private Peer newMachine() {
            return new Peer("m" + ++machinesUsed, Peer.DEFAULT_PORT);
        }

        void play() throws Exception {
            switch (world.random.nextInt(3)) {
                case 0 -> found();
                case 1 -> adopt(peers.getFirst());
                default -> grow(peers.getFirst());
            }
            settle();
            for (int i = 0; i < FAULTS; i++) {
                Collections.shuffle(peers, world.random);
                Peer one = peers.getFirst();
                List<Peer> two = List.copyOf(peers.subList(1, 3));
                int foundings = world.foundings;
                switch (world.random.nextInt(8)) {
                    case 0 -> restart(List.copyOf(peers));
                    case 1 -> isolate(one);
                    case 2 -> wipe(List.of(one));
                    case 3 -> wipe(two);
                    case 4 -> replace(List.of(one));
                    case 5 -> recover(one, two);
                    case 6 -> recoverNeedlessly(one);
                    default -> foundings += foundRival(one, two);
                }
                settle();
                world.require(world.foundings == foundings, "empty machines join the cluster that has the data");
            }
        }

        private void start(List<Peer> machines) throws Exception {
            for (Peer machine : machines) {
                world.runUpTo(GAP_MS);
                world.start(machine, peers, null);
            }
        }

        private void found() throws Exception {
            start(peers);
            world.runUntil("a cluster forms", () -> isServing(peers));
            data = world.disk(peers.getFirst()).data;
            world.require(world.foundings == 1, "only one cluster forms");
        }

        private void adopt(Peer first) throws Exception {
            data = new ClusterIdentity(Set.of("standalone"));
            world.disk(first).data = data;
            world.disk(first).isStandalone = true;
            start(peers);
        }

        private void grow(Peer first) throws Exception {
            world.start(first, List.of(first), null);
            world.runUntil("one machine serves", () -> isServing(List.of(first)));
            data = world.disk(first).data;
            start(peers.subList(1, 3));
            world.runUntil(
                    "the new machines have seen the first",
                    () -> peers.subList(1, 3).stream().allMatch(peer -> says(peer, "To grow its cluster")));
            restart(List.of(first));
        }

        private void restart(List<Peer> machines) throws Exception {
            for (Peer machine : machines) {
                world.kill(machine);
            }
            start(machines);
        }

        private void isolate(Peer one) throws Exception {
            world.isolated.add(one);
            world.runUpTo(5 * GAP_MS);
            world.isolated.clear();
        }

        private void wipe(List<Peer> machines) throws Exception {
            machines.forEach(world::wipe);
            start(machines);
        }

        private void replace(List<Peer> dead) throws Exception {
            List<Peer> before = List.copyOf(peers);
            dead.forEach(world::wipe);
            for (Peer old : dead) {
                Peer next = newMachine();
                world.runUpTo(GAP_MS);
                world.start(next, before, old);
                peers.set(peers.indexOf(old), next);
            }
        }

        /** The successors start before or after the recovery. */
        private void recover(Peer survivor, List<Peer> lost) throws Exception {
            boolean isReplacedFirst = world.random.nextBoolean();
            lost.forEach(world::wipe);
            if (isReplacedFirst) {
                replace(lost);
            }
            followAdvice(survivor, "torc cluster recover");
            world.runUntil("the survivor serves alone", () -> isServing(List.of(survivor)));
            if (!isReplacedFirst) {
                replace(lost);
            }
        }

        /** The other two are only unreachable. They must give up their generation when the network heals. */
        private void recoverNeedlessly(Peer one) throws Exception {
            world.isolated.add(one);
            followAdvice(one, "torc cluster recover");
            world.runUpTo(GAP_MS);
            world.isolated.clear();
        }

        /** Two wiped machines form a cluster while the third is off, and the operator keeps the third's data. */
        private int foundRival(Peer survivor, List<Peer> wiped) throws Exception {
            world.kill(survivor);
            wipe(wiped);
            world.runUntil("the wiped machines serve", () -> isServing(wiped));
            start(List.of(survivor));
            world.runUpTo(GAP_MS);
            world.require(machine(survivor).machine.state() == State.WAITING, "an outvoted machine runs nothing");
            followAdvice(survivor, "To keep the data of " + survivor + ",");
            return 1;
        }

        /** Waits for a machine to print a text, and types the commands of that paragraph. */
        private void followAdvice(Peer adviser, String text) throws Exception {
            world.runUntil(adviser + " says '" + text + "'", () -> says(adviser, text));
            String paragraph = machine(adviser).problems.stream()
                    .flatMap(problem -> Stream.of(problem.split("\n  (?=To keep)", -1)))
                    .filter(each -> each.contains(text))
                    .findFirst()
                    .orElseThrow();
            for (MatchResult command : ADVICE.matcher(paragraph).results().toList()) {
                SimulatedDisk disk = world.disk(Peer.parse(command.group(1), 0));
                disk.orders.add(Order.valueOf(command.group(2).toUpperCase(Locale.ROOT)));
                world.runUntil("the order is answered", disk.orders::isEmpty);
                world.runUpTo(GAP_MS);
            }
        }

        private SimulatedMachine machine(Peer peer) {
            return Objects.requireNonNull(world.running.get(peer));
        }

        private boolean says(Peer peer, String text) {
            return machine(peer).problems.stream().anyMatch(problem -> problem.contains(text));
        }

        private boolean isServing(List<Peer> machines) {
            return machines.stream().allMatch(peer -> machine(peer).machine.state() == State.SERVING);
        }

        private void settle() throws Exception {
            world.runUntil("all machines serve together, and report no problem", () -> {
                Setup first = machine(peers.getFirst()).setup;
                return first != null
                        && isServing(peers)
                        && Set.copyOf(first.voters().current()).equals(Set.copyOf(peers))
                        && peers.stream().map(this::machine).allMatch(each -> isSettled(each, first));
            });
            for (Peer peer : peers) {
                world.require(world.disk(peer).data.equals(data), peer + " has the data");
                world.require(world.disk(peer).managerState.equals(data), peer + "'s manager knows the cluster");
                world.require(!world.disk(peer).setAside.contains(data), peer + " has never set the data aside");
            }
        }

        private static boolean isSettled(SimulatedMachine each, Setup expected) {
            return new Setup(each.address, expected.peers(), expected.generation()).equals(each.setup)
                    && each.progress == Processes.Progress.SERVING
                    && each.hasManager()
                    && each.disk.managerState.hasData()
                    && each.problems.isEmpty();
        }
    }
}
