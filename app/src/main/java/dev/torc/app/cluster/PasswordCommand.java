package dev.torc.app.cluster;

import dev.torc.app.logging.Logging;
import dev.torc.coordination.CoordinationSettings;
import dev.torc.coordination.TreePassword;
import dev.torc.nodes.NodeAccess;
import dev.torc.terminal.TerminalCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code torc cluster password}: changes {@code cluster-password} while the cluster serves. */
@Command(
        name = "password",
        description = "Rotate the managers' password (cluster-password) without downtime.",
        footer = {
            "",
            "1. torc cluster password --password-file OLD --next NEW     both passwords work now",
            "2. Give the new one to managers, nodes and proxies; see docs/security.md.",
            "3. torc cluster password --password-file NEW                only the new one works"
        })
final class PasswordCommand extends TerminalCommand {
    @Option(names = "--next", paramLabel = "FILE", description = "file with an additional password to accept")
    private @Nullable Path next;

    @Mixin
    private ManagerAccess access = new ManagerAccess();

    @Override
    protected int work() {
        Logging.setLevel("nothing"); // the command's own messages report problems
        try {
            CoordinationSettings settings = access.settings();
            String password = settings.password();
            if (password == null) {
                throw new IOException("no password is given (expected: --password-file)");
            }
            List<String> passwords = new ArrayList<>(List.of(password));
            String added = NodeAccess.firstLine(next);
            if (added != null) {
                requireAccepted(settings, added);
                passwords.add(added);
            }
            TreePassword.set(settings, passwords);
            terminal.println(added == null ? "Only this password works now." : "Both passwords work now.");
            return CommandLine.ExitCode.OK;
        } catch (IOException | IllegalArgumentException e) {
            terminal.fail(String.valueOf(e.getMessage()));
            return CommandLine.ExitCode.SOFTWARE;
        }
    }

    private static void requireAccepted(CoordinationSettings settings, String password) throws IOException {
        List<String> refusing = new CoordinationSettings(
                        settings.servers(), settings.cluster(), password, settings.tls(), settings.timeoutMillis())
                .serversRefusingPassword();
        if (!refusing.isEmpty()) {
            throw new IOException(
                    "the managers on " + String.join(", ", refusing) + " do not accept the next password."
                            + " Put both passwords in their --extra-passwords-file, and send them SIGHUP. A manager that lacks the option needs a restart with it");
        }
    }
}
