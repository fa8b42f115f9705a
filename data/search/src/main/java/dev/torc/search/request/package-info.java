/**
 * The options and results of FT.SEARCH and FT.AGGREGATE, and how the results of several shards are merged.
 */
@NullMarked
package dev.torc.search.request;

import org.jspecify.annotations.NullMarked;
