package dev.torc.app.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.terminal.CommandRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Secrets that would give a pod a user without password. ChartPodsTest plays the good ones. */
class PrepareCommandTest {
    @Test
    void anEmptyPasswordStopsThePod(@TempDir Path folder) throws IOException {
        Path users = Files.writeString(folder.resolve("users"), "shop +@all\n");
        Files.writeString(folder.resolve("shop"), "\n");

        CommandRunner run =
                CommandRunner.run(new PrepareCommand(), "--to=" + folder, "--users=" + users, "--secrets=" + folder);

        assertThat(run.exitCode()).isOne();
        assertThat(run.err()).contains("the password of shop is empty");
        assertThat(folder.resolve("users.conf")).doesNotExist();
    }
}
