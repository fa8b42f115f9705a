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
 * <p>The module with the most remaining work per JVM goes first, and within a module the longest class. A JVM that is
 * already warm is preferred to a new one, because loading and compiling the same code again takes seconds.
 *
 * <p>Many tests mostly wait for timeouts and other processes, so further classes start while CPUs are idle.
 */
final class Schedule {
    /** The CPU utilization below which one more class is started. */
    private static final double BUSY = 0.85;

    /** A module gets a further JVM only if each of its JVMs then has at least this much work. */
    private static final long MIN_WORK_PER_JVM_MS = 30_000;

    private final Map<TestModule, ModuleQueue> queues = new LinkedHashMap<>();
    private final int minJobs;
    private final int maxJobs;
    private int running;

    Schedule(List<Job> jobs, int minJobs, int maxJobs) {
        this.minJobs = minJobs;
        this.maxJobs = maxJobs;
        jobs.stream()
                .sorted(comparingLong(Job::expectedMs).reversed())
                .forEachOrdered(job ->
                        queues.computeIfAbsent(job.module(), ModuleQueue::new).add(job));
    }

    /**
     * Removes and returns the job to start now, if there is one.
     *
     * @param cpuLoad the machine's recent CPU utilization, from 0 to 1
     */
    Optional<Job> next(double cpuLoad) {
        if (running >= (cpuLoad < BUSY ? maxJobs : minJobs)) {
            return Optional.empty();
        }
        Optional<Job> job = queues.values().stream()
                .filter(ModuleQueue::canStart)
                .max(comparing(ModuleQueue::hasIdleJvm).thenComparingLong(ModuleQueue::workPerJvmMs))
                .map(ModuleQueue::start);
        job.ifPresent(_ -> running++);
        return job;
    }

    void finished(Job job) {
        running--;
        queue(job.module()).finished(job);
    }

    boolean hasPendingJobs(TestModule module) {
        return !queue(module).pending.isEmpty();
    }

    boolean isDone() {
        return running == 0 && queues.keySet().stream().noneMatch(this::hasPendingJobs);
    }

    private ModuleQueue queue(TestModule module) {
        return Objects.requireNonNull(queues.get(module));
    }

    private static final class ModuleQueue {
        private final Deque<Job> pending = new ArrayDeque<>();
        private final int maxJvms;
        private long unfinishedMs;
        private int jvms;
        private int busyJvms;

        ModuleQueue(TestModule module) {
            maxJvms = module.maxJvms();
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
