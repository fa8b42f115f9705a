package dev.torc.app.cluster;

import dev.torc.retry.Backoff;
import dev.torc.terminal.Problem;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs one part of a cluster in a process of its own, and restarts it whenever it ends. A part that cannot start is
 * given up.
 */
final class Supervisor implements TryPart {
    private static final long FIRST_PAUSE_MS = 200;
    private static final long MAX_PAUSE_MS = 5_000;
    private static final long GOOD_RUN_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long END_S = 10;
    private static final int MAX_FAILURES = 4;
    private static final int LINES_SHOWN = 5;
    private static final int KILLED = 128 + 9;

    private final TryPlan plan;
    private final String name;
    private final Consumer<String> news;
    private final Thread thread;
    private volatile boolean closing;
    private volatile @Nullable String failure;
    private volatile @Nullable Process process;

    /** @param news gets a message when the process ends and when it starts again */
    Supervisor(TryPlan plan, String name, Consumer<String> news) throws IOException {
        this.plan = plan;
        this.name = name;
        this.news = news;
        process = launch();
        thread = Thread.ofPlatform().name("supervisor-" + name).daemon().start(this::run);
    }

    /** Returns the process's id, or 0 if it is not running. */
    long pid() {
        Process current = process;
        return current != null && current.isAlive() ? current.pid() : 0;
    }

    /** Returns why the part was given up, with the end of its log. Null if it was not. */
    @Nullable String failure() {
        return failure;
    }

    private Process launch() throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(option -> !option.startsWith("-Xm") && !option.startsWith("-agentlib"))
                .forEach(command::add);
        command.addAll(List.of("-Xmx96m", "-Xms8m", "-Xss512k", "-XX:TieredStopAtLevel=1"));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), TryProcess.class.getName(), name));
        command.addAll(plan.arguments());
        Path errors = Files.createDirectories(plan.directory(name)).resolve("errors.log");
        return new ProcessBuilder(command)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(errors.toFile()))
                .redirectError(ProcessBuilder.Redirect.appendTo(errors.toFile()))
                .start();
    }

    private void run() {
        Backoff pauseMs = new Backoff(FIRST_PAUSE_MS, MAX_PAUSE_MS);
        int failures = 0;
        while (!closing) {
            try {
                Process current = process;
                long startNs = System.nanoTime();
                int code = current == null ? 1 : current.waitFor();
                if (closing) {
                    return;
                }
                failures = code == KILLED || System.nanoTime() - startNs > GOOD_RUN_NS ? 0 : failures + 1;
                if (failures >= MAX_FAILURES) {
                    String text = name + " ended " + failures + " times at its start and is given up:\n" + lastLines();
                    failure = text;
                    news.accept(text);
                    return;
                }
                Thread.sleep(System.nanoTime() - startNs > GOOD_RUN_NS ? pauseMs.reset() : pauseMs.increase());
                if (!closing) {
                    Process next = launch();
                    process = next;
                    if (closing) {
                        next.destroy();
                        return;
                    }
                    news.accept(name + " ended"
                            + (code == KILLED ? ", killed" : " with code " + code + ", see " + plan.directory(name))
                            + "; started again, pid " + next.pid());
                }
            } catch (IOException e) {
                news.accept(name + " cannot be started: " + Problem.of(e));
                process = null;
            } catch (InterruptedException e) {
                return; // the supervisor is closing
            }
        }
    }

    private String lastLines() throws IOException {
        Path errors = plan.directory(name).resolve("errors.log");
        Path log = Files.size(errors) > 0 ? errors : plan.directory(name).resolve("torc.log");
        List<String> lines = Files.readAllLines(log);
        return String.join("\n", lines.subList(Math.max(0, lines.size() - LINES_SHOWN), lines.size()));
    }

    /** Ends the process in order. To end several at the same time, call {@link #stop} on each before. */
    @Override
    public void close() {
        stop();
        Process current = process;
        try {
            thread.join();
            if (current != null && !current.waitFor(END_S, TimeUnit.SECONDS)) {
                current.destroyForcibly();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    void stop() {
        closing = true;
        thread.interrupt();
        Process current = process;
        if (current != null) {
            current.destroy();
        }
    }
}
