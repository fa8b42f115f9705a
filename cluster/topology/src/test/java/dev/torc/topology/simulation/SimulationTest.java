package dev.torc.topology.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.torc.peers.Nightly;
import dev.torc.topology.simulation.Chaos.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * Random lives of a cluster. {@code -Dtorc.seeds=100000} plays so many of them. {@code -Dtorc.seed=42} plays one and
 * prints its trace.
 */
class SimulationTest {
    private static final int SEEDS = Integer.getInteger("torc.seeds", 2000);

    /** The quick run plays the first seeds. */
    private static final int FIRST_SEEDS = Math.min(SEEDS, 25);

    private static final int TRACE_LINES = 400;

    @Test
    void theClusterKeepsItsPromisesDespiteFaults() {
        Long seed = Long.getLong("torc.seed");
        if (seed != null) {
            explain(seed);
            return;
        }
        play(0, FIRST_SEEDS);
    }

    @Nightly
    @Test
    void theClusterKeepsItsPromisesInMoreLives() {
        assumeTrue(Long.getLong("torc.seed") == null && SEEDS > FIRST_SEEDS, "the short form has played all seeds");
        play(FIRST_SEEDS, SEEDS - FIRST_SEEDS);
    }

    private static void play(int skipped, int seeds) {
        long first = Long.getLong("torc.first-seed", 1) + skipped;
        long began = System.nanoTime();
        long end = first + seeds;
        Result total = LongStream.range(first, end)
                .parallel()
                .mapToObj(SimulationTest::run)
                .reduce(new Result(0, 0, 0, 0, 0), Result::plus);
        System.out.printf(
                "Simulated %d clusters, %.1f hours in %.1f s: %d failovers, %d keys moved, %d writes acknowledged, %d lost within what is promised%n",
                end - first,
                total.nanos() / 3.6e12,
                (System.nanoTime() - began) / 1e9,
                total.promotions(),
                total.moves(),
                total.acknowledged(),
                total.lost());
    }

    @Test
    void aSeedPlaysTheSameLifeEachTime() {
        for (long seed = 1; seed <= 8; seed++) {
            List<String> first = new ArrayList<>();
            List<String> second = new ArrayList<>();
            assertThat(Chaos.run(seed, second)).isEqualTo(Chaos.run(seed, first));
            assertThat(second).as("seed %d", seed).isNotEmpty().isEqualTo(first);
        }
    }

    private static Result run(long seed) {
        try {
            return Chaos.run(seed, null);
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError(
                    "Seed " + seed + ": " + e.getMessage() + "\nIts trace: ./torc test "
                            + SimulationTest.class.getName() + " -Dtorc.seed=" + seed,
                    e);
        }
    }

    private static void explain(long seed) {
        List<String> trace = new ArrayList<>();
        try {
            Chaos.run(seed, trace);
        } finally {
            int from = Math.max(0, trace.size() - TRACE_LINES);
            System.out.println(String.join("\n", trace.subList(from, trace.size())));
        }
    }
}
