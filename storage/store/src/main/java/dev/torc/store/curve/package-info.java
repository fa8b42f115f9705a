/**
 * Estimates the hit ratio that a server would have with less or more memory, and why reads miss. It replays sampled
 * keys on miniature caches that use the store's own {@link dev.torc.store.eviction.Evictor}. The store passes in only
 * hashes, sizes and the time.
 */
@NullMarked
package dev.torc.store.curve;

import org.jspecify.annotations.NullMarked;
