package dev.torc.topology.simulation;

/** Moments between two steps of an operation. The simulator lets processes end at them. */
enum CrashPoint {
    /** The source of a move has begun to send the slots' data. */
    MOVE_COPYING,
    /** The target of a move has the copy, and now gets changes. */
    MOVE_COPIED,
    /** The source of a move holds commands on the slots. */
    MOVE_HELD,
    /** The target of a move has all data, and the source knows that. */
    MOVE_CONFIRMED,
    /** The topology names the slots' new owner, but no node has read it. */
    MOVE_COMMITTED,
    /** The source of a move redirects clients to the new owner. */
    MOVE_RELEASED,

    /** The old primary holds writes. */
    FAILOVER_HELD,
    /** The old primary has given its lease back. */
    FAILOVER_RELEASED,
    /** Lease and topology name the next primary, but no node has read them. */
    FAILOVER_COMMITTED,
    /** The next primary leads. */
    FAILOVER_LED,

    /** The topology has a new replica in a shard. */
    JOIN_COMMITTED,
    /** The new replica has its first copy. */
    JOIN_COPIED,
    /** The new replica may be promoted, but its primary does not know yet that managers know. */
    JOIN_LISTED;

    /** The process that ends. */
    enum Victim {
        /** The source of a move, the old primary, or the primary of a shard that gets a replica. */
        FROM,
        /** The target of a move, the next primary, or the new replica. */
        TO,
        MANAGER
    }
}
