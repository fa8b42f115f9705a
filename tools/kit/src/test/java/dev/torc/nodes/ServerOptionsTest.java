package dev.torc.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.terminal.CommandRunner;
import dev.torc.terminal.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

class ServerOptionsTest {
    /** Prints what its options name. It connects to nothing. */
    @Command(name = "copy")
    static final class TwoSides implements Callable<Integer> {
        @Mixin
        ServerOptions from = ServerOptions.side("from", "the source").required().withDatabase();

        @Mixin
        ServerOptions to = ServerOptions.side("to", "the target");

        @Mixin
        Terminal terminal = new Terminal();

        @Override
        public Integer call() throws IOException {
            for (Cluster side : List.of(from.cluster(), to.cluster())) {
                terminal.out()
                        .println(side + " " + side.access().user() + " "
                                + side.access().password());
            }
            terminal.out().flush();
            return 0;
        }
    }

    @Test
    void eachSideHasItsOwnLoginAndOptionsWinOverTheAddress(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("password"), "filed\r\n");
        CommandRunner run = CommandRunner.run(
                new TwoSides(),
                "--from=redis://ann:a@one:1/2",
                "--to=redis://bob:b@two:2",
                "--to=three:3",
                "--to-user=eve",
                "--to-password-file=" + file);
        assertThat(run.out().lines()).containsExactly("one:1/2 ann a", "two:2,three:3 eve filed");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --to=a:1                          | --from is missing
            --from=a:b                        | --from a:b (expected: HOST:PORT
            --from=a --to=redis://b/1         | --to names database 1
            --from=a --to-tls-keys=keys.pem   | --to-tls-trusted is missing
            """)
    void wrongOptionsAreNamed(String arguments, String message) {
        CommandRunner run = CommandRunner.run(new TwoSides(), arguments.split(" "));
        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).startsWith(message);
    }

    @Test
    void theHelpListsEachSidesOptions() {
        assertThat(CommandRunner.run(new TwoSides(), "--help").out())
                .contains("--from=ADDRESS", "--from-user", "--to-password-file", "--to-tls-keys");
    }

    @Test
    void rotatedPasswordsAreReadAgain(@TempDir Path directory) throws IOException {
        Path password = Files.writeString(directory.resolve("password"), "old");
        Path cluster = Files.writeString(directory.resolve("cluster"), "old cluster");
        TwoSides command = new TwoSides();
        CommandRunner.run(
                command,
                "--from=redis://:typed@one:1",
                "--to-password-file=" + password,
                "--to-cluster-password-file=" + cluster);
        NodeAccess first = command.to.cluster().access();
        assertThat(command.to.reread(first)).isEqualTo(first);

        Files.writeString(password, "new");
        Files.writeString(cluster, "new cluster");
        NodeAccess now = command.to.reread(first);
        assertThat(now.password()).isEqualTo("new");
        assertThat(now.secret())
                .isNotEqualTo(first.secret())
                .isEqualTo(command.to.cluster().access().secret());
        assertThat(command.from.reread(command.from.cluster().access()).password())
                .isEqualTo("typed");
    }
}
