package dev.torc.runner;

import static java.util.Comparator.comparingLong;
import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToIntFunction;

/** Shows progress, failures and a summary on the console, and writes the output of each class to the log. */
final class Report {
    private static final String CLEAR_LINE = "\r\033[K";
    private static final int TERMINAL_COLUMNS = 79;
    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(30);
    private static final int MAX_FAILURES_PER_CLASS = 3;
    private static final int SLOWEST_CLASSES = 5;

    private final PrintStream console;
    private final boolean isTerminal;
    private final PrintStream log;
    private long expectedMs;
    private boolean isCompiling;
    private final List<Job> running = new ArrayList<>();
    private final List<Result> results = new ArrayList<>();
    private Duration nextProgress = PROGRESS_INTERVAL;

    Report(PrintStream console, boolean isTerminal, PrintStream log) {
        this.console = console;
        this.isTerminal = isTerminal;
        this.log = log;
    }

    void added(List<Job> jobs, boolean moreMayCome) {
        isCompiling = moreMayCome;
        expectedMs += jobs.stream().mapToLong(Job::expectedMs).sum();
    }

    List<Result> results() {
        return results;
    }

    void started(Job job) {
        running.add(job);
    }

    void finished(Result result, InputStream output) throws IOException {
        Job job = result.job();
        running.remove(job);
        results.add(result);
        if (result.outcome().tests() > 0) {
            log.println("==== " + times(result) + " in " + job.module().name());
        }
        output.transferTo(log);
        showFailures(result);
    }

    private void showFailures(Result result) {
        List<String> failures = result.outcome().failures();
        for (String failure : failures.subList(0, Math.min(failures.size(), MAX_FAILURES_PER_CLASS))) {
            println("FAILED " + result.job().className() + ": " + failure.replace("\n", "\n    "));
        }
    }

    /** Updates the progress line of a terminal. Other output gets a new line now and then. */
    void showProgress(Duration elapsed) {
        if (isTerminal) {
            String line = progress(elapsed);
            console.print(CLEAR_LINE + line.substring(0, Math.min(line.length(), TERMINAL_COLUMNS)));
        } else if (elapsed.compareTo(nextProgress) >= 0) {
            nextProgress = nextProgress.plus(PROGRESS_INTERVAL);
            console.println(progress(elapsed));
        }
    }

    private String progress(Duration elapsed) {
        long doneMs =
                results.stream().mapToLong(result -> result.job().expectedMs()).sum();
        return String.format(
                Locale.ROOT,
                "%2d:%02d  %s  %d passed%s  %s",
                elapsed.toMinutes(),
                elapsed.toSecondsPart(),
                isCompiling ? "compiling" : 100 * doneMs / Math.max(1, expectedMs) + "%",
                count(Outcome::passed),
                failures() == 0 ? "" : ", " + failures() + " failed",
                running.stream().map(Job::simpleName).collect(joining(" ")));
    }

    void showSummary() {
        if (results.size() > SLOWEST_CLASSES) {
            println("Slowest classes:");
            results.stream()
                    .sorted(comparingLong(Result::wallMs).reversed())
                    .limit(SLOWEST_CLASSES)
                    .forEachOrdered(result -> println(times(result)));
            // In a long run, the first report of a failure has scrolled away.
            results.forEach(this::showFailures);
        }
        Map<String, Set<String>> skipped = new TreeMap<>();
        Set<String> failed = new TreeSet<>();
        for (Result result : results) {
            for (String reason : result.outcome().skips()) {
                skipped.computeIfAbsent(reason, _ -> new TreeSet<>())
                        .add(result.job().simpleName());
            }
            if (!result.outcome().failures().isEmpty()) {
                failed.add(result.job().className());
            }
        }
        skipped.forEach((reason, classes) -> println("Skipped in " + String.join(", ", classes) + ": " + reason));
        if (count(Outcome::nightly) > 0) {
            println("Nightly tests left to './torc test --all': " + count(Outcome::nightly));
        }
        if (!failed.isEmpty()) {
            println("To run the failed classes again: ./torc test " + String.join(" ", failed));
        }
        println("Tests run: " + count(Outcome::tests) + ", Failures: " + failures() + ", Skipped: "
                + count(outcome -> outcome.skips().size()));
    }

    int failures() {
        return count(outcome -> outcome.failures().size());
    }

    private int count(ToIntFunction<Outcome> tests) {
        return results.stream().map(Result::outcome).mapToInt(tests).sum();
    }

    private static String times(Result result) {
        return String.format(
                Locale.ROOT,
                "%6.1f s %6.1f s CPU  %s",
                result.wallMs() / 1e3,
                result.cpuMs() / 1e3,
                result.job().className());
    }

    private void println(String line) {
        console.println((isTerminal ? CLEAR_LINE : "") + line);
    }
}
