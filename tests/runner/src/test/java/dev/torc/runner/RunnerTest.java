package dev.torc.runner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs this module's classes in real JVMs, as the only module of a temporary project. */
@Tag("large")
class RunnerTest {
    private final Path root;
    private final ByteArrayOutputStream console = new ByteArrayOutputStream();

    RunnerTest(@TempDir Path root) throws IOException {
        this.root = root;
        Path target = Files.createDirectories(root.resolve("tests/target"));
        Files.writeString(root.resolve("tests/jvm.options"), "");
        Files.writeString(root.resolve("tests/pom.xml"), "");
        Files.writeString(target.resolve("test-class-path"), System.getProperty("java.class.path"));
        Files.writeString(Files.createDirectories(root.resolve(".torc")).resolve("build.status"), "0");
        Path classes = Files.createDirectories(target.resolve("test-classes/dev/torc/runner"));
        for (String file : List.of("Specimen.class", "ScheduleTest.class")) {
            Files.copy(Path.of("target/test-classes/dev/torc/runner", file), classes.resolve(file));
        }
    }

    private int run(String arguments) throws Exception {
        Options options = Options.parse(root, ("--modules=tests " + arguments).split(" "));
        return Main.run(options, new PrintStream(console, true, UTF_8), false);
    }

    @Test
    void theConsoleShowsFailuresAndSkipsAndTheLogShowsEverything() throws Exception {
        assertThat(run("--quick --name=Specimen")).isEqualTo(Main.FAILED);

        assertThat(console.toString(UTF_8))
                .contains("FAILED dev.torc.runner.Specimen: fails()", "the reason")
                .contains("Skipped in Specimen: a program is missing", "Tests run: 3, Failures: 1, Skipped: 1")
                .doesNotContain("chatter");
        assertThat(root.resolve(".torc/test.log")).content().contains("chatter", "Specimen.fails(");
        assertThat(root.resolve(".torc/times.tsv")).content().contains("quick\ttests\tdev.torc.runner.Specimen\t");
    }

    @Test
    void aJvmThatExitsFailsItsClassAndIsReplaced() throws Exception {
        Files.writeString(root.resolve("tests/times.tsv"), "large\ttests\tdev.torc.runner.Specimen\t9\t9\n");

        assertThat(run("--all --name=Specimen#exits --name=ScheduleTest#aWarm*"))
                .isEqualTo(Main.FAILED);

        assertThat(console.toString(UTF_8)).contains("its JVM exited with code 0", "Tests run: 2, Failures: 1");
    }

    @Test
    void aBriefRunCountsNightlyTestsInsteadOfRunningThem() throws Exception {
        assertThat(run("--all -Dtorc.brief=true --name=Specimen#passes+exits")).isEqualTo(Main.PASSED);

        assertThat(console.toString(UTF_8)).contains("left to './torc test --all': 1", "Tests run: 1,");
    }

    @Test
    void aJvmThatCannotStartFailsTheRun() throws Exception {
        assertThat(run("-XX:+NoSuchFlag")).isEqualTo(Main.FAILED);

        assertThat(root.resolve(".torc/test.log")).content().contains("NoSuchFlag");
    }

    @Test
    void aFailedBuildEndsTheRun() throws Exception {
        Files.writeString(root.resolve(".torc/build.status"), "70");

        assertThat(run("--quick")).isEqualTo(Main.BUILD_FAILED);
    }

    @Test
    void aNameThatMatchesNothingIsNoSuccess() throws Exception {
        assertThat(run("--quick --name=runner.Spec*#pass*+skips")).isEqualTo(Main.PASSED);
        assertThat(run("--large --name=Specimen#passes")).isEqualTo(Main.NO_SUCH_TEST);

        assertThat(console.toString(UTF_8)).contains("Tests run: 2,", "No test matches Specimen#passes");
    }
}
