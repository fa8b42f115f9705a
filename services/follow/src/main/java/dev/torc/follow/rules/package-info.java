/** Rules that map a changed row or table to the keys and tags to invalidate. Independent of any database or cache. */
@NullMarked
package dev.torc.follow.rules;

import org.jspecify.annotations.NullMarked;
