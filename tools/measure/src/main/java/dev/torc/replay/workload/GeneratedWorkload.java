package dev.torc.replay.workload;

import dev.torc.load.traffic.KeyChooser;
import dev.torc.load.traffic.KeyDistribution;
import java.util.SplittableRandom;

/**
 * An endless workload generated from a seed: popular keys that change slowly, and scans. The same seed gives the same
 * requests. {@link KeyTraits} adds sizes and times to live.
 */
public final class GeneratedWorkload implements Workload {
    private final String name;
    private final KeyChooser popular;
    private final Scans scans;
    private long requests;
    private long scanned;

    /**
     * @param keys number of keys that are popular at the same time
     * @param driftPercent how many of them are replaced by new keys in a million requests, in percent
     * @param scanPercent share of the requests that belong to scans, in percent
     */
    public GeneratedWorkload(
            KeyDistribution distribution, long keys, double driftPercent, double scanPercent, long seed) {
        name = "generated from seed " + seed;
        popular = new DriftingKeys(
                distribution.chooser(keys, new SplittableRandom(seed), 0, 1), keys, driftPercent / 100 / 1e6);
        scans = new Scans(scanPercent);
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public TraceRequest next() {
        String key = scans.include(requests++) ? "scan:" + scanned++ : "key:" + popular.next();
        return TraceRequest.fetch(key, 0, 0);
    }

    @Override
    public double fraction() {
        return 0;
    }
}
