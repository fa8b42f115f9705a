package dev.torc.runner;

/**
 * A finished job.
 *
 * @param cpuMs CPU time of the test JVM and of the processes that it started
 */
record Result(Job job, Outcome outcome, long wallMs, long cpuMs) {}
