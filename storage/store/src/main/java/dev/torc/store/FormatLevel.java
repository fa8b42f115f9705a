package dev.torc.store;

import dev.torc.store.notes.Notes;

/**
 * Format levels say what a version of Torc can hold. Each level has everything of the levels below it, so two servers
 * agree on the lower one. docs/format/versions.md lists them.
 */
public final class FormatLevel {
    /** Strings, lists, sets, sorted sets and hashes, tags, and short notes about unfinished work. */
    public static final int FIRST = 1;

    /** Adds streams, hashes whose fields expire, the marks and stamps of regions, and notes of functions and users. */
    public static final int STREAMS = 2;

    /** The first level that a server announces. The managers keep a cluster's users and functions. */
    public static final int ANNOUNCED = 3;

    /** The level from which streams have producers and claim queues. */
    public static final int STREAM_EXTRAS = ANNOUNCED;

    /** The level from which a family of tags can be invalidated. */
    public static final int TAG_FAMILIES = ANNOUNCED;

    /** In a cluster, a primary vouches for the age of its replicas' data, and they promise not to lead. */
    public static final int BOUNDED_READS = 4;

    /** The level from which functions leave room for other {@link Notes}. */
    public static final int ROOM_FOR_NOTES = BOUNDED_READS;

    /** The level from which a server obeys the shield's rules. Older ones keep stored rules, and pass over them. */
    public static final int SHIELD = BOUNDED_READS;

    /** The level from which scripts and functions have Valkey's library {@code server}. */
    public static final int SERVER_LIBRARY = BOUNDED_READS;

    /** The level from which a replica takes a full copy whose slots do not ascend. */
    public static final int SPREAD_COPIES = BOUNDED_READS;

    /** The level from which there are opaque values: JSON documents and Bloom filters. */
    public static final int OPAQUE_VALUES = BOUNDED_READS;

    /** The level from which a server builds search indexes. Older ones keep their definitions, and pass over them. */
    public static final int SEARCH = BOUNDED_READS;

    /** The level from which managers record their lineage, and rebuild lost state from the nodes. */
    public static final int LINEAGE = 5;

    /** The level from which a node applies cluster-wide settings. Older ones retain and ignore them. */
    public static final int CLUSTER_SETTINGS = 6;

    /** The level from which collections can be stored compressed. */
    public static final int COMPRESSED_COLLECTIONS = CLUSTER_SETTINGS;

    /** The level from which an entry can have a {@link ProvisionalMark}. */
    public static final int PROVISIONAL_MARKS = CLUSTER_SETTINGS;

    /** The level from which replication carries read leases, the commit position and the keys that were read. */
    public static final int LOCAL_READS = CLUSTER_SETTINGS;

    /** The level from which entries have an {@link Origin}. Older ones retain and ignore it. */
    public static final int ORIGINS = 7;

    /** The level of this version. */
    public static final int CURRENT = ORIGINS;

    private FormatLevel() {}
}
