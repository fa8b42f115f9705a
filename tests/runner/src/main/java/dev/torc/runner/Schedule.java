package dev.torc.runner;

import static java.util.Comparator.comparing;
import static java.util.Comparator.comparingLong;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Decides which test class starts next, and when.
 *
 * <p>The lane with the most remaining work per JVM goes first, and within a lane the longest class. A JVM that is
 * already warm is preferred to a new one, because loading and compiling the same code again takes seconds.
 *
 * <p>Many tests mostly wait for timeouts and other processes, so further classes start while CPUs are idle.
 */
final class Schedule {
    /** The CPU utilization below which one more class is started. */
    private static final double BUSY = 0.97;

    /** A lane gets a further JVM only if each of its JVMs then has at least this much work. */
    private static final long MIN_WORK_PER_JVM_MS = 30_000;

    private final Map<Lane, LaneQueue> queues = new LinkedHashMap<>();
    private final int minJobs;
    private final int maxJobs;
    private int running;
    private boolean isCompiling = true;

    Schedule(int minJobs, int maxJobs) {
        this.minJobs = minJobs;
        this.maxJobs = maxJobs;
    }

    /**
     * Adds the jobs of whole modules.
     *
     * @param moreMayCome whether Maven is still compiling, which takes the place of one job
     */
    void add(List<Job> jobs, boolean moreMayCome) {
        isCompiling = moreMayCome;
        jobs.stream()
                .sorted(comparingLong(Job::expectedMs).reversed())
                .forEachOrdered(job ->
                        queues.computeIfAbsent(job.lane(), LaneQueue::new).add(job));
    }

    /**
     * Removes and returns the job to start now, if there is one.
     *
     * @param cpuLoad the machine's recent CPU utilization, from 0 to 1
     */
    Optional<Job> next(double cpuLoad) {
        if (running + (isCompiling ? 1 : 0) >= (cpuLoad < BUSY ? maxJobs : minJobs)) {
            return Optional.empty();
        }
        Optional<Job> job = queues.values().stream()
                .filter(LaneQueue::canStart)
                .max(comparing(LaneQueue::hasIdleJvm).thenComparingLong(LaneQueue::workPerJvmMs))
                .map(LaneQueue::start);
        job.ifPresent(_ -> running++);
        return job;
    }

    void finished(Job job) {
        running--;
        queue(job.lane()).finished(job);
    }

    boolean hasPendingJobs(Lane lane) {
        return !queue(lane).pending.isEmpty();
    }

    boolean isDone() {
        return !isCompiling && running == 0 && queues.keySet().stream().noneMatch(this::hasPendingJobs);
    }

    private LaneQueue queue(Lane lane) {
        return Objects.requireNonNull(queues.get(lane));
    }

    private static final class LaneQueue {
        private final Deque<Job> pending = new ArrayDeque<>();
        private final int maxJvms;
        private long unfinishedMs;
        private int jvms;
        private int busyJvms;

        LaneQueue(Lane lane) {
            maxJvms = lane.maxJvms();
        }

        void add(Job job) {
            pending.add(job);
            unfinishedMs += job.expectedMs();
        }

        boolean canStart() {
            boolean deservesJvm = jvms == 0 || (jvms < maxJvms && workPerJvmMs() >= MIN_WORK_PER_JVM_MS);
            return !pending.isEmpty() && (hasIdleJvm() || deservesJvm);
        }

        boolean hasIdleJvm() {
            return busyJvms < jvms;
        }

        /** Returns each JVM's share of the unfinished work if one more class were started. */
        long workPerJvmMs() {
            return unfinishedMs / (busyJvms + 1);
        }

        Job start() {
            jvms = Math.max(jvms, ++busyJvms);
            return pending.remove();
        }

        void finished(Job job) {
            busyJvms--;
            unfinishedMs -= job.expectedMs();
        }
    }
}
