package dev.torc.replay.workload;

import dev.torc.load.traffic.ValueSizes;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * Gives each key a random size and time to live. They depend only on the seed and the key, so a value that was evicted
 * comes back unchanged.
 *
 * @param sizes null to leave sizes as they are
 * @param ttls null to leave times to live as they are
 */
public record KeyTraits(
        long seed, @Nullable ValueSizes sizes, @Nullable TtlRange ttls) {
    /** Returns the request with its missing size or time to live filled in. 0 stands for a missing one. */
    public TraceRequest complete(TraceRequest request) {
        if (sizes == null && ttls == null) {
            return request;
        }
        SplittableRandom random = new SplittableRandom(seed + request.key().hashCode());
        int size = sizes == null ? 0 : sizes.next(random);
        long ttlSeconds = ttls == null ? 0 : ttls.next(random);
        return new TraceRequest(
                request.operation(),
                request.key(),
                request.size() == 0 ? size : request.size(),
                request.ttlSeconds() == 0 ? ttlSeconds : request.ttlSeconds());
    }
}
