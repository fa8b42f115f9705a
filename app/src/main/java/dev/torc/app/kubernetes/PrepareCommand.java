package dev.torc.app.kubernetes;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.torc.terminal.Terminal;
import dev.torc.text.TextFile;
import dev.torc.transport.TlsConfig;
import dev.torc.transport.netty.Pem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code torc kubernetes prepare}: runs before a pod's own command, and turns secrets into the files that it reads. */
@Command(name = "prepare", description = "Write the files that Torc reads, from secrets as Kubernetes mounts them.")
final class PrepareCommand implements Callable<Integer> {
    @Option(names = "--to", required = true, paramLabel = "DIR", description = "gets keys.pem and users.conf")
    private Path to = Path.of("");

    @Option(names = "--tls", paramLabel = "DIR", description = "has tls.crt, tls.key and ca.crt")
    private @Nullable Path tls;

    @Option(names = "--users", paramLabel = "FILE", description = "has a line for each user: its name, then its rules")
    private @Nullable Path users;

    @Option(names = "--secrets", paramLabel = "DIR", description = "has a file for each user, with its password")
    private Path passwords = Path.of("");

    @Mixin
    private Terminal terminal = new Terminal();

    @Override
    public Integer call() {
        try {
            if (tls != null) {
                Files.writeString(to.resolve("keys.pem"), keys(tls));
            }
            if (users != null) {
                Files.writeString(to.resolve("users.conf"), settings(users), ISO_8859_1);
            }
            return ExitCode.OK;
        } catch (IOException e) {
            terminal.fail(e);
            return ExitCode.SOFTWARE;
        }
    }

    /** ZooKeeper wants key and certificate in one file, and cannot read the form of keys that cert-manager writes. */
    private static String keys(Path folder) throws IOException {
        Path authority = folder.resolve("ca.crt");
        if (!Files.exists(authority) || Files.size(authority) == 0) {
            throw new IOException("the secret for TLS has no ca.crt (expected: the certificate of the authority that"
                    + " has signed tls.crt; managers and nodes know each other by it)");
        }
        return Pem.keys(TlsConfig.of(folder.resolve("tls.crt"), folder.resolve("tls.key")));
    }

    private String settings(Path file) throws IOException {
        StringBuilder settings = new StringBuilder();
        for (TextFile.Line line : TextFile.read(file).lines()) {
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
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(password.getBytes(UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }
}
