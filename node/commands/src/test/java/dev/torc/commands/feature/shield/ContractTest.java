package dev.torc.commands.feature.shield;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Nightly;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The contract of a rule without options, for generated client programs. Each also runs on unshielded keys. */
class ContractTest {
    private static final int QUICK_SEEDS = 100;
    private static final int SEEDS = Integer.getInteger("torc.seeds", 2_000);
    private static final int RUN_MS = 120_000;
    private static final int KEYS = 3;

    /** The time in which the next reader of a hot key arrives to refresh it. */
    private static final int SLACK_MS = 30;

    @Test
    void costAndStalenessAreBounded() {
        check(0, QUICK_SEEDS);
    }

    @Nightly
    @Test
    void theyAreBoundedForManyMoreApplications() {
        check(QUICK_SEEDS, SEEDS);
    }

    private static void check(int firstSeed, int endSeed) {
        List<String> breaches = new ArrayList<>();
        int plainStaleReads = 0;
        int shieldedStaleReads = 0;
        for (int seed = firstSeed; seed < endSeed; seed++) {
            Behaviour behaviour = Behaviour.generate(new SplittableRandom(seed));
            try (ShieldedServer server = new ShieldedServer("p:*")) {
                List<SimulatedApplication> plain = keys(server, "q:", behaviour, seed);
                List<SimulatedApplication> shielded = keys(server, "p:", behaviour, seed);
                run(server, Stream.concat(plain.stream(), shielded.stream()).toList());
                int loads = sum(shielded, key -> key.loads);
                int plainLoads = sum(plain, key -> key.loads);
                int stalestMs = max(shielded, key -> key.stalestMs);
                int boundMs = stalenessBoundMs(behaviour, max(shielded, key -> key.longestLoadMs));
                int contradictions = sum(shielded, key -> key.contradictions);
                String outcome = "seed %d: %d loads for %d, stale for %d ms of %d, %d contradictions: %s"
                        .formatted(seed, loads, plainLoads, stalestMs, boundMs, contradictions, behaviour);
                System.out.println(outcome);
                if (loads > loadsBound(behaviour, plainLoads) || stalestMs > boundMs || contradictions > 0) {
                    breaches.add(outcome);
                }
                plainStaleReads += sum(plain, key -> key.staleReads);
                shieldedStaleReads += sum(shielded, key -> key.staleReads);
            }
        }
        assertThat(breaches).isEmpty();
        assertThat(shieldedStaleReads).isLessThan(plainStaleReads);
    }

    private static void run(ShieldedServer server, List<SimulatedApplication> keys) {
        for (int nowMs = 0; nowMs < RUN_MS; ) {
            int nextMs = RUN_MS;
            for (SimulatedApplication key : keys) {
                if (key.nextMs == nowMs) {
                    key.step(nowMs);
                }
                nextMs = Math.min(nextMs, key.nextMs);
            }
            server.commands.advance(nextMs - nowMs);
            nowMs = nextMs;
        }
    }

    /**
     * Three times the loads, and each key's reserve of two rounds. A loader's own deletes spend all of the credit, and
     * prolong each round by causing misses.
     */
    private static int loadsBound(Behaviour behaviour, int plainLoads) {
        return (behaviour.deletesWhileLoading() ? 5 : 3) * plainLoads + 2 * KEYS * behaviour.readers();
    }

    /**
     * The manual's bound: the lag, the stale load, the window, and the reload. Without a delete, a short TTL is left
     * alone.
     */
    private static int stalenessBoundMs(Behaviour behaviour, int loadMs) {
        int windowMs = Math.max(2_000, 2 * loadMs);
        boolean isLeftAlone = behaviour.writesThrough() && behaviour.ttlMs() <= 30_000;
        int pausesMs = behaviour.program().stream()
                .mapToInt(Behaviour.Step::thenPauseMs)
                .sum();
        return behaviour.lagMs() + 2 * loadMs + (isLeftAlone ? behaviour.ttlMs() + pausesMs : windowMs + SLACK_MS);
    }

    private static List<SimulatedApplication> keys(
            ShieldedServer server, String prefix, Behaviour behaviour, long seed) {
        return IntStream.range(0, KEYS)
                .mapToObj(i -> new SimulatedApplication(server, prefix + i, behaviour, seed * KEYS + i))
                .toList();
    }

    private static int sum(List<SimulatedApplication> keys, ToIntFunction<SimulatedApplication> figure) {
        return keys.stream().mapToInt(figure).sum();
    }

    private static int max(List<SimulatedApplication> keys, ToIntFunction<SimulatedApplication> figure) {
        return keys.stream().mapToInt(figure).max().orElseThrow();
    }
}
