package dev.torc.app;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.app.process.ArgumentFiles;
import dev.torc.peers.FakeServer;
import dev.torc.peers.Large;
import dev.torc.terminal.CommandRunner;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** What holds for all commands and subcommands. */
class AllCommandsTest {
    private static final CommandLine LINE = TorcCommand.line();
    private static final Map<String, CommandSpec> COMMANDS = new TreeMap<>();
    private static final List<String> LOGIN = List.of("user", "password-file", "tls-trusted", "tls-keys");

    static {
        collect(LINE);
    }

    private static void collect(CommandLine command) {
        COMMANDS.put(command.getCommandSpec().qualifiedName(), command.getCommandSpec());
        command.getSubcommands().values().forEach(AllCommandsTest::collect);
    }

    private static CommandRunner run(CommandLine line, String... arguments) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int exitCode = TorcCommand.execute(line.setOut(new PrintWriter(out)).setErr(new PrintWriter(err)), arguments);
        return new CommandRunner(exitCode, out.toString(), err.toString());
    }

    @Test
    void eachHasHelp() {
        assertThat(COMMANDS).containsKeys("torc regions", "torc sync check");
        for (String name : COMMANDS.keySet()) {
            CommandRunner run =
                    run(LINE, (name + " --help").substring("torc ".length()).split(" "));
            assertThat(run.exitCode()).as(name + ": " + run.err()).isZero();
            assertThat(run.out()).contains("Usage: " + name);
        }
    }

    @Test
    void eachReleasedOptionIsStillAccepted() throws IOException {
        List<String> lines;
        try (InputStream in = Objects.requireNonNull(getClass().getResourceAsStream("released-options.txt"))) {
            lines = new String(in.readAllBytes(), UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .toList();
        }
        assertThat(lines).hasSizeGreaterThan(50);
        for (String line : lines) {
            List<String> words = List.of(line.split(": ?| (?=-)"));
            CommandSpec command = Objects.requireNonNull(COMMANDS.get(words.getFirst()), line);
            for (String word : words.subList(1, words.size())) {
                OptionSpec option = command.optionsMap().get(word.replace("=", ""));
                assertThat(option).as(words.getFirst() + " " + word).isNotNull();
                assertThat(
                                word.endsWith("=")
                                        ? option.arity().max() > 0
                                        : option.arity().min() == 0)
                        .as(words.getFirst() + " " + word + " takes a value as before")
                        .isTrue();
            }
        }
    }

    /** A command that has a password, other than a database's, reaches a cluster's managers, one server, or two. */
    @Test
    void eachThatNamesAServerTakesTheSameOptions() {
        List<String> naming = new ArrayList<>();
        COMMANDS.forEach((name, command) -> {
            Map<String, OptionSpec> options = command.optionsMap();
            boolean logsIn =
                    options.keySet().stream().anyMatch(o -> o.contains("password") && !o.startsWith("--database-"));
            if (options.containsKey("--managers") || options.containsKey("--peers") || !logsIn) {
                return;
            }
            naming.add(name);
            // The proxy's own --password-file is that of its clients.
            Map<String, String> sides = options.containsKey("--server")
                    ? Map.of("--server", name.equals("torc proxy") ? "--node-" : "--")
                    : Map.of("--from", "--from-", "--to", "--to-");
            sides.forEach((address, prefix) -> {
                assertThat(options).as(name).containsKey(address);
                assertThat(command.findOption(address).paramLabel()).as(name).isEqualTo("ADDRESS");
                LOGIN.forEach(ending -> assertThat(options).as(name).containsKey(prefix + ending));
            });
        });
        assertThat(naming).contains("torc bench", "torc console", "torc proxy", "torc restore", "torc sync check");
    }

    @Large
    @ParameterizedTest
    @ValueSource(
            strings = {
                "bench --server=URL",
                "replay --server=URL",
                "cache list --server=URL",
                "cache policy users --server=URL",
                "script DIR/script.lua --server=URL",
                "sql --server=URL query",
                "relay --server=URL --region=eu --kafka=HOST",
                "backup --server=URL --to=DIR/backups",
                "warm --from=URL --to=URL",
                "sync --from=URL --to=URL",
                "sync check --from=URL --to=URL"
            })
    void aLoginInAnAddressIsSentAndNeverPrinted(String words, @TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("script.lua"), "return 1");
        try (FakeServer server = new FakeServer().answer(_ -> "-WRONGPASS not this one\r\n")) {
            String host = "127.0.0.1:" + server.port();
            CommandRunner run = run(
                    TorcCommand.line(),
                    words.replace("URL", "redis://ann:top%2Fsecret@" + host)
                            .replace("HOST", host)
                            .replace("DIR", directory.toString())
                            .split(" "));
            assertThat(server.seen()).as(run.err()).isNotEmpty().containsOnly(List.of("AUTH", "ann", "top/secret"));
            assertThat(run.exitCode()).isEqualTo(1);
            assertThat(run.out() + run.err()).contains(host, "WRONGPASS").doesNotContain("secret");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"plan --server=URL", "plan --keys=URL", "sql --user --server=URL", "URL"})
    void aWrongCommandLineIsQuotedWithoutItsPassword(String words) {
        CommandRunner run =
                run(LINE, words.replace("URL", "redis://:secret@127.0.0.1:0").split(" "));
        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).contains("redis://***@127.0.0.1:0").doesNotContain("secret");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void noEditorChangesAFileOfArguments(String encoding, @TempDir Path directory) throws IOException {
        Path inner = Files.writeString(directory.resolve("inner"), "\uFEFF--json\r", Charset.forName(encoding));
        Path file = directory.resolve("options");
        Files.writeString(
                file,
                "\uFEFF--keys 5 # a comment\r\n\"für 名\" @@at @" + inner + " @" + file + "\r\n",
                Charset.forName(encoding));
        assertThat(ArgumentFiles.expanded("plan", "@" + file, "@", "@no-such-file"))
                .containsExactly("plan", "--keys", "5", "für 名", "@at", "--json", "@", "@no-such-file");
        Files.writeString(file, "\uFEFFregions\r\n--help\r\n", Charset.forName(encoding));
        assertThat(run(LINE, "@" + file).out()).contains("Usage: torc regions");
    }

    @Test
    void aFileOfArgumentsThatIsNoTextIsNamed(@TempDir Path directory) throws IOException {
        Path file = Files.write(directory.resolve("options"), new byte[] {'-', 'q', '\n', (byte) 0xFC});
        CommandRunner run = run(LINE, "plan", "@" + file);
        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).startsWith("torc: " + file + ":2: bytes of another encoding");
    }

    @Test
    void aWrongOptionOfCheckDoesNotLookLikeDamagedFiles() {
        assertThat(run(LINE, "check", "--unknown").exitCode()).isEqualTo(CheckCommand.NOT_CHECKED);
    }

    @Test
    void theMainHelpHasOneShortLineForEachCommand() {
        CommandLine root = TorcCommand.line();
        List<String> lines =
                root.getUsageMessage(CommandLine.Help.Ansi.OFF).lines().toList();

        assertThat(lines).allMatch(line -> line.length() <= 80);
        root.getSubcommands().forEach((name, command) -> {
            if (!command.getCommandSpec().usageMessage().hidden() && !name.equals("help")) {
                assertThat(lines)
                        .as(name)
                        .filteredOn(line -> line.startsWith("  " + name + " "))
                        .hasSize(1);
            }
        });
    }
}
