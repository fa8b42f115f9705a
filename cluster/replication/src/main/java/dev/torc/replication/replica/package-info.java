/** The replica's side: connects to the primary, syncs what is missing, and applies changes one group at a time. */
@NullMarked
package dev.torc.replication.replica;

import org.jspecify.annotations.NullMarked;
