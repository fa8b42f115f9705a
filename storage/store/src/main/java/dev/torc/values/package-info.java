/**
 * Collection encodings: lists, sets, sorted sets, hashes and the rows of streams; small ones are packed, and large ones
 * are trees.
 *
 * <p>Reading order: {@link dev.torc.values.Collection} (structure), {@link dev.torc.values.Space} (allocation),
 * {@link dev.torc.values.Operations} (its changes as bytes, for the journal); then {@link dev.torc.values.Nodes} and
 * {@code Tree} for large ones.
 */
@NullMarked
package dev.torc.values;

import org.jspecify.annotations.NullMarked;
