package dev.torc.acceptance.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.Project;
import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.peers.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the commands of docs/tutorial.md, on free ports. In their output, … stands for any text, a figure about
 * compression for any but zero, and progress lines on standard error are ignored.
 */
@Large
@Timeout(600)
class TutorialTest {
    private static final Pattern STEP = Pattern.compile("(?m)^\\$ (?<command>.+)\n(?<output>([^$`].*\n)*)");
    private static final String FIGURE = "[1-9][\\d.]*( [KM]B)?";
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    @TempDir
    private Path home;

    private final int serverPort = FreePort.find();
    private final int clusterPort = FreePort.forTryCluster(6);
    private final List<Process> started = new ArrayList<>();

    @AfterEach
    void stop() throws InterruptedException {
        started.forEach(Process::destroy);
        awaitExits();
    }

    @Test
    void eachCommandPrintsWhatThePageShows() throws Exception {
        Programs.require("redis-cli", "redis-tools");
        List<MatchResult> steps = STEP.matcher(Files.readString(Project.ROOT.resolve("docs/tutorial.md")))
                .results()
                .toList();
        assertThat(steps).hasSizeGreaterThan(15);

        for (MatchResult step : steps) {
            String command = step.group("command");
            String expected = pattern(step.group("output"), command.contains(" compression "));
            Path log = home.resolve(started.size() + ".log");
            if (command.matches("torc (server|cluster try) .*")) {
                awaitExits(); // these share the first terminal
                start(command, log);
                Awaitility.await(command)
                        .atMost(PATIENCE)
                        .untilAsserted(() -> assertThat(log).content().containsPattern(expected));
            } else if (command.contains(" INFO compression ")) { // waits for the background compressor
                Awaitility.await(command).atMost(PATIENCE).untilAsserted(() -> run(command, log, expected));
            } else {
                run(command, log, expected);
            }
        }
    }

    private void run(String command, Path log, String expected) throws IOException, InterruptedException {
        int exitCode = start(command, log).waitFor();
        assertThat(Files.readString(log).replace("\r", "").strip()).as(command).matches(expected);
        assertThat(exitCode).as(command).isZero();
    }

    private static String pattern(String output, boolean figuresVary) {
        String exact = Stream.of(output.split("…", -1))
                .map(String::strip)
                .map(Pattern::quote)
                .collect(Collectors.joining("(?s:.*)"));
        return figuresVary ? exact.replaceAll(FIGURE, Matcher.quoteReplacement("\\E" + FIGURE + "\\Q")) : exact;
    }

    private Process start(String command, Path log) throws IOException {
        String line = command.replaceAll("\\b6400\\b", "" + serverPort)
                .replaceAll("\\b7000\\b", "" + clusterPort)
                .replace("torc server", "torc server --bind 127.0.0.1")
                .replace("redis-cli", "redis-cli --no-raw");
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", "exec " + line).directory(home.toFile());
        builder.environment().merge("PATH", Project.ROOT.toString(), (old, own) -> own + ":" + old);
        builder.environment().put("TORC_MANAGERS", "127.0.0.1:" + (clusterPort + 10_000));
        started.add(builder.redirectError(ProcessBuilder.Redirect.INHERIT)
                .redirectOutput(log.toFile())
                .start());
        return started.getLast();
    }

    private void awaitExits() throws InterruptedException {
        for (Process process : started) {
            assertThat(process.waitFor(PATIENCE)).isTrue();
        }
    }
}
