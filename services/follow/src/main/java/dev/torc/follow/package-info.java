/** {@code torc follow}: cache invalidation by change data capture. See docs/database.md. */
@NullMarked
package dev.torc.follow;

import org.jspecify.annotations.NullMarked;
