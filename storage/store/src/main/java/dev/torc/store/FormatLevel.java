package dev.torc.store;

/**
 * Format levels say what a version of Torc can hold. Each level has everything of the levels below it. This version
 * opens the files of all levels, and works with servers of its own level and the one before. docs/format/versions.md
 * lists them.
 */
public final class FormatLevel {
    /** The level from which entries have an {@link Origin}. Level 6 retains and ignores it. */
    public static final int ORIGINS = 7;

    /** The level from which shards store cross-shard transactions. Level 6 would ignore their notes. */
    public static final int TRANSACTIONS = 7;

    /** The level of this version. */
    public static final int CURRENT = ORIGINS;

    private FormatLevel() {}
}
