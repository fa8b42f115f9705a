package dev.torc.app;

import dev.torc.heap.SharedHeap;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exits the process when its heap stays full, so that a replica takes over. The JVM would collect garbage for minutes
 * before it throws an OutOfMemoryError, and the server would be too slow to serve but just fast enough to keep its
 * lease.
 */
final class HeapWatchdog {
    private static final Logger LOG = LoggerFactory.getLogger(HeapWatchdog.class);
    private static final long INTERVAL_NS = 1_000_000_000;
    private static final int CHECKS_BEFORE_EXIT = 3;

    /** The exit code of {@code -XX:+ExitOnOutOfMemoryError}. */
    private static final int OUT_OF_MEMORY = 3;

    private HeapWatchdog() {}

    static void start() {
        Thread.ofPlatform().name("torc-heap").daemon().start(HeapWatchdog::watch);
    }

    private static void watch() {
        int failedChecks = 0;
        while (failedChecks < CHECKS_BEFORE_EXIT) {
            LockSupport.parkNanos(INTERVAL_NS);
            failedChecks = SharedHeap.PROCESS.isExhausted() ? failedChecks + 1 : 0;
        }
        try {
            LOG.error("The Java heap is exhausted, so the server exits. Raise -Xmx in TORC_JAVA_OPTS");
        } finally {
            Runtime.getRuntime().halt(OUT_OF_MEMORY);
        }
    }
}
