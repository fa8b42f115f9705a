/**
 * Decides which entry is evicted when memory is full. Each entry has ten bits of state in its index slot, and the
 * victim is chosen among the entries of a few buckets. The store passes in hashes, states, sizes, the time and
 * randomness.
 */
@NullMarked
package dev.torc.store.eviction;

import org.jspecify.annotations.NullMarked;
