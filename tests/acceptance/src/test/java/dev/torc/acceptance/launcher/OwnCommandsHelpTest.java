package dev.torc.acceptance.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The launcher runs some commands itself, so it has to explain them itself. */
@Large
@Timeout(300)
class OwnCommandsHelpTest {
    @ParameterizedTest
    @ValueSource(strings = {"test", "lint", "package", "train"})
    void helpExplainsInsteadOfDoingTheWork(String command) throws Exception {
        Launcher.Result result = Launcher.torc(command, "--help");
        assertThat(result.exitCode()).isZero();
        assertThat(result.output()).startsWith("Usage: torc " + command);
    }
}
