package dev.torc.commands.feature.shield;

import java.util.SplittableRandom;

/**
 * How an application uses one key.
 *
 * @param pauseMs the mean time between two reads of one reader
 * @param slowPercent the share of loads that take 15 times as long
 * @param abandonedPercent the share of loads that send no SET
 * @param changeEveryMs the mean time between two commits, or 0 for none
 * @param lagMs how long after the writer's command a commit becomes visible
 */
record Behaviour(
        Connections connections,
        Reads reads,
        boolean fillsWithNx,
        boolean hasTimestamps,
        int readers,
        int pauseMs,
        int loadMs,
        int slowPercent,
        int abandonedPercent,
        int ttlMs,
        boolean writesThrough,
        int changeEveryMs,
        int lagMs) {
    enum Connections {
        /** Each reader has its own. */
        DEDICATED,
        /** Each request takes the connection that was returned last. */
        POOL,
        /** All requests share one connection, so none can wait. */
        MULTIPLEXED
    }

    enum Reads {
        ONCE,
        /** A miss is confirmed by a second GET. */
        TWICE,
        /** As in bentocache and dogpile.cache: the second GET and the load run under a lock of the process. */
        TWICE_UNDER_LOCK,
        /** As in Symfony: GET follows only if EXISTS has found the key. */
        AFTER_EXISTS
    }

    static Behaviour generate(SplittableRandom random) {
        boolean writesThrough = random.nextInt(4) == 0;
        return new Behaviour(
                oneOf(random, Connections.values()),
                oneOf(random, Reads.ONCE, Reads.ONCE, Reads.TWICE, Reads.TWICE_UNDER_LOCK, Reads.AFTER_EXISTS),
                random.nextInt(4) == 0,
                random.nextBoolean(),
                oneOf(random, 1, 4, 12, 30),
                oneOf(random, 30, 200),
                oneOf(random, 5, 20, 60),
                oneOf(random, 0, 0, 2),
                oneOf(random, 0, 0, 10),
                oneOf(random, 5_000, 600_000),
                writesThrough,
                oneOf(random, 50, 500, 2_000, 5_000),
                writesThrough ? 0 : oneOf(random, 0, 0, 5, 100));
    }

    @SafeVarargs
    private static <T> T oneOf(SplittableRandom random, T... choices) {
        return choices[random.nextInt(choices.length)];
    }

    int longestLoadMs() {
        return loadMs * 5 / 4 * (slowPercent > 0 ? 15 : 1);
    }
}
