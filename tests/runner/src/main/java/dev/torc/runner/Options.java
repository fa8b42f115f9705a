package dev.torc.runner;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The runner's command line, which {@code scripts/test.sh} assembles.
 *
 * @param root the project's directory
 * @param modules directories of the modules to test, relative to the root
 * @param names the tests to run
 * @param minJobs how many classes run at a time even on a busy machine
 * @param maxJobs how many classes run at a time while CPUs are idle
 * @param record whether to store this run's times in {@code tests/times.tsv}
 * @param jvmFlags flags for the test JVMs, such as system properties
 */
record Options(
        Path root,
        List<String> modules,
        Size size,
        List<TestName> names,
        int minJobs,
        int maxJobs,
        boolean record,
        List<String> jvmFlags) {

    /** Each job takes a JVM with up to 1 GB of heap, so memory limits a machine with many cores. */
    private static final int MAX_DEFAULT_JOBS = 8;

    static Options parse(Path root, String... arguments) {
        int cores = Runtime.getRuntime().availableProcessors();
        int minJobs = Math.min(cores, MAX_DEFAULT_JOBS);
        int maxJobs = Math.min(2 * cores, MAX_DEFAULT_JOBS);
        Size size = Size.QUICK;
        boolean record = false;
        List<String> modules = new ArrayList<>();
        List<TestName> names = new ArrayList<>();
        List<String> jvmFlags = new ArrayList<>();
        for (String argument : arguments) {
            int valueStart = argument.indexOf('=') + 1;
            String value = argument.substring(valueStart);
            switch (valueStart == 0 ? argument : argument.substring(0, valueStart)) {
                case "--quick" -> size = Size.QUICK;
                case "--large" -> size = Size.LARGE;
                case "--all" -> size = Size.ALL;
                case "--record" -> record = true;
                case "--jobs=" -> minJobs = maxJobs = Integer.parseInt(value);
                case "--modules=" -> modules.addAll(List.of(value.split(",", -1)));
                case "--name=" -> names.add(new TestName(value));
                default -> jvmFlags.add(argument);
            }
        }
        if (names.isEmpty()) {
            names.add(new TestName("*Test"));
        }
        return new Options(root, modules, size, names, minJobs, maxJobs, record, jvmFlags);
    }
}
