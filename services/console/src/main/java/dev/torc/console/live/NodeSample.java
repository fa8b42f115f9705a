package dev.torc.console.live;

import org.jspecify.annotations.Nullable;

/**
 * What one round found at a node.
 *
 * @param runId changes when the node's process starts again; empty if it is not known
 * @param figures null if the node gave none in this round
 */
record NodeSample(boolean isUp, String runId, @Nullable Figures figures) {}
