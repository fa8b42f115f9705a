package dev.torc.store.hashing;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Pinned (whole) databases: each has a built-in placement rule for the empty prefix, whose {@linkplain Homes home slot}
 * is the slot of the database's number. Immutable.
 *
 * <p>Whole databases are numbered from 16 on. A server has none of these by default, so they are empty when they are
 * added, and a node that does not know of them refuses their data.
 */
public final class WholeDatabases {
    public static final int FIRST = 16;
    public static final int COUNT_MAX = 256;

    /** The field in which CLUSTER SLOTS tells their number, among the facts about a node. */
    public static final String FIELD = "whole-databases";

    public static final WholeDatabases NONE = new WholeDatabases(0);

    /** The home slot of each database that can be whole, from {@link #FIRST} on. */
    private static final int[] HOMES = IntStream.range(FIRST, FIRST + COUNT_MAX)
            .map(db -> Slots.of(Integer.toString(db).getBytes(StandardCharsets.US_ASCII)))
            .toArray();

    private final int count;

    public WholeDatabases(long count) {
        if (count < 0 || count > COUNT_MAX) {
            throw new IllegalArgumentException(count + " whole databases (expected: 0 to " + COUNT_MAX + ")");
        }
        this.count = (int) count;
    }

    /** Whether some setting makes a database whole. */
    public static boolean canHave(int db) {
        return db >= FIRST && db < FIRST + COUNT_MAX;
    }

    /** Returns the home slot that a database has if it is whole. */
    public static int homeOf(int db) {
        return HOMES[db - FIRST];
    }

    public int count() {
        return count;
    }

    /** Returns how many databases a server needs to have these. */
    public int databases() {
        return count == 0 ? 0 : FIRST + count;
    }

    public boolean has(int db) {
        return db >= FIRST && db < FIRST + count;
    }

    /** Whether a command may not use both databases, because their keys may be on different shards. */
    public boolean areApart(int db, int other) {
        return db != other && (has(db) || has(other));
    }

    static PlacementRules.Group ruleOf(int db) {
        return new PlacementRules.Group(db, homeOf(db), new PlacementRules.Names(List.of(""), List.of()));
    }
}
