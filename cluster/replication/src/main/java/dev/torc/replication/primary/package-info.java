/**
 * The primary's side: sends the journal to each replica. Writes wait for a replica only if a setting or command
 * requires it.
 */
@NullMarked
package dev.torc.replication.primary;

import org.jspecify.annotations.NullMarked;
