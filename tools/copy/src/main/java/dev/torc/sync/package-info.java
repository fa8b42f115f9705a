/**
 * {@code torc sync}: copies a server's keys into another one and follows its changes.
 *
 * <p>Each primary is read in the best way that it offers: {@link dev.torc.sync.FeedSource},
 * {@link dev.torc.sync.ReplicaSource} or {@link dev.torc.sync.ScanSource}. All three write through a
 * {@link dev.torc.sync.Copy}. A change is replayed at the target if that is possible. Otherwise its keys become stale,
 * and are read from the source.
 */
@NullMarked
package dev.torc.sync;

import org.jspecify.annotations.NullMarked;
