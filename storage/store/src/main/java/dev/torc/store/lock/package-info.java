/**
 * The lock of a partition, and who is told when a thread waits long for it. This package knows nothing else of the
 * store. A partition extends {@link dev.torc.store.lock.PartitionLock}, so taking the lock follows no pointer.
 */
@NullMarked
package dev.torc.store.lock;

import org.jspecify.annotations.NullMarked;
