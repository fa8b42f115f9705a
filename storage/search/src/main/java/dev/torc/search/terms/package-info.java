/** An off-heap inverted index of tags, numbers, locations and words. */
@NullMarked
package dev.torc.search.terms;

import org.jspecify.annotations.NullMarked;
