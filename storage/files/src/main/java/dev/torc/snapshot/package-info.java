/**
 * Snapshots of a keyspace: written while commands continue ({@link dev.torc.snapshot.Snapshot}), loaded by several
 * threads ({@link dev.torc.snapshot.SnapshotLoader}). The format is Redis's, {@link dev.torc.snapshot.rdb}, or Torc's
 * own, {@link dev.torc.snapshot.EntryFile}. The caller supplies the sink or source, and drives the steps on its own
 * threads.
 */
@NullMarked
package dev.torc.snapshot;

import org.jspecify.annotations.NullMarked;
