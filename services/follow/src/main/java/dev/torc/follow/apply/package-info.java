/**
 * Brings the changes of any source into a cluster. {@link dev.torc.follow.apply.DatabaseFollower} says why no old value
 * stays.
 */
@NullMarked
package dev.torc.follow.apply;

import org.jspecify.annotations.NullMarked;
