package dev.torc.commands.work;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.execution.CommandGroups;
import dev.torc.peers.Large;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Plays each {@link WorkCase} at n and at 10 n, and compares the work of each line: rounds of loops, copied bytes and
 * allocated bytes. {@code -Dtorc.work=TEXT} plays the cases whose title has this text, and {@code -Dtorc.work.n} sets
 * n.
 */
@Large
class WorkTest {
    private static final int N = Integer.getInteger("torc.work.n", 300);
    private static final String TITLES = System.getProperty("torc.work", "");

    /** Linear work grows 10 times, and quadratic work up to 100 times. Deeper trees and larger tables lie between. */
    private static final int GROWTH_MAX = 25;

    /** Work that any line may add at 10 n, for each of n: a small table may have to grow just then. */
    private static final int SLACK = 20;

    @Test
    void eachGroupHasACase() throws Exception {
        var table = CommandGroups.all().table();
        Stream<String> played = WorkCase.all().stream()
                .flatMap(each -> each.lines().stream())
                .filter(WorkCase.Line::grows)
                .map(line -> table.lookup(line.pattern().getFirst()))
                .filter(Objects::nonNull)
                .map(CommandSpec::group);

        assertThat(played.distinct())
                .containsAll(
                        table.all().stream().map(CommandSpec::group).distinct().toList());
    }

    @Test
    void titlesAreDistinct() throws Exception {
        assertThat(WorkCase.all()).extracting(WorkCase::title).doesNotHaveDuplicates();
    }

    @TestFactory
    Stream<DynamicTest> workGrowsInStepWithTheInput(@TempDir Path folder) throws Exception {
        Properties results = play(folder);
        return WorkCase.all().stream()
                .filter(played -> played.title().contains(TITLES))
                .map(played -> dynamicTest(played.title(), () -> compare(played, results)));
    }

    private static void compare(WorkCase played, Properties results) {
        assertThat(results.getProperty(played.title())).as(played.title()).isNull();
        List<String> tooMuch = new ArrayList<>();
        for (int i = 0; i < played.lines().size(); i++) {
            long small = Long.parseLong(results.getProperty(WorkPlayer.name(played, i, N)));
            long large = Long.parseLong(results.getProperty(WorkPlayer.name(played, i, 10 * N)));
            if (large > GROWTH_MAX * small + (long) SLACK * N) {
                tooMuch.add("\n%s: %,d steps at %d, %,d at %d"
                        .formatted(played.lines().get(i).text(), small, N, large, 10 * N));
            }
        }
        assertThat(tooMuch).as(played.title()).isEmpty();
    }

    private static Properties play(Path folder) throws Exception {
        Path file = folder.resolve("results");
        Path log = folder.resolve("log");
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of(
                "--enable-native-access=ALL-UNNAMED", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xmx512m"));
        command.addAll(CountingClasses.write(folder));
        command.addAll(List.of(WorkPlayer.class.getName(), file.toString(), String.valueOf(N), TITLES));
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
        builder.environment().remove("TORC_CHECKED"); // the checked mode does work that the product does not
        Process player = builder.start();
        try {
            assertThat(player.waitFor(20, TimeUnit.MINUTES)).isTrue();
            assertThat(player.exitValue()).as(Files.readString(log)).isZero();
        } finally {
            player.destroyForcibly();
        }
        Properties results = new Properties();
        try (InputStream in = Files.newInputStream(file)) {
            results.load(in);
        }
        return results;
    }
}
