package dev.torc.sync;

import java.util.Set;

/**
 * What all parts of one source's copy share. It outlives the connections to the source.
 *
 * @param targetKeys keys of the target that come from this source
 * @param stale keys to fetch; the target adds keys whose commands have failed
 * @param index index of this source in the progress
 */
record Copy(
        SourceSync.Job job,
        Target target,
        TargetKeys targetKeys,
        Set<DatabaseKey> stale,
        Progress progress,
        int index) {
    /** Counts the bytes of a value, and sleeps if the rate limit is exceeded. */
    void pace(long bytes) throws StoppedException {
        job.pace().count(bytes, progress);
    }
}
