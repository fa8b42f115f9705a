package dev.torc.runner;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Carries out a schedule: starts JVMs as they are needed, reuses them, and stops them when their lane is done. */
final class TestRun {
    private static final Duration LOAD_INTERVAL = Duration.ofSeconds(1);
    private static final double FULL_LOAD = 1;

    private record Finished(TestJvm jvm, Result result) {}

    private final OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    private final CompletionService<Finished> running = new ExecutorCompletionService<>(Thread::startVirtualThread);
    private final List<TestJvm> idle = new ArrayList<>();
    private final Options options;
    private final JobSource source;
    private final Schedule schedule;
    private final Report report;

    TestRun(Options options, JobSource source, Report report) {
        this.options = options;
        this.source = source;
        this.schedule = new Schedule(options.minJobs(), options.maxJobs());
        this.report = report;
    }

    void run() throws IOException, InterruptedException, ExecutionException {
        long startNs = System.nanoTime();
        long sampledNs = startNs;
        while (!schedule.isDone()) {
            if (source.isCompiling()) {
                List<Job> jobs = source.poll();
                schedule.add(jobs, source.isCompiling());
                report.added(jobs, source.isCompiling());
            }
            if (source.hasFailed()) {
                return;
            }
            long nowNs = System.nanoTime();
            double load = FULL_LOAD;
            if (nowNs - sampledNs >= LOAD_INTERVAL.toNanos()) {
                sampledNs = nowNs;
                load = system.getCpuLoad();
            }
            // One sample of idle CPUs admits only one extra class, whose effect the next sample shows.
            for (Optional<Job> job = schedule.next(load); job.isPresent(); job = schedule.next(FULL_LOAD)) {
                start(job.get());
            }
            stopUnneededJvms();
            report.showProgress(Duration.ofNanos(nowNs - startNs));
            Future<Finished> finished = running.poll(1, TimeUnit.SECONDS);
            if (finished != null) {
                collect(finished.get());
            }
        }
        stopUnneededJvms();
    }

    private void start(Job job) throws IOException {
        Optional<TestJvm> warm = idle.stream()
                .filter(jvm -> jvm.lane().equals(job.lane()) && jvm.isAlive())
                .findFirst();
        TestJvm jvm = warm.isPresent() ? warm.get() : new TestJvm(options, job.lane());
        idle.remove(jvm);
        report.started(job);
        running.submit(() -> new Finished(jvm, jvm.run(job)));
    }

    private void collect(Finished finished) throws IOException {
        schedule.finished(finished.result.job());
        report.finished(finished.result, finished.jvm.output());
        idle.add(finished.jvm);
    }

    private void stopUnneededJvms() throws IOException, InterruptedException {
        for (TestJvm jvm : List.copyOf(idle)) {
            if (!schedule.hasPendingJobs(jvm.lane())) {
                idle.remove(jvm);
                jvm.stop();
            }
        }
    }
}
