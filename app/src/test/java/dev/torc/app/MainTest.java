package dev.torc.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class MainTest {
    @Test
    void helpNamesEveryCommandAndWhatItIsFor() {
        StringWriter out = new StringWriter();

        int exitCode = TorcCommand.line().setOut(new PrintWriter(out)).execute("--help");

        assertThat(exitCode).isZero();
        assertThat(out.toString())
                .containsSubsequence("Run a cache:", "server", "Run a server.", "Build Torc:", "test", "Run the tests");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--help", "-h", "--version", "-v"})
    void theServerAnswersHelpAndVersionWhereRedisServerDoes(String option) {
        assertThat(Main.run("server", option)).isZero();
    }

    @Test
    void saysWhatIsWrongWithoutAllOfTheHelp() {
        assertThat(errorsOf("cluster", "weight", "shard-1", "two"))
                .contains("'two' (expected: a whole number)", "torc cluster weight [OPTIONS] SHARD N")
                .contains("For details: torc cluster weight --help")
                .doesNotContain("--managers");
        assertThat(errorsOf("cluster", "statu")).contains("torc cluster: unknown: statu", "cluster status");
        assertThat(errorsOf("status")).contains("Did you mean: torc cluster status?");
    }

    private static String errorsOf(String... arguments) {
        StringWriter err = new StringWriter();
        CommandLine line = TorcCommand.line();
        assertThat(line.setErr(new PrintWriter(err)).execute(arguments)).isEqualTo(CommandLine.ExitCode.USAGE);
        return err.toString();
    }

    @Test
    void explainsWhatWasAskedFor() {
        assertThat(Main.asMeant("help", "cluster", "try")).containsExactly("cluster", "try", "--help");
        assertThat(Main.asMeant("version")).containsExactly("--version");
        assertThat(Main.asMeant("help", "cluster")).containsExactly("help", "cluster");
        assertThat(errorsOf("cluster", "try", "--shards", "0")).contains("--shards 0 (expected: 1 or more)");
    }

    @Test
    void noCommandIsAUsageError() {
        assertThat(Main.run()).isEqualTo(CommandLine.ExitCode.USAGE);
    }
}
