/** Tokenizing and stemming. */
@NullMarked
package dev.torc.search.text;

import org.jspecify.annotations.NullMarked;
