package dev.torc.commands.feature.shield;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Nightly;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** The contract of a rule without options, for generated applications. Each also runs on an unshielded key. */
class ContractTest {
    private static final int QUICK_SEEDS = 6;
    private static final int SEEDS = Integer.getInteger("torc.seeds", 150);
    private static final int RUN_MS = 40_000;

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
                SimulatedApplication plain = new SimulatedApplication(server, "q:1", behaviour, seed);
                SimulatedApplication shielded = new SimulatedApplication(server, "p:1", behaviour, seed);
                int windowMs = run(server, plain, shielded);
                String outcome = "seed %d: %d loads for %d, %d stale reads for %d, up to %d ms in a window of %d: %s"
                        .formatted(
                                seed,
                                shielded.loads,
                                plain.loads,
                                shielded.staleReads,
                                plain.staleReads,
                                shielded.stalestMs,
                                windowMs,
                                behaviour);
                System.out.println(outcome);
                if (shielded.loads > 3 * plain.loads
                        || shielded.stalestMs > windowMs + behaviour.longestLoadMs() + SLACK_MS
                        || shielded.contradictions > 0) {
                    breaches.add(outcome);
                }
                plainStaleReads += plain.staleReads;
                shieldedStaleReads += shielded.staleReads;
            }
        }
        assertThat(breaches).isEmpty();
        assertThat(shieldedStaleReads).isLessThan(plainStaleReads);
    }

    /** Returns the longest window that the rule has had. */
    private static int run(ShieldedServer server, SimulatedApplication plain, SimulatedApplication shielded) {
        Shield shield = Shield.of(server.commands.server());
        int windowMs = 0;
        for (int ms = 0; ms < RUN_MS; ms++) {
            plain.step();
            shielded.step();
            server.advance(1);
            windowMs = Math.max(windowMs, shield.longestWindowMs());
        }
        return windowMs;
    }
}
