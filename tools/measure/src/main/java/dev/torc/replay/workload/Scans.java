package dev.torc.replay.workload;

/**
 * Decides which requests belong to a scan: a crawler or a nightly job that reads many keys once. Eviction policies that
 * keep the latest keys then lose the popular ones. Each period of requests ends with a scan.
 */
final class Scans {
    private static final long PERIOD = 100_000;

    private final long firstScanned;

    /** @param percent share of all requests, from 0 to 100 */
    Scans(double percent) {
        firstScanned = Math.round(PERIOD * (1 - percent / 100));
    }

    /**
     * Whether a request belongs to a scan.
     *
     * @param request its number in the workload, from 0 on
     */
    boolean include(long request) {
        return request % PERIOD >= firstScanned;
    }
}
