package dev.torc.replay.workload;

import dev.torc.load.traffic.KeyChooser;
import dev.torc.load.traffic.KeyDistribution;
import java.util.SplittableRandom;

/**
 * An endless workload generated from a seed: popular keys that change slowly, and scans. The same seed gives the same
 * requests. {@link KeyTraits} adds sizes and times to live.
 *
 * <p>A scan is a crawler or a nightly job that reads many keys once. Eviction policies that keep the latest keys then
 * lose the popular ones. Each period of requests ends with a scan.
 */
public final class GeneratedWorkload implements Workload {
    private static final long PERIOD = 100_000;

    private final String name;
    private final KeyChooser popular;

    /** The first request of each period that belongs to a scan. */
    private final long firstScanned;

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
        firstScanned = Math.round(PERIOD * (1 - scanPercent / 100));
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public TraceRequest next() {
        String key = requests++ % PERIOD >= firstScanned ? "scan:" + scanned++ : "key:" + popular.next();
        return TraceRequest.fetch(key, 0, 0);
    }

    @Override
    public double fraction() {
        return 0;
    }
}
