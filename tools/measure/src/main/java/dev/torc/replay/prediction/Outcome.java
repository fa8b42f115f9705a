package dev.torc.replay.prediction;

/**
 * What a {@link ModelCache} has counted.
 *
 * @param ssdHits reads that were served from the SSD
 * @param keys number of keys at the end
 * @param writtenBytes bytes written to the SSD
 */
record Outcome(long misses, long missedBytes, long ssdHits, long keys, long writtenBytes) {}
