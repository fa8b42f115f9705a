/**
 * Rules: which keys and tags a changed row ends, and what ends all values of a table. Nothing here knows a database or
 * a cache.
 */
@NullMarked
package dev.torc.follow.rules;

import org.jspecify.annotations.NullMarked;
