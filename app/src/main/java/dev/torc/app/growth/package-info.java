/**
 * Derives the placement rules that applications need before a cluster's only shard is split, and reports those that are
 * missing afterwards.
 *
 * <p>Reading order: {@code RuleDerivation} (a pure function), {@link dev.torc.app.growth.SplitPlan} (its result),
 * {@link dev.torc.app.growth.KeyUsage} (the questions to the nodes), {@link dev.torc.app.growth.MissingRule}.
 */
@NullMarked
package dev.torc.app.growth;

import org.jspecify.annotations.NullMarked;
