/**
 * The replication stream for a set of slots from a position, preceded by a full sync if needed. Every consumer of a
 * server's changes reads a {@link dev.torc.feed.Feed}. The package is independent of roles and link types.
 */
@NullMarked
package dev.torc.feed;

import org.jspecify.annotations.NullMarked;
