/**
 * Estimates the hit ratio that a server would have with less or more memory, and why reads miss. It plays a sample of
 * the keys on small caches that evict by the store's own {@link dev.torc.store.eviction.Evictor}. This package knows
 * neither records nor names of keys: the store passes in hashes, sizes and the time.
 */
@NullMarked
package dev.torc.store.curve;

import org.jspecify.annotations.NullMarked;
