/**
 * Offsets and watermarks: how far a shard has applied the changes of another region or of a followed database.
 * {@link dev.torc.store.marks.Marks} is the value, and {@link dev.torc.store.marks.MarkNotes} its form as notes, which
 * docs/format/marks.md describes. This package holds no state, and the rest of the store does not use it.
 */
@NullMarked
package dev.torc.store.marks;

import org.jspecify.annotations.NullMarked;
