package dev.torc.runner;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Console;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutionException;

/** Runs the selected test classes, and stores their times. */
final class Main {
    static final int PASSED = 0;
    static final int FAILED = 1;
    static final int NO_SUCH_TEST = 2;
    static final int BUILD_FAILED = 70;

    private Main() {}

    static void main(String[] arguments) throws Exception {
        Runtime.getRuntime()
                .addShutdownHook(new Thread(
                        () -> ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly)));
        boolean isTerminal = System.console() instanceof Console console && console.isTerminal();
        System.exit(run(Options.parse(Path.of("").toAbsolutePath(), arguments), System.out, isTerminal));
    }

    /** Returns the exit code. */
    static int run(Options options, PrintStream console, boolean isTerminal)
            throws IOException, InterruptedException, ExecutionException {
        Path work = Files.createDirectories(options.root().resolve(".torc"));
        Path recordedFile = options.root().resolve("tests/times.tsv");
        Times recorded = Times.read(recordedFile);
        JobSource jobs = new JobSource(options, recorded);
        try (PrintStream log = new PrintStream(work.resolve("test.log").toFile(), UTF_8)) {
            Report report = new Report(console, isTerminal, log);
            new TestRun(options, jobs, report).run();
            if (jobs.hasFailed()) {
                return BUILD_FAILED;
            }
            report.showSummary();
            new Times().replace(options.size(), report.results()).write(work.resolve("times.tsv"));
            if (options.record()) {
                recorded.replace(options.size(), report.results()).write(recordedFile);
            }
            if (report.failures() > 0) {
                return FAILED;
            }
            List<TestName> unmatched = unmatched(options.names(), report.results());
            unmatched.forEach(name -> console.println("No test matches " + name.text()));
            return unmatched.isEmpty() ? PASSED : NO_SUCH_TEST;
        }
    }

    private static List<TestName> unmatched(List<TestName> names, List<Result> results) {
        return names.stream()
                .filter(name -> results.stream()
                        .noneMatch(result -> result.outcome().tests() > 0
                                && name.matchesClass(result.job().className())))
                .toList();
    }
}
