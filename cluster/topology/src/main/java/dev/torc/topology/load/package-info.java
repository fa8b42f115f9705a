/** Finds hot or full shards, and chooses slots to migrate, from measurements that the caller supplies. */
@NullMarked
package dev.torc.topology.load;

import org.jspecify.annotations.NullMarked;
