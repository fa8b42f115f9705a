/**
 * Applies any source's changes to a cluster. {@link dev.torc.follow.apply.DatabaseFollower} explains why no stale value
 * survives.
 */
@NullMarked
package dev.torc.follow.apply;

import org.jspecify.annotations.NullMarked;
