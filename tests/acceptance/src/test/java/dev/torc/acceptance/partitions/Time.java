package dev.torc.acceptance.partitions;

import java.lang.management.ManagementFactory;
import java.lang.management.OperatingSystemMXBean;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.Callable;

/** The clock of a run, and patience that grows with the machine's load. */
final class Time {
    /** How long a quiet machine may take for what has no promised time, such as the start of a cluster. */
    static final Duration PATIENCE = Duration.ofMinutes(2);

    /** No load stretches a limit further, so that an overloaded machine cannot hide a missed bound. */
    private static final int MAX_SLOWNESS = 4;

    private static final Duration POLL = Duration.ofMillis(100);
    private static final long START_NS = System.nanoTime();
    private static final OperatingSystemMXBean SYSTEM = ManagementFactory.getOperatingSystemMXBean();

    private Time() {}

    static long nowNs() {
        return System.nanoTime() - START_NS;
    }

    static String seconds(long ns) {
        return String.format(Locale.ROOT, "%.1f s", ns / 1e9);
    }

    /** Adds a line to the story of the run. */
    static void tell(String what) {
        System.out.printf("%9s  %s%n", seconds(nowNs()), what);
    }

    /** Returns how many processes have lately waited for each core, from 1 to {@value #MAX_SLOWNESS}. */
    static double slowness() {
        return Math.clamp(SYSTEM.getSystemLoadAverage() / SYSTEM.getAvailableProcessors(), 1, MAX_SLOWNESS);
    }

    /**
     * Waits for a condition. An exception counts as "not yet".
     *
     * @param limit on a quiet machine
     * @return whether the condition came true
     */
    static boolean within(Duration limit, Callable<Boolean> condition) throws InterruptedException {
        long startNs = nowNs();
        for (double slowness = 1; nowNs() - startNs < limit.toNanos() * slowness; Thread.sleep(POLL)) {
            slowness = Math.max(slowness, slowness());
            try {
                if (condition.call()) {
                    return true;
                }
            } catch (InterruptedException e) {
                throw e;
            } catch (Exception _) {
                // A process does not answer yet.
            }
        }
        return false;
    }
}
