package dev.torc.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ScheduleTest {
    private static final double IDLE = 0.2;
    private static final double BUSY = 1;

    private static Job job(String module, int maxJvms, int seconds) {
        return new Job(
                new Lane(new TestModule(module, Path.of(module), Map.of()), maxJvms, 1),
                module + seconds,
                ".*",
                seconds * 1000L);
    }

    private static Schedule schedule(List<Job> jobs, int minJobs, int maxJobs) {
        Schedule schedule = new Schedule(minJobs, maxJobs);
        schedule.add(jobs, false);
        return schedule;
    }

    private static List<String> startAll(Schedule schedule, double load) {
        return Stream.generate(() -> schedule.next(load))
                .takeWhile(Optional::isPresent)
                .map(job -> job.orElseThrow().className())
                .toList();
    }

    @Test
    void theLongestWorkStartsFirstAndIdleCpusAdmitMore() {
        Schedule schedule = schedule(List.of(job("a", 1, 1), job("b", 1, 3), job("c", 1, 2), job("d", 1, 4)), 2, 3);

        assertThat(startAll(schedule, BUSY)).containsExactly("d4", "b3");
        assertThat(startAll(schedule, IDLE)).containsExactly("c2");
    }

    @Test
    void aModuleGetsMoreJvmsOnlyForMuchWorkAndUpToItsLimit() {
        List<Job> jobs = List.of(job("a", 2, 60), job("a", 2, 80), job("a", 2, 70), job("b", 2, 1), job("b", 2, 2));

        assertThat(startAll(schedule(jobs, 9, 9), IDLE)).containsExactly("a80", "a70", "b2");
    }

    @Test
    void theCompilerTakesThePlaceOfOneJobAndKeepsTheRunOpen() {
        Schedule schedule = new Schedule(2, 2);
        schedule.add(List.of(), true);
        assertThat(schedule.isDone()).isFalse();

        schedule.add(List.of(job("a", 1, 2), job("b", 1, 1)), true);
        assertThat(startAll(schedule, IDLE)).containsExactly("a2");

        schedule.add(List.of(), false);
        assertThat(startAll(schedule, IDLE)).containsExactly("b1");
    }

    @Test
    void serialClassesRunOneAtATimeBesideTheOthers() {
        TestModule module =
                new TestModule("m", Path.of("m"), Map.of("torc.test.jvms", "2", "torc.test.serial", "a.*,b.*"));
        List<Job> jobs = Stream.of("a.One", "b.Two", "c.One", "c.Two")
                .map(name -> new Job(module.laneOf(name), name, ".*", 60_000))
                .toList();

        assertThat(startAll(schedule(jobs, 9, 9), IDLE)).containsExactlyInAnyOrder("a.One", "c.One", "c.Two");
    }

    @Test
    void aWarmJvmIsReusedBeforeAnotherStarts() {
        Schedule schedule = schedule(List.of(job("a", 1, 9), job("a", 1, 1), job("b", 1, 5)), 1, 1);
        List<String> order = new ArrayList<>();
        while (!schedule.isDone()) {
            Job job = schedule.next(BUSY).orElseThrow();
            order.add(job.className());
            schedule.finished(job);
        }

        assertThat(order).containsExactly("a9", "a1", "b5");
    }
}
