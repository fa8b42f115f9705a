/** Reads the values of an index's fields from a hash or a JSON document. */
@NullMarked
package dev.torc.search.document;

import org.jspecify.annotations.NullMarked;
