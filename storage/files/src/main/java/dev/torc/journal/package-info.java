/**
 * The journal: one write-ahead log of all changes, in place of Redis's append-only file (AOF) and replication backlog.
 * Event loops append while they hold the locks of the changed keys. One thread writes to disk and syncs, if the log has
 * files. Any number of readers follow by position. The package creates no thread and reads no clock.
 *
 * <p>Reading order: {@link dev.torc.journal.Journal} (overview and use), {@link dev.torc.journal.Frame} (format),
 * {@link dev.torc.journal.Ring} (how threads append), {@link dev.torc.journal.DiskWriter} (durability),
 * {@link dev.torc.journal.JournalScan} (recovery), {@link dev.torc.journal.Replay} (applying changes to a keyspace),
 * {@link dev.torc.journal.JournalReader} (following the log), {@link dev.torc.journal.EpochTable} (where two logs
 * diverge), {@link dev.torc.journal.ReplicaAppender} (the log of a replica), {@link dev.torc.journal.FrameBatch} (how a
 * replica catches up).
 */
@NullMarked
package dev.torc.journal;

import org.jspecify.annotations.NullMarked;
