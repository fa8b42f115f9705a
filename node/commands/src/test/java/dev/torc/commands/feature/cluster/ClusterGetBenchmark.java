package dev.torc.commands.feature.cluster;

import dev.torc.commands.CommandFixture;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.call.environment.ClusterView.Node;
import dev.torc.commands.call.environment.ClusterView.Shard;
import dev.torc.store.hashing.Slots;
import java.util.List;

/**
 * Measures a GET with and without a cluster, from the dispatcher on. Both take turns, and the least nanoseconds of many
 * rounds count.
 */
public final class ClusterGetBenchmark {
    private static final int CALLS = 200_000;
    private static final int ROUNDS = 100;

    private ClusterGetBenchmark() {}

    /** Prints both times. */
    public static void main(String[] arguments) {
        Node myself = new Node("1".repeat(40), "127.0.0.1", "", 6379, 0, "", false);
        ClusterView view = new ClusterView(
                1, myself, List.of(new Shard("s", 1, myself, List.of(), true)), List.of(), new short[Slots.COUNT]);
        double[] least = {Double.MAX_VALUE, Double.MAX_VALUE};
        try (CommandFixture commands = new CommandFixture()) {
            commands.run("SET", "key", "value");
            try (CommandFixture.Prepared get = commands.prepare("GET", "key")) {
                for (int round = 0; round < ROUNDS; round++) {
                    commands.server().cluster(null);
                    least[0] = Math.min(least[0], nanosEach(get));
                    commands.server().cluster(new FixedCluster(view));
                    least[1] = Math.min(least[1], nanosEach(get));
                }
            }
        }
        System.out.printf("GET without a cluster %.1f ns, with one %.1f ns%n", least[0], least[1]);
    }

    private static double nanosEach(CommandFixture.Prepared get) {
        long start = System.nanoTime();
        for (int i = 0; i < CALLS; i++) {
            get.run();
        }
        return (System.nanoTime() - start) / (double) CALLS;
    }
}
