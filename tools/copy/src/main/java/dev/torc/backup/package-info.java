/**
 * Backs up servers and whole clusters: a file of entries for each shard, from its replication stream, and a manifest.
 * Restores them through the copier, also into clusters of another size. docs/format/backup.md has the format.
 */
@NullMarked
package dev.torc.backup;

import org.jspecify.annotations.NullMarked;
