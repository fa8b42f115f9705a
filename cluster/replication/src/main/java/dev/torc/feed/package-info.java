/**
 * The replication stream: these slots, from this position, with a copy first if needed. Everybody who gets a server's
 * changes reads a {@link dev.torc.feed.Feed}. The package knows no roles and no kind of link; its readers do.
 */
@NullMarked
package dev.torc.feed;

import org.jspecify.annotations.NullMarked;
