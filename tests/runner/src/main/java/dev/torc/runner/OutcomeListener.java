package dev.torc.runner;

import static java.util.stream.Collectors.joining;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/** Collects the outcome of one class, and logs its slow methods and the full stack traces of its failures. */
final class OutcomeListener implements TestExecutionListener {
    private static final Pattern LIBRARY_FRAME =
            Pattern.compile("\\s+(at (?!dev\\.torc\\.(?!runner))|\\.\\.\\. \\d+).*");
    private static final int MAX_LINES = 40;
    private static final int MAX_COLUMNS = 500;
    private static final double SLOW_SECONDS = 0.5;

    private final Map<TestIdentifier, Long> startsNs = new HashMap<>();
    private final List<String> failures = new ArrayList<>();
    private final List<String> skips = new ArrayList<>();
    private int passed;

    synchronized Outcome outcome(int nightly) {
        return new Outcome(passed, failures, skips, nightly);
    }

    @Override
    public synchronized void executionStarted(TestIdentifier test) {
        startsNs.put(test, System.nanoTime());
    }

    @Override
    public synchronized void executionSkipped(TestIdentifier test, String reason) {
        skips.add(reason);
    }

    @Override
    public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
        long nowNs = System.nanoTime();
        double seconds = (nowNs - startsNs.getOrDefault(test, nowNs)) / 1e9;
        if (seconds >= SLOW_SECONDS && test.getSource().orElse(null) instanceof MethodSource) {
            System.out.printf(Locale.ROOT, "---- %.1f s %s%n", seconds, name(test));
        }
        switch (result.getStatus()) {
            case SUCCESSFUL -> passed += test.isTest() ? 1 : 0;
            case ABORTED ->
                skips.add(result.getThrowable()
                        .map(Throwable::getMessage)
                        .orElse("an assumption failed")
                        .replace("Assumption failed: ", ""));
            case FAILED -> fail(test, result);
        }
    }

    private void fail(TestIdentifier test, TestExecutionResult result) {
        StringWriter trace = new StringWriter().append(name(test)).append('\n');
        result.getThrowable().ifPresent(thrown -> thrown.printStackTrace(new PrintWriter(trace)));
        System.out.println("---- FAILED " + trace);
        failures.add(trace.toString()
                .lines()
                .filter(line -> !LIBRARY_FRAME.matcher(line).matches())
                .limit(MAX_LINES)
                .map(line -> line.length() > MAX_COLUMNS ? line.substring(0, MAX_COLUMNS) + "..." : line)
                .collect(joining("\n")));
    }

    private static String name(TestIdentifier test) {
        String name = test.getDisplayName();
        return test.getSource().orElse(null) instanceof MethodSource method && !name.startsWith(method.getMethodName())
                ? method.getMethodName() + " " + name
                : name;
    }
}
