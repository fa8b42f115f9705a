package dev.torc.commands.feature.shield;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * How an application uses its keys.
 *
 * @param program what a reader does after a miss
 * @param refreshesLowTtl whether a reader checks the TTL after a hit, and runs the program if less than 10% is left
 * @param pauseMs the mean time between two reads of one reader
 * @param slowPercent the share of loads that take 15 times as long
 * @param abandonedPercent the share of loads that send no SET
 * @param changeEveryMs the mean time between two commits, or 0 for none
 * @param lagMs how long after the writer's command a commit becomes visible
 * @param restMs the break after each eight seconds of work
 */
record Behaviour(
        Connections connections,
        boolean asksExistsFirst,
        List<Step> program,
        boolean refreshesLowTtl,
        boolean hasTimestamps,
        int readers,
        int pauseMs,
        int loadMs,
        int slowPercent,
        int abandonedPercent,
        int ttlMs,
        boolean writesThrough,
        int changeEveryMs,
        int lagMs,
        int restMs) {
    enum Connections {
        /** Each reader has its own. */
        DEDICATED,
        /** Each request takes the connection that was returned last. */
        POOL,
        /** All requests share one connection, so none can wait. */
        MULTIPLEXED
    }

    enum Action {
        /** Takes a lock of the process until the program ends. */
        LOCK,
        /** A GET that ends the program if it hits. */
        RECHECK,
        /** Reads the row, and takes one load time. */
        QUERY,
        GET,
        EXISTS,
        TTL,
        SET,
        SET_NX,
        EXPIRE,
        DEL
    }

    record Step(Action action, int thenPauseMs) {}

    /** Returns an application that sends one SET per load, as most libraries do, and whose rows keep changing. */
    static Behaviour usual(SplittableRandom random) {
        boolean writesThrough = random.nextInt(4) == 0;
        Connections connections = oneOf(random, Connections.values());
        List<Action> actions = new ArrayList<>(oneOf(
                random,
                List.<Action>of(),
                List.<Action>of(),
                List.of(Action.RECHECK),
                List.of(Action.LOCK, Action.RECHECK),
                List.of(Action.EXISTS)));
        boolean asksExistsFirst = actions.remove(Action.EXISTS);
        actions.addAll(List.of(Action.QUERY, random.nextInt(4) == 0 ? Action.SET_NX : Action.SET));
        return new Behaviour(
                connections,
                asksExistsFirst,
                actions.stream().map(action -> new Step(action, 0)).toList(),
                false,
                random.nextBoolean(),
                oneOf(random, 1, 4, 12, 30),
                oneOf(random, 30, 200),
                oneOf(random, 5, 20, 60),
                oneOf(random, 0, 0, 2),
                oneOf(random, 0, 0, 10),
                oneOf(random, 5_000, 600_000),
                writesThrough,
                oneOf(random, 50, 500, 2_000, 5_000),
                writesThrough ? 0 : oneOf(random, 0, 0, 5, 100),
                0);
    }

    static Behaviour arbitrary(SplittableRandom random) {
        boolean writesThrough = random.nextInt(4) == 0;
        return new Behaviour(
                oneOf(random, Connections.values()),
                random.nextInt(5) == 0,
                program(random, 50, 150, 600, 3_000),
                random.nextInt(4) == 0,
                random.nextBoolean(),
                oneOf(random, 1, 4, 12, 30),
                oneOf(random, 100, 600),
                oneOf(random, 5, 20, 60),
                oneOf(random, 0, 0, 2),
                oneOf(random, 0, 0, 10),
                oneOf(random, 5_000, 600_000),
                writesThrough,
                oneOf(random, 50, 500, 2_000, 5_000, 20_000, 0, 0, 0),
                writesThrough ? 0 : oneOf(random, 0, 0, 5, 100),
                47_000);
    }

    /** Returns an application that never rests, and whose commits come every few seconds and become visible late. */
    static Behaviour busy(SplittableRandom random) {
        return new Behaviour(
                oneOf(random, Connections.values()),
                random.nextInt(5) == 0,
                program(random, 50, 150, 600),
                false,
                random.nextBoolean(),
                oneOf(random, 1, 3),
                400,
                oneOf(random, 5, 20, 60),
                0,
                0,
                600_000,
                false,
                oneOf(random, 1_000, 2_000, 5_000),
                oneOf(random, 100, 400),
                0);
    }

    /** Returns one reader of a row that never changes, who loads once without a rule. */
    static Behaviour unchanged(SplittableRandom random) {
        return new Behaviour(
                oneOf(random, Connections.values()),
                random.nextInt(5) == 0,
                program(random, 50, 150, 600, 3_000, 60_000),
                false,
                random.nextBoolean(),
                1,
                1_000,
                20,
                0,
                0,
                3_600_000,
                false,
                0,
                0,
                0);
    }

    /** Any commands around a query and a SET. No DEL follows the last SET, or nothing would be cached. */
    private static List<Step> program(SplittableRandom random, Integer... longPausesMs) {
        List<Action> actions =
                new ArrayList<>(random.nextInt(4) == 0 ? List.of(Action.LOCK, Action.RECHECK) : List.of());
        addAny(random, actions, Action.RECHECK, Action.GET, Action.EXISTS, Action.TTL, Action.DEL);
        actions.add(Action.QUERY);
        addAny(random, actions, Action.GET, Action.TTL, Action.SET, Action.SET_NX, Action.DEL);
        actions.add(oneOf(random, Action.SET, Action.SET, Action.SET, Action.SET_NX));
        addAny(random, actions, Action.GET, Action.EXISTS, Action.TTL, Action.SET, Action.EXPIRE);
        int longPauseMs = oneOf(random, longPausesMs);
        return actions.stream()
                .map(action -> new Step(action, oneOf(random, 0, 0, 0, 0, 1, 10, 1 + random.nextInt(longPauseMs))))
                .toList();
    }

    private static void addAny(SplittableRandom random, List<Action> to, Action... choices) {
        while (random.nextBoolean()) {
            to.add(oneOf(random, choices));
        }
    }

    @SafeVarargs
    private static <T> T oneOf(SplittableRandom random, T... choices) {
        return choices[random.nextInt(choices.length)];
    }

    int longestQueryMs() {
        return loadMs * 5 / 4 * (slowPercent > 0 ? 15 : 1);
    }

    boolean deletesWhileLoading() {
        return program.stream().anyMatch(step -> step.action == Action.DEL);
    }
}
