package dev.torc.replay;

import dev.torc.load.wire.Endpoint;
import dev.torc.replay.workload.KeyTraits;
import dev.torc.replay.workload.TraceRequest;

/**
 * The settings of a replay.
 *
 * @param connections number of connections; each key always uses the same one
 * @param batch how many requests for different keys one connection sends before it waits
 * @param ratePerSecond 0 for as fast as the server answers
 * @param limit most requests; {@link Long#MAX_VALUE} for the whole workload
 * @param traits sizes and times to live that the workload does not specify
 * @param sizeScale factor for the sizes of the values
 * @param keyPrefix text before every key
 * @param flush whether to empty the server first
 */
record ReplayPlan(
        Endpoint endpoint,
        int connections,
        int batch,
        double ratePerSecond,
        long limit,
        KeyTraits traits,
        double sizeScale,
        String keyPrefix,
        boolean flush) {

    boolean paced() {
        return ratePerSecond > 0;
    }

    /** Returns a request of the workload as it is to be sent. */
    TraceRequest adapted(TraceRequest request) {
        TraceRequest complete = traits.complete(request);
        if (sizeScale == 1 && keyPrefix.isEmpty()) {
            return complete;
        }
        long size = Math.min(Math.round(complete.size() * sizeScale), TraceRequest.MAX_SIZE);
        return new TraceRequest(complete.operation(), keyPrefix + complete.key(), (int) size, complete.ttlSeconds());
    }
}
