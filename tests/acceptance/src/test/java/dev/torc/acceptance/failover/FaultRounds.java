package dev.torc.acceptance.failover;

import dev.torc.acceptance.failover.RedirectedConnections.Reads;
import dev.torc.acceptance.history.Linearizability;
import dev.torc.acceptance.history.Linearizability.Verdict;
import dev.torc.acceptance.history.Operation;
import dev.torc.acceptance.history.Unconfirmed;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * Lets faults happen to a cluster whose clients go on, and checks after each round what they saw. It counts; what is
 * wrong goes into a list, so that a long run shows all of it.
 */
final class FaultRounds implements AutoCloseable {
    private static final TestCluster.Shape SHAPE = new TestCluster.Shape(1, 2, 1, true, true);

    /** Twice the lease. */
    private static final int LONGEST_MS = 6_000;

    private static final int STEPS = 2_000_000;
    private static final Pattern LOCAL_READS = Pattern.compile("\ntorc_local_reads_served_total (\\d+)");

    private final boolean isStrict;
    private final boolean hasLocalReads;
    private final Random random;
    private final TestCluster cluster;
    private final List<String> wrong = new ArrayList<>();
    private int rounds;
    private int operations;
    private int undecided;

    /** @param isStrict whether fills and reads wait for a replica too, and writes for the disks */
    FaultRounds(Path home, boolean isStrict, boolean hasLocalReads, long seed) throws Exception {
        this.isStrict = isStrict;
        this.hasLocalReads = hasLocalReads;
        this.random = new Random(seed);
        System.out.println(
                "Faults with -Dtorc.seed=" + seed + (isStrict ? ", replicas acknowledge" : ", default settings"));
        List<String> settings = new ArrayList<>(List.of(LargeWrites.SMALL_BACKLOG));
        if (!hasLocalReads) { // an older node lacks this setting
            settings.addAll(List.of("--compression", isStrict ? "forced" : "yes"));
        }
        if (isStrict) {
            settings.addAll(List.of("--min-replicas-to-ack", "1", "--appendfsync", "always"));
        }
        cluster = new TestCluster(home, SHAPE, settings.toArray(String[]::new));
        if (hasLocalReads) {
            cluster.configure("local-reads", "yes");
        }
    }

    /** Each fault alone, in a random order. */
    void playEach() throws Exception {
        List<Fault> all = new ArrayList<>(Fault.GENERAL);
        Collections.shuffle(all, random);
        for (Fault fault : all) {
            play(List.of(fault));
        }
    }

    void playPair() throws Exception {
        Fault[] all = Fault.GENERAL.toArray(Fault[]::new);
        play(List.of(all[random.nextInt(all.length)], all[random.nextInt(all.length)]));
    }

    void play(List<Fault> faults) throws Exception {
        rounds++;
        if (hasLocalReads) { // this wait would hide a missing wait for the lease holders
            cluster.configure("min-replicas-to-ack", faults.stream().allMatch(Fault::sparesPrimary) ? "0" : "1");
        }
        List<String> story = new ArrayList<>();
        try (Histories histories =
                        new Histories(cluster, "r" + rounds + (isStrict ? "s" : "a"), random, readsDuring(faults));
                LargeWrites large = new LargeWrites(cluster, rounds)) {
            histories.awaitSuccess();
            awaitLocalReads();
            List<Fault.Scene> scenes = new ArrayList<>();
            for (Fault _ : faults) {
                scenes.add(new Fault.Scene(cluster, random));
            }
            List<Fault.Repair> repairs = new ArrayList<>();
            for (int i = 0; i < faults.size(); i++) {
                long startNs = System.nanoTime();
                try {
                    repairs.add(faults.get(i).begin(scenes.get(i)));
                } catch (IOException | IllegalArgumentException e) {
                    story.add("(not possible: " + e.getMessage() + ")");
                }
                int ms = random.nextInt(LONGEST_MS / faults.size());
                story.add(faults.get(i) + " for " + ms + " ms (" + scenes.get(i) + ")");
                TimeUnit.NANOSECONDS.sleep(startNs + TimeUnit.MILLISECONDS.toNanos(ms) - System.nanoTime());
            }
            System.out.println("  " + rounds + ": " + String.join("; ", story));
            for (Fault.Repair repair : repairs) {
                repair.run();
            }
            cluster.awaitComplete();
            histories.awaitSuccess();
            awaitLocalReads();
            histories.stop();
            large.stop();
            cluster.awaitEqualData();
            check(histories.operations(), story);
            System.out.println("    errors " + histories.errors());
        }
    }

    /** Fails unless replicas serve reads, so that each round's faults meet valid leases. */
    private void awaitLocalReads() {
        if (hasLocalReads) {
            TestCluster.await("replicas serve reads").until(() -> {
                long before = localReads();
                return localReads() > before;
            });
        }
    }

    private long localReads() throws IOException {
        long sum = 0;
        for (int node = 0; node < cluster.clientPorts().size(); node++) {
            sum += LOCAL_READS
                    .matcher(cluster.metrics(node))
                    .results()
                    .mapToLong(match -> Long.parseLong(match.group(1)))
                    .sum();
        }
        return sum;
    }

    private Reads readsDuring(List<Fault> faults) {
        if (!hasLocalReads) {
            return Reads.AT_PRIMARY;
        }
        return faults.contains(Fault.OLDER_NODE) || faults.contains(Fault.LOCAL_READS_TURNED_OFF)
                ? Reads.WHERE_PROMISED
                : Reads.AT_ANY_NODE;
    }

    private void check(Map<String, List<Operation>> histories, List<String> story) {
        histories.forEach((key, history) -> {
            operations += history.size();
            List<Operation> allowed = isStrict ? history : Unconfirmed.relax(history, Histories.isCacheEntry(key));
            Linearizability.Result result = Linearizability.check(allowed, STEPS);
            undecided += result.verdict() == Verdict.UNDECIDED ? 1 : 0;
            if (result.verdict() == Verdict.VIOLATED) {
                report(key, story, result.explanation());
            }
        });
    }

    private void report(String key, List<String> story, String what) {
        wrong.add(key + " after " + String.join("; ", story) + ": " + what);
        System.out.println("    WRONG " + wrong.getLast());
    }

    /** Returns a row of the report's table. */
    String row() {
        return String.format(
                "| %s | %d | %,d | %d | %d |",
                isStrict ? "`min-replicas-to-ack 1`, `appendfsync always`" : "default",
                rounds,
                operations,
                undecided,
                wrong.size());
    }

    List<String> wrong() {
        return wrong;
    }

    @Override
    public void close() {
        cluster.close();
    }
}
