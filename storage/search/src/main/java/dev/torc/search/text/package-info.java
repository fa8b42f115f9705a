/** Splits texts into words, and finds their stems. */
@NullMarked
package dev.torc.search.text;

import org.jspecify.annotations.NullMarked;
