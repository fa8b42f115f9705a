/**
 * The data of hash slots that move from one shard to another while clients read and write them. The target's primary
 * fetches a copy and then the changes, and writes both to its own journal. The cluster's decisions control
 * {@link dev.torc.slots.MovingSlots}.
 */
@NullMarked
package dev.torc.slots;

import org.jspecify.annotations.NullMarked;
