/**
 * Key hashing: a {@link dev.torc.store.hashing.Key}, its hash slot ({@link dev.torc.store.hashing.Slots}), its seeded
 * hash ({@link dev.torc.store.hashing.Hasher}), and the hashes of tags. The package is stateless and independent of the
 * store, so proxies and tools use it for routing. All results but the seeded hash are the same in every process and
 * version: files and other servers rely on them.
 */
@NullMarked
package dev.torc.store.hashing;

import org.jspecify.annotations.NullMarked;
