/**
 * Defines a key's prefix, and sums figures by prefix in bounded memory.
 *
 * <p>Reading order: {@link dev.torc.store.prefixes.NameParts} (words and identifiers), {@code PrefixReader} (where a
 * prefix ends), {@link dev.torc.store.prefixes.PrefixTotals} (which prefixes get a row),
 * {@link dev.torc.store.prefixes.PrefixCounters} (the sample of reads, evictions and expirations).
 */
@NullMarked
package dev.torc.store.prefixes;

import org.jspecify.annotations.NullMarked;
