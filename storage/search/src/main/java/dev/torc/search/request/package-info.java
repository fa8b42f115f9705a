/**
 * The options and results of FT.SEARCH and FT.AGGREGATE, and how the results of several shards are merged.
 *
 * <p>Both commands become a {@link Plan}: what to load from each entry, and steps that sort, cut and group rows. Each
 * shard does the first step on its own entries, which gives a {@link Part}. That step has a total order, or states that
 * can be merged, so the merged parts equal the part of one server with all the data. The other steps run after the
 * merge.
 */
@NullMarked
package dev.torc.search.request;

import org.jspecify.annotations.NullMarked;
