/**
 * The partition lock, and notification of long waits for it. A partition extends
 * {@link dev.torc.store.lock.PartitionLock}, which saves a pointer dereference.
 */
@NullMarked
package dev.torc.store.lock;

import org.jspecify.annotations.NullMarked;
