/** Finds the vectors that are nearest to another one. */
@NullMarked
package dev.torc.search.vector;

import org.jspecify.annotations.NullMarked;
