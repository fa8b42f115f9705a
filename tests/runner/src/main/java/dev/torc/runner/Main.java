package dev.torc.runner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;

/** Selects the test classes, runs them and stores their times. */
final class Main {
    static final int PASSED = 0;
    static final int FAILED = 1;
    static final int NO_SUCH_TEST = 2;

    /** Shorter classes do not affect the schedule, and would only make the recorded table long. */
    private static final long MIN_RECORDED_MS = 2000;

    private Main() {}

    static void main(String[] arguments) throws Exception {
        Runtime.getRuntime()
                .addShutdownHook(new Thread(
                        () -> ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly)));
        System.exit(run(Options.parse(Path.of("").toAbsolutePath(), arguments), System.out, System.console() != null));
    }

    /** Returns the exit code. */
    static int run(Options options, PrintStream console, boolean isTerminal)
            throws IOException, InterruptedException, ExecutionException {
        Path work = Files.createDirectories(options.root().resolve(".torc"));
        Path recordedFile = options.root().resolve("tests/times.tsv");
        Times recorded = Times.read(recordedFile);
        List<Job> jobs = select(options, recorded);
        try (PrintStream log = new PrintStream(work.resolve("test.log").toFile(), UTF_8)) {
            Report report = new Report(console, isTerminal, log, jobs);
            new TestRun(options, jobs, report).run();
            report.showSummary();
            new Times().replace(options.size(), report.results(), 0).write(work.resolve("times.tsv"));
            if (options.record()) {
                recorded.replace(options.size(), report.results(), MIN_RECORDED_MS)
                        .write(recordedFile);
            }
            if (report.failures() > 0) {
                return FAILED;
            }
            List<TestName> unmatched = unmatched(options.names(), report.results());
            unmatched.forEach(name -> console.println("No test matches " + name.text()));
            return unmatched.isEmpty() ? PASSED : NO_SUCH_TEST;
        }
    }

    private static List<Job> select(Options options, Times times) throws IOException {
        List<Job> jobs = new ArrayList<>();
        for (String directory : options.modules()) {
            TestModule module = TestModule.read(options, directory);
            if (module.isLarge() && options.size() == Size.QUICK) {
                continue;
            }
            for (String className : module.classes()) {
                String methods = options.names().stream()
                        .filter(name -> name.matchesClass(className))
                        .map(TestName::methods)
                        .collect(joining("|"));
                if (!methods.isEmpty()) {
                    jobs.add(new Job(module, className, methods, times.expectedMs(options.size(), module, className)));
                }
            }
        }
        return jobs;
    }

    private static List<TestName> unmatched(List<TestName> names, List<Result> results) {
        return names.stream()
                .filter(name -> results.stream()
                        .noneMatch(result -> result.outcome().tests() > 0
                                && name.matchesClass(result.job().className())))
                .toList();
    }
}
