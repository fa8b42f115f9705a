package dev.torc.load;

import dev.torc.load.traffic.CommandMix;
import dev.torc.load.traffic.KeySpace;
import dev.torc.load.wire.Endpoint;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a whole run.
 *
 * @param cluster whether the endpoint is a node of a cluster, so that each key goes to its primary
 * @param pipeline requests that a connection sends before it waits; at a rate, most unanswered requests
 * @param filling request that loads every key once before the measurement, or null to load none
 * @param warmUpNanos how long to send the mix before measuring
 * @param seed of all random numbers
 */
record LoadPlan(
        Endpoint endpoint,
        boolean cluster,
        int connections,
        int threads,
        int pipeline,
        CommandMix mix,
        KeySpace keys,
        @Nullable CommandMix filling,
        long warmUpNanos,
        Pace pace,
        Limits limits,
        long seed) {

    /** Returns the pipeline while keys are loaded. It is at least 64, since loading is not measured. */
    int fillingPipeline() {
        return Math.max(pipeline, 64);
    }
}
