/**
 * From a name to its place: a {@link dev.torc.store.hashing.Key}, its hash slot ({@link dev.torc.store.hashing.Slots}),
 * its seeded hash ({@link dev.torc.store.hashing.Hasher}), and the hashes of tags. This package knows nothing else of
 * the store and holds no data, so proxies and tools route by it too. All results but the seeded hash are the same in
 * every process and version: files and other servers rely on them.
 */
@NullMarked
package dev.torc.store.hashing;

import org.jspecify.annotations.NullMarked;
