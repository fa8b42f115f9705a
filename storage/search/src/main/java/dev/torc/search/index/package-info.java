/** Keeps indexes in sync with the store, and finds the live entries that match a query. */
@NullMarked
package dev.torc.search.index;

import org.jspecify.annotations.NullMarked;
