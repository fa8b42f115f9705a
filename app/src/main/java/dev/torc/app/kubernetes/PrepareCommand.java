package dev.torc.app.kubernetes;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.torc.terminal.TerminalCommand;
import dev.torc.text.Digests;
import dev.torc.text.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;

/** {@code torc kubernetes prepare}: runs before a node, and turns the secrets of users into its settings. */
@Command(name = "prepare", description = "Generate user settings from mounted secrets.")
final class PrepareCommand extends TerminalCommand {
    @Option(names = "--to", required = true, paramLabel = "DIR", description = "gets users.conf")
    private Path to = Path.of("");

    @Option(
            names = "--users",
            required = true,
            paramLabel = "FILE",
            description = "file with one user per line: the name, then the rules")
    private Path users = Path.of("");

    @Option(names = "--secrets", paramLabel = "DIR", description = "directory with a password file per user")
    private Path passwords = Path.of("");

    @Override
    protected int work() throws IOException {
        Files.writeString(to.resolve("users.conf"), settings(), ISO_8859_1);
        return ExitCode.OK;
    }

    private String settings() throws IOException {
        StringBuilder settings = new StringBuilder();
        for (TextFile.Line line : TextFile.read(users).lines()) {
            String[] words = line.latin1().split(" ", 2);
            if (words.length < 2) {
                throw line.problem("a user without rules (expected: NAME RULES)");
            }
            String password = TextFile.password(passwords.resolve(words[0]));
            if (password.isEmpty()) {
                throw new IOException("the password of " + words[0] + " is empty (expected: one in its secret)");
            }
            settings.append("user %s on #%s %s\n".formatted(words[0], hash(password), words[1]));
        }
        return settings.toString();
    }

    /** A rule has the password's hash, because the password itself may contain blanks. */
    private static String hash(String password) {
        return Digests.hex("SHA-256", password.getBytes(UTF_8));
    }
}
