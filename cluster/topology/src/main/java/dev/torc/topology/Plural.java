package dev.torc.topology;

/** Writes a count with its noun: "1 shard", "2 shards". This module depends on no other, so it has its own. */
public final class Plural {
    private Plural() {}

    /** Returns the count and a noun whose plural adds an s. */
    public static String of(int count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }
}
