package dev.torc.messaging.channels;

/**
 * A server whose messages this one forwards to its clients.
 *
 * @param sameShard whether it has the same slots, so that messages on shard channels concern both
 */
record Peer(String host, int port, boolean sameShard) {}
