/** Nearest-neighbor vector search. */
@NullMarked
package dev.torc.search.vector;

import org.jspecify.annotations.NullMarked;
