/**
 * Persistence: snapshots in {@code dbfilename}, and the journal with its base snapshots.
 *
 * <pre>
 *   commands ──▶ DiskPersistence ──▶ Saves ──▶ SnapshotMaker, JournalBase ──▶ SnapshotJob ──▶ files  (thread torc-save)
 *   loops ──▶ LoopLog, JournalSink ──▶ Journal, in LiveJournal ◀── JournalThread ──▶ files           (thread torc-journal)
 *   start ──▶ DiskPersistence ──▶ Recovery ──▶ keyspace                                              (threads torc-load)
 * </pre>
 *
 * {@link DiskPersistence} lists its parts and the order of their locks.
 */
@NullMarked
package dev.torc.persistence;

import org.jspecify.annotations.NullMarked;
