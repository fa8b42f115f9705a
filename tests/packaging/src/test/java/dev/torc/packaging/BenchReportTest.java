package dev.torc.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import dev.torc.peers.Programs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tries {@code bench/report} with scripts that measure nothing. */
@Large
class BenchReportTest {
    /** A row whose last cell is a command without its {@code bench/}. */
    private static final Pattern FURTHER_FIGURE = Pattern.compile("(?m)\\| `([a-z-]+(?: [^`]+)?)` \\|$");

    @TempDir
    Path folder;

    @BeforeEach
    void requirePython() {
        Programs.require("python3", "python3");
    }

    @Test
    void writesWhatAScriptPrintsAndKeepsTheTableOfOneThatFails() throws Exception {
        String prints = script("prints", "printf '| new |\\n|--|\\n| %s |\\n\\nMachine: its own.\\n' \"$1\"");
        String fails = script("fails", "printf '| half |\\n|--|\\n'; exit 3");
        String silent = script("silent", "true");
        Path page = Files.writeString(
                folder.resolve("page.md"),
                "Machine: old.\n" + block(fails, "first") + "Prose – stays.\n" + block(prints + " 'a\\1'", "second")
                        + block(silent, "third"));

        String said = Commands.fail(List.of(
                "env",
                "TORC=true",
                "REDIS=true",
                "VALKEY=true",
                "MEMCACHED=true",
                Commands.ROOT.resolve("bench/report").toString(),
                "--page",
                page.toString()));

        assertThat(said).contains("wrote 1 of 3", fails + ": exit code 3", silent + ": it printed no table");
        assertThat(Files.readString(page))
                .contains(block(fails, "first"), "Prose – stays.", "| new |\n|--|\n| a\\1 |", block(silent, "third"))
                .doesNotContain("second", "half", "Machine: old", "its own")
                .startsWith("Machine: ");
    }

    @Test
    void theScriptsOfThePageExistAndKnowTheirOptions() throws Exception {
        List<String> reported = Commands.run(
                        Commands.ROOT.resolve("bench/report").toString(), "--list")
                .lines()
                .toList();
        List<String> further = FURTHER_FIGURE
                .matcher(Files.readString(Commands.ROOT.resolve("docs/benchmarks.md")))
                .results()
                .map(row -> "bench/" + row.group(1))
                .toList();

        assertThat(reported).isNotEmpty();
        assertThat(further).isNotEmpty();
        for (String command : Stream.concat(reported.stream(), further.stream()).toList()) {
            // Quoted words are values, such as options for torc replay.
            List<String> words = List.of(command.replaceAll("'[^']*'", "").split(" "));
            String help = Commands.run(Commands.ROOT.resolve(words.getFirst()).toString(), "--help");
            assertThat(words).filteredOn(word -> word.startsWith("--")).allMatch(help::contains, "in " + help);
        }
    }

    @Test
    void aWordChoosesTheCommands() throws Exception {
        Path page = Files.writeString(folder.resolve("page.md"), block("first", "a") + block("second", "b"));
        String report = Commands.ROOT.resolve("bench/report").toString();

        assertThat(Commands.run(report, "--page", page.toString(), "--list").lines())
                .containsExactly("first", "second");
        assertThat(Commands.run(report, "--page", page.toString(), "--list", "sec")
                        .lines())
                .containsExactly("second");
    }

    private String script(String name, String line) throws Exception {
        Path file = Files.writeString(folder.resolve(name), "#!/bin/sh\n" + line + "\n");
        assertThat(file.toFile().setExecutable(true)).isTrue();
        return file.toString();
    }

    private static String block(String command, String table) {
        return "<!-- bench/report: " + command + " -->\n| " + table + " |\n<!-- end -->\n";
    }
}
