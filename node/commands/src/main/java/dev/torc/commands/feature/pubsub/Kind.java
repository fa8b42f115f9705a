package dev.torc.commands.feature.pubsub;

/** Kinds of subscriptions. */
public enum Kind {
    CHANNEL,
    PATTERN,
    /** A channel of one shard of a cluster. Patterns do not match it. */
    SHARD_CHANNEL,
    /** All messages, for a server that passes them on to its own clients. */
    RELAY
}
