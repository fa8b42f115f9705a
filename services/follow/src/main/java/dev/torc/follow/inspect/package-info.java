/**
 * The read-only inspector, which compares sampled values with the database and counts the stale ones. Values that
 * cannot be compared are counted separately, with a reason.
 */
@NullMarked
package dev.torc.follow.inspect;

import org.jspecify.annotations.NullMarked;
