/**
 * Live slot migration. The target's primary fetches a copy and then the changes, and writes both to its own journal.
 * The cluster's decisions drive {@link dev.torc.slots.MovingSlots}.
 */
@NullMarked
package dev.torc.slots;

import org.jspecify.annotations.NullMarked;
