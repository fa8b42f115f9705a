package dev.torc.terminal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProblemTest {
    @TempDir
    private Path directory;

    @Test
    void saysWhyAFileCannotBeHad() throws IOException {
        Path absent = directory.resolve("absent");
        IOException missing = catchThrowableOfType(IOException.class, () -> Files.readString(absent));
        assertThat(Problem.of(missing)).isEqualTo(absent + ": No such file or directory");
        assertThat(Problem.of(new IOException("cannot read the password file " + absent, missing)))
                .isEqualTo("cannot read the password file " + absent + ": No such file or directory");

        Path file = Files.createFile(directory.resolve("file"));
        IOException taken = catchThrowableOfType(IOException.class, () -> Files.createDirectories(file));
        assertThat(Problem.of(taken)).isEqualTo(file + ": File exists");
        IOException within = catchThrowableOfType(IOException.class, () -> Files.createDirectory(file.resolve("new")));
        assertThat(Problem.of(within)).isEqualTo(file.resolve("new") + ": Not a directory");
    }

    @Test
    void leavesOtherMessagesAsTheyAre() {
        assertThat(Problem.of(new IOException("host:1: connection refused"))).isEqualTo("host:1: connection refused");
    }
}
