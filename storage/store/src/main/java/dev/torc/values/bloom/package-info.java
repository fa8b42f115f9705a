/** Scalable Bloom filters, as opaque values. docs/format/bloom.md has their layout. */
@NullMarked
package dev.torc.values.bloom;

import org.jspecify.annotations.NullMarked;
