package dev.torc.replication.primary;

import org.slf4j.Logger;

/** Logs the progress of a copy every few seconds. */
final class CopyProgress {
    private static final long LINE_NS = 5_000_000_000L;

    private final Logger log;
    private final String replica;
    private final long startNs = System.nanoTime();
    private long nextNs = startNs + LINE_NS;
    private long keys;

    CopyProgress(Logger log, String replica) {
        this.log = log;
        this.replica = replica;
    }

    void end() {
        log.info(
                "Replica {} has everything: {} keys in {} ms",
                replica,
                keys,
                (System.nanoTime() - startNs) / 1_000_000);
    }

    void reached(long allKeys) {
        keys = allKeys;
        long nowNs = System.nanoTime();
        if (nowNs - nextNs >= 0) {
            nextNs = nowNs + LINE_NS;
            log.info("Replica {} copies: {} keys so far", replica, keys);
        }
    }
}
