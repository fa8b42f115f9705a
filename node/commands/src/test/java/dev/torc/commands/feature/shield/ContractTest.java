package dev.torc.commands.feature.shield;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Nightly;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * The contract of a rule without options, for generated client programs. No bound is read from the shield.
 *
 * <p><b>Cost.</b> Each ordinary round of loads pays for at most two forced ones, a drop and a verification. A
 * {@link Ledger} checks that for every key at every miss. A fixed sample of usual applications must also load at most
 * three times as often as without a rule. That ratio is no invariant, since a forced round may have more readers than
 * the round that paid for it.
 *
 * <p><b>Staleness.</b> Let L be the longest load. A stale load reads its row within the lag after the commit, and
 * stores it within L. The window closes at most W later, where W is two seconds or twice the time of slow loads. A hot
 * value is then served while one reader verifies it, for at most 1.5 L + 10 ms. If writers send no delete, the third
 * invariant leaves a short TTL alone, which then takes the place of W. The writers here commit at random times, so the
 * bound allows for no backoff. {@link InvariantsTest} covers those with a fixed period.
 *
 * <p>The manual exempts three kinds of stale values, which count only towards the stale reads. In each case, clients
 * that must not be verified again can send the same commands.
 *
 * <ul>
 *   <li>A writer's SET has overtaken a load that the shield caused. A loader with two SETs looks the same.
 *   <li>The loaders delete their own key, and have used up the two rounds of the last evident writer's delete.
 *   <li>The load has outlasted the window, and looks like a writer's SET: writers send SETs, or another load has stored
 *       a value since its miss.
 * </ul>
 */
class ContractTest {
    static final int WINDOW_MS = 2_000;

    private static final int SHORT_TTL_MS = 30_000;
    private static final int SEEDS = Integer.getInteger("torc.seeds", 2_000);
    private static final int QUICK_SEEDS = 60;
    private static final int USUAL_SEEDS = Integer.getInteger("torc.usualSeeds", 300);
    private static final int QUICK_USUAL_SEEDS = 6;

    /** The time in which the next reader of a hot key arrives to refresh it. */
    private static final int SLACK_MS = 30;

    private final List<String> breaches = new ArrayList<>();
    private int savedStaleReads;

    @Test
    void costAndStalenessAreBounded() {
        check(IntStream.range(0, QUICK_SEEDS), IntStream.range(0, QUICK_USUAL_SEEDS));
    }

    @Nightly
    @Test
    void theyAreBoundedForManyMoreApplications() {
        check(IntStream.range(QUICK_SEEDS, SEEDS), IntStream.range(QUICK_USUAL_SEEDS, USUAL_SEEDS));
    }

    private void check(IntStream arbitrarySeeds, IntStream usualSeeds) {
        arbitrarySeeds.forEach(seed -> {
            checkProgram(seed, Behaviour.arbitrary(new SplittableRandom(seed)), 3, 120_000);
            checkUnchangedRow(seed);
            if (seed % 2 == 0) {
                checkProgram(seed, Behaviour.busy(new SplittableRandom(seed)), 1, 360_000);
            }
        });
        usualSeeds.forEach(this::checkUsualApplication);
        assertThat(breaches).isEmpty();
        assertThat(savedStaleReads).isPositive();
    }

    private void checkProgram(int seed, Behaviour behaviour, int keyCount, int runMs) {
        try (ShieldedServer server = new ShieldedServer("p:*")) {
            List<SimulatedApplication> keys = IntStream.range(0, keyCount)
                    .mapToObj(i -> new SimulatedApplication(server, "p:" + i, behaviour, seed * 3L + i))
                    .toList();
            run(server, keys, runMs);
            int loadMs = keys.stream().mapToInt(key -> key.longestLoadMs).max().orElseThrow();
            int boundMs = behaviour.lagMs() + loadMs + lifeMs(behaviour, loadMs) + loadMs * 3 / 2 + 10;
            for (int i = 0; i < keys.size(); i++) {
                checkKey("seed " + seed + ", p:" + i + ", " + behaviour, keys.get(i), boundMs);
            }
        }
    }

    /**
     * Needs no ledger: in 15 minutes between its loads, a chain has at most 32 drops, 32 verifications, and four that
     * back off.
     */
    private void checkUnchangedRow(int seed) {
        Behaviour behaviour = Behaviour.unchanged(new SplittableRandom(seed));
        try (ShieldedServer server = new ShieldedServer("p:*")) {
            SimulatedApplication key = new SimulatedApplication(server, "p:1", behaviour, seed);
            int loadsMax = behaviour.deletesWhileLoading() ? 1 + 32 + 32 + 4 : 3;
            int pausesMs = behaviour.program().stream()
                    .mapToInt(Behaviour.Step::thenPauseMs)
                    .sum();
            run(server, List.of(key), 900_000 + loadsMax * pausesMs);
            checkAtMost("unchanged seed " + seed + ", " + behaviour, "loads", key.loads, loadsMax);
        }
    }

    /** These loads end within the window of their change, so only one load adds to the staleness. */
    private void checkUsualApplication(int seed) {
        Behaviour behaviour = Behaviour.usual(new SplittableRandom(seed));
        try (ShieldedServer server = new ShieldedServer("p:*")) {
            SimulatedApplication plain = new SimulatedApplication(server, "q:1", behaviour, seed);
            SimulatedApplication shielded = new SimulatedApplication(server, "p:1", behaviour, seed);
            run(server, List.of(plain, shielded), 40_000);
            String name = "usual seed " + seed + ", " + behaviour;
            int loadMs = behaviour.longestQueryMs();
            checkKey(name, shielded, lifeMs(behaviour, loadMs) + loadMs + SLACK_MS);
            checkAtMost(name, "loads", shielded.loads, 3 * plain.loads);
            savedStaleReads += plain.staleReads - shielded.staleReads;
        }
    }

    /** Returns W, or the TTL that takes its place. */
    private static int lifeMs(Behaviour behaviour, int loadMs) {
        boolean isLeftAlone = behaviour.writesThrough() && behaviour.ttlMs() <= SHORT_TTL_MS;
        return isLeftAlone ? behaviour.ttlMs() : Math.max(WINDOW_MS, 2 * loadMs);
    }

    private void checkKey(String name, SimulatedApplication key, int staleMsMax) {
        checkAtMost(name, "unpaid rounds", key.ledger.debt, 0);
        checkAtMost(name, "ms stale", key.stalestMs, staleMsMax);
        checkAtMost(name, "contradictions", key.contradictions, 0);
    }

    private void checkAtMost(String name, String unit, int found, int bound) {
        if (found > bound) {
            breaches.add("%d %s, at most %d allowed: %s".formatted(found, unit, bound, name));
        }
    }

    private static void run(ShieldedServer server, List<SimulatedApplication> keys, int runMs) {
        for (int nowMs = 0; nowMs < runMs; ) {
            int nextMs = runMs;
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
}
