package dev.torc.store.hashing;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Pinned (whole) databases, whose keys all stay on one shard. Immutable.
 *
 * <p>Each key has a <em>home slot</em>, and the shard that owns this slot serves the key, moves it and backs it up. The
 * home slot is the key's hash slot, except in a whole database: there all keys have the same one, the slot of the
 * database's number. A key keeps its name, its hash and its partition, so only code that asks who owns a key needs this
 * class.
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

    /** Returns the home slot of a key. */
    public int home(int db, int hashSlot) {
        return has(db) ? homeOf(db) : hashSlot;
    }

    /** Returns the hash slots in which the keys of some home slots may lie. */
    public SlotSet hashSlots(SlotSet homes) {
        return Arrays.stream(HOMES, 0, count).anyMatch(homes::contains) ? SlotSet.ALL : homes;
    }
}
