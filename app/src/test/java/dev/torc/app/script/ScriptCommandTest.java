package dev.torc.app.script;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.nodes.LocalServers;
import dev.torc.peers.Large;
import dev.torc.peers.Programs;
import dev.torc.topology.Node;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class ScriptCommandTest {
    @TempDir
    Path directory;

    private LocalServers servers = new LocalServers(Path.of(""));
    private Node server = new Node("none", 1, "none", 0, 0, "", "");
    private final StringWriter out = new StringWriter();
    private final StringWriter errors = new StringWriter();

    @BeforeEach
    void start() throws IOException {
        servers = new LocalServers(directory);
        server = servers.start();
    }

    @AfterEach
    void stop() {
        servers.close();
    }

    private int run(String script, String... arguments) throws IOException {
        Path file = Files.writeString(directory.resolve("test.lua"), script);
        String[] all = Stream.of(
                        Stream.of(file.toString()),
                        Stream.of(arguments),
                        Stream.of("--server", server.host() + ":" + server.port()))
                .flatMap(part -> part)
                .toArray(String[]::new);
        out.getBuffer().setLength(0);
        errors.getBuffer().setLength(0);
        return new CommandLine(new ScriptCommand())
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(errors))
                .execute(all);
    }

    @Test
    void aCommaSeparatesKeysFromArguments() throws IOException {
        String script = "return {#KEYS, KEYS[1], #ARGV, ARGV[1], ARGV[2]}";
        assertThat(run(script, "key", ",", "-1", "b c")).as(errors.toString()).isZero();
        assertThat(out.toString().lines()).containsExactly("1", "key", "2", "-1", "b c");
        assertThat(run(script, "a", "b")).isZero();
        assertThat(out.toString().lines()).startsWith("2", "a", "0");

        assertThat(run(script, "key,", "b")).isEqualTo(CommandLine.ExitCode.USAGE);
        assertThat(errors.toString()).contains("'key,' (expected: a space on both sides of the comma)");
        assertThat(run(script, "--sever", "x:1")).isEqualTo(CommandLine.ExitCode.USAGE);
        assertThat(errors.toString()).contains("unknown option '--sever'");
    }

    @Test
    void aUserLogsInByName() throws IOException {
        LocalServers.ask(server, "ACL", "SETUSER", "ann", "on", ">secret", "+eval", "+incr", "~n");
        String password =
                Files.writeString(directory.resolve("password"), "secret\n").toString();
        String[] ann = {"n", "--user", "ann", "--password-file", password};
        assertThat(run("return redis.call('incr', KEYS[1])", ann))
                .as(errors.toString())
                .isZero();
        assertThat(run("return redis.call('get', KEYS[1])", ann)).isEqualTo(CommandLine.ExitCode.SOFTWARE);
        assertThat(errors.toString()).contains("has no permissions to run the");
    }

    @Test
    void errorsNameTheLineOfTheFile() throws IOException {
        assertThat(run("local a = 1\nreturn a + missing\n")).isEqualTo(CommandLine.ExitCode.SOFTWARE);
        assertThat(errors.toString())
                .contains("test.lua:2: Script attempted to access nonexistent global variable 'missing'\n")
                .endsWith("    return a + missing\n");
        assertThat(run("return 1\n\nreturn )")).isEqualTo(CommandLine.ExitCode.SOFTWARE);
        assertThat(errors.toString()).contains("test.lua:3: ");
        assertThat(run("\nredis.call('set', KEYS[1], 'x')\nredis.call('incr', KEYS[1])", "a"))
                .isEqualTo(CommandLine.ExitCode.SOFTWARE);
        assertThat(errors.toString()).contains("test.lua:3: value is not an integer or out of range\n");
        assertThat(run("return redis.error_reply('MY own')")).isEqualTo(CommandLine.ExitCode.SOFTWARE);
        assertThat(errors.toString()).endsWith(": MY own\n");
    }

    @Test
    void filesThatEditorsHaveMarkedRun() throws IOException {
        assertThat(run("\uFEFFreturn 'x'\r\n")).as(errors.toString()).isZero();
        assertThat(out.toString().strip()).isEqualTo("x");
        Path file = Files.writeString(directory.resolve("wide.lua"), "return 1", StandardCharsets.UTF_16);
        assertThat(new CommandLine(new ScriptCommand())
                        .setErr(new PrintWriter(errors))
                        .execute(file.toString(), "--server", server.host() + ":" + server.port()))
                .as(errors.toString())
                .isZero();
    }

    @Large
    @Test
    void repliesLookAsInRedisCli() throws Exception {
        Programs.require("redis-cli", "redis-tools");
        for (String script : List.of(
                "return {1, 'a\\n\\\"\\0\\200', {}, {2, {3, false}}, redis.status_reply('fine'), '', 7, 8, 9, {10, 11}}",
                "return {'', false, 'a'}",
                "return 5",
                "return false",
                "return {}",
                "return {redis.error_reply('ERR inner'), {{{1}, 2}, 3}}",
                "return redis.status_reply('fine')",
                "return 'text'")) {
            for (String form : List.of("--raw", "--no-raw")) {
                assertThat(run(script, form)).as(errors.toString()).isZero();
                Process cli = new ProcessBuilder(
                                "redis-cli", form, "-p", Integer.toString(server.port()), "eval", script, "0")
                        .start();
                String expected = new String(cli.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
                assertThat(out.toString().stripTrailing())
                        .as(script + " " + form)
                        .isEqualTo(expected.stripTrailing());
            }
        }
    }
}
