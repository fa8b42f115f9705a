/**
 * Reads offloaded values from the SSD, on event loops or on threads. It knows a value only by its
 * {@link dev.torc.store.ssd.Place}, and reaches keys only through the abstract methods of
 * {@link dev.torc.store.ssd.SsdReader}. {@code dev.torc.store.SsdTier} implements those, and describes the whole.
 */
@NullMarked
package dev.torc.store.ssd;

import org.jspecify.annotations.NullMarked;
