/**
 * Records which keys clients use together while a cluster has one shard, so that placement rules can keep them together
 * when it grows. Every use stays covered: a full table describes its keys less precisely instead of dropping any.
 *
 * <p>Reading order: {@link dev.torc.commands.feature.combinations.NamePattern} (what is kept of a name),
 * {@link dev.torc.commands.feature.combinations.Combination}, {@code CombinationChecks} (which commands are observed),
 * {@code Coarsening} (the bound), {@code Combinations} (the table and its metadata record), {@code Refusals} (what
 * fails after the split).
 */
@NullMarked
package dev.torc.commands.feature.combinations;

import org.jspecify.annotations.NullMarked;
