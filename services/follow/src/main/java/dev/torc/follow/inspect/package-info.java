/**
 * The inspector: compares samples of the cache with the database, and counts the values that are too old. It only
 * reads. What it cannot compare is counted with a reason, and is neither right nor old.
 */
@NullMarked
package dev.torc.follow.inspect;

import org.jspecify.annotations.NullMarked;
