/**
 * Backs up servers and whole clusters: an RDB file for each shard, and a manifest. Restores them, also into clusters of
 * another size.
 */
@NullMarked
package dev.torc.backup;

import org.jspecify.annotations.NullMarked;
