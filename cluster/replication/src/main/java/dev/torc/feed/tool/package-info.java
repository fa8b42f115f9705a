/**
 * {@code TORC FEED}: the replication stream for tools, such as backups and sync. A tool is never counted as a replica.
 */
@NullMarked
package dev.torc.feed.tool;

import org.jspecify.annotations.NullMarked;
