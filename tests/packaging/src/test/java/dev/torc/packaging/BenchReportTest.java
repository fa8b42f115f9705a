package dev.torc.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import dev.torc.peers.Programs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tries {@code bench/report} with scripts that measure nothing. */
@Large
class BenchReportTest {
    /** A row whose last cell is a command without its {@code bench/}. */
    private static final Pattern FURTHER_FIGURE = Pattern.compile("(?m)\\| `(bench/[a-z-]+(?: [^`]+)?)` \\|$");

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

        String said = Commands.fail(report(page));

        assertThat(said).contains("wrote 1 of 3", fails + ": exit code 3", silent + ": it printed no table");
        assertThat(Files.readString(page))
                .contains(block(fails, "first"), "Prose – stays.", "| new |\n|--|\n| a\\1 |", block(silent, "third"))
                .doesNotContain("second", "half", "Machine: old", "its own")
                .startsWith("Machine: ");
    }

    @Test
    void aPartialRunKeepsTheLineAboutTheMachineAndNamesItsOwnVersion() throws Exception {
        String prints = script("prints", "printf '| new |\\n|--|\\n'");
        Path page = Files.writeString(folder.resolve("page.md"), "Machine: old.\n" + block(prints, "first"));
        Commands.run(Map.of(), report(page));
        String older = Files.readString(page).replaceFirst("; torc [^;]+;", "; torc 0.1;");
        Files.writeString(page, older);

        Commands.run(Map.of(), report(page, "prints"));

        assertThat(Files.readString(page))
                .startsWith(older.lines().findFirst().orElseThrow())
                .containsPattern("prints` \\(with torc [^,]+\\)\n");
    }

    @Test
    void namesTheFiguresThatAreATenthWorseThanTheReleasesInTwoRuns() throws Exception {
        String figures = figure("slower", "less", "1.11", "1")
                + figure("a little slower", "less", "1.09", "1")
                + figure("faster", "less", "0.5", "1")
                + figure("less throughput", "more", "1780", "2000")
                + figure("a little less throughput", "more", "1820", "2000")
                + figure("more throughput", "more", "4000", "2000")
                + figure("nothing", "less", "0", "0")
                + figure("lost three turns", "less", "2, 2, 2, 0.5", "1, 1, 1, 1")
                + figure("lost two turns", "less", "3, 3, 1, 1", "1, 1, 2, 2")
                + figure("one outlier", "less", "1.01, 1.01, 100", "1, 1, 1");
        String command = comparing(
                "mixed",
                figures + figure("noise", "less", "2", "1") + figure("late noise", "less", "1", "1"),
                figures + figure("noise", "less", "1", "1") + figure("late noise", "less", "2", "1"));
        Path page = Files.writeString(folder.resolve("page.md"), block(command, "old"));

        String said = Commands.run(Map.of(), report(page));

        String list = """
                Compared with the last release: 1 of 1 table. At least 10% worse:

                - slower: 1.11 against 1, then 1.11 against 1.
                - less throughput: 1,780 against 2,000, then 1,780 against 2,000.
                - lost three turns: 2 against 1, then 2 against 1.
                """;
        assertThat(said).endsWith(list);
        assertThat(Files.readString(page))
                .contains("| first run |")
                .doesNotContain("Figure:", "second run", "last release");
        assertThat(folder.resolve("mixed.calls")).hasContent("--release\n--release --servers torc");
    }

    @Test
    void measuresOnlyOnceIfNothingSeemsWorse() throws Exception {
        String command = comparing("same", figure("time", "less", "1", "1"), "");
        Path page = Files.writeString(folder.resolve("page.md"), block(command, "old"));

        assertThat(Commands.run(Map.of(), report(page))).endsWith("No result is 10% worse.\n");
        assertThat(folder.resolve("same.calls")).hasContent("--release");
    }

    @Test
    void theChartShowsTheResultsOfThePage() throws Exception {
        Path page = Files.copy(Commands.ROOT.resolve("docs/benchmarks.md"), folder.resolve("page.md"));

        Commands.run(Map.of(), report(page, "--chart"));

        assertThat(folder.resolve("page.svg"))
                .as("run bench/report --chart")
                .hasSameBinaryContentAs(Commands.ROOT.resolve("docs/benchmarks.svg"));
    }

    @Test
    void aMissingComparisonDoesNotPassForAGoodOne() throws Exception {
        String blocks = block(comparing("none", "", ""), "old")
                + block(comparing("vague", figure("time", "other", "1", "1"), ""), "old")
                + block(comparing("once", figure("time", "less", "2", "1"), ""), "old");
        Path page = Files.writeString(folder.resolve("page.md"), blocks);

        assertThat(Commands.fail(report(page)))
                .contains(
                        "none --release: it printed no figure of the release",
                        "better is 'other' (expected: less or more)",
                        "1 of 3 tables",
                        "- time: 2 against 1, and a second run gave no figure.");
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
                .map(row -> row.group(1))
                .toList();

        assertThat(reported).isNotEmpty();
        assertThat(further).isNotEmpty();
        Map<String, String> helps = new HashMap<>();
        for (String command : Stream.concat(reported.stream(), further.stream()).toList()) {
            // Quoted words are values, such as options for torc replay.
            List<String> words = List.of(command.replaceAll("'[^']*'", "").split(" "));
            String script = words.getFirst();
            if (!helps.containsKey(script)) {
                helps.put(script, Commands.run(Commands.ROOT.resolve(script).toString(), "--help"));
            }
            String help = helps.get(script);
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

    /** Returns the command of a report in which no server is needed. */
    private static List<String> report(Path page, String... only) {
        Stream<String> command = Stream.of(
                "env",
                "TORC=true",
                "LAST_RELEASE=true",
                "REDIS=true",
                "VALKEY=true",
                "MEMCACHED=true",
                Commands.ROOT.resolve("bench/report").toString(),
                "--page",
                page.toString());
        return Stream.concat(command, Stream.of(only)).toList();
    }

    /** Returns a command that prints a table and figures. It notes the arguments of each call in NAME.calls. */
    private String comparing(String name, String firstFigures, String secondFigures) throws Exception {
        Files.writeString(folder.resolve(name + ".first"), "| first run |\n|--|\n" + firstFigures);
        Files.writeString(folder.resolve(name + ".second"), "| second run |\n|--|\n" + secondFigures);
        return script(name, """
                if [ -f "$0.calls" ]; then cat "$0.second"; else cat "$0.first"; fi
                echo "$*" >>"$0.calls"
                """) + " --release";
    }

    private static String figure(String name, String better, String torc, String release) {
        return """
                Figure: {"name": "%s", "better": "%s", "torc": [%s], "release": [%s]}
                """.formatted(name, better, torc, release);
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
