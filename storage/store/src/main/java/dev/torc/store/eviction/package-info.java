/**
 * Decides which entry is evicted when memory is full. Each entry has ten bits of state in its index slot, and the
 * victim is chosen among the entries of a few buckets. This package knows neither the index nor records: the store
 * passes in hashes, states and sizes, and also the time and random numbers.
 */
@NullMarked
package dev.torc.store.eviction;

import org.jspecify.annotations.NullMarked;
