/** Finds documents by tags, numbers, places and words: an inverted index outside the Java heap. */
@NullMarked
package dev.torc.search.terms;

import org.jspecify.annotations.NullMarked;
