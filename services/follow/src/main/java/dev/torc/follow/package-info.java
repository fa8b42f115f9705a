/**
 * The command {@code torc follow}: change data capture, by which a database's changes invalidate the cache.
 * docs/database.md is its manual.
 */
@NullMarked
package dev.torc.follow;

import org.jspecify.annotations.NullMarked;
