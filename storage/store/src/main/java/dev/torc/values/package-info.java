/**
 * Collections as bytes: lists, sets, sorted sets, hashes and the rows of streams; small ones in one piece of memory,
 * large ones in trees of nodes. Knows no key and no command.
 *
 * <p>Reading order: {@link dev.torc.values.Collection} (what one is made of), {@link dev.torc.values.Space} (where it
 * lies), {@link dev.torc.values.Operations} (its changes as bytes, for the journal); then {@link dev.torc.values.Nodes}
 * and {@code Tree} for large ones.
 */
@NullMarked
package dev.torc.values;

import org.jspecify.annotations.NullMarked;
