/**
 * The tables, counters and sweep schedule of tag invalidation. They hold hashes and numbers, and know nothing of
 * records or partitions. Only the store may change them; {@code dev.torc.store.Invalidations} describes the whole.
 */
@NullMarked
package dev.torc.store.tags;

import org.jspecify.annotations.NullMarked;
