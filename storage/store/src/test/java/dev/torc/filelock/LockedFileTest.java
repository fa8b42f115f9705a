package dev.torc.filelock;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Large
class LockedFileTest {
    @TempDir
    Path folder;

    /** Tries to lock the file in its first argument with the option in its second, and prints whether it could. */
    static final class OtherProcess {
        public static void main(String[] args) throws IOException {
            System.out.print(LockedFile.tryOpen(Path.of(args[0]), Set.of(StandardOpenOption.valueOf(args[1]))) != null);
        }
    }

    private static boolean anotherProcessLocks(Path file, StandardOpenOption option) throws Exception {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        OtherProcess.class.getName(),
                        file.toString(),
                        option.name())
                .start();
        String answer = process.inputReader().readLine();
        assertThat(process.waitFor()).isZero();
        return Boolean.parseBoolean(answer);
    }

    private static @Nullable LockedFile own(Path file) throws IOException {
        return LockedFile.tryOpen(file, Set.of(CREATE, WRITE));
    }

    @Test
    void theLockOutlivesARefusedSecondOwnerInThisProcess() throws Exception {
        Path file = folder.resolve("lock");
        try (LockedFile first = own(file)) {
            assertThat(first).isNotNull();

            assertThat(own(file)).isNull();
            assertThat(own(Files.createSymbolicLink(folder.resolve("alias"), file)))
                    .isNull();

            assertThat(anotherProcessLocks(file, WRITE)).isFalse();
        }
        assertThat(anotherProcessLocks(file, WRITE)).isTrue();
    }

    @Test
    void aReaderKeepsOnlyWritersOut() throws Exception {
        Path file = Files.createFile(folder.resolve("lock"));
        try (LockedFile reader = LockedFile.tryOpen(file, Set.of(READ))) {
            assertThat(reader).isNotNull();
            assertThat(anotherProcessLocks(file, READ)).isTrue();
            assertThat(anotherProcessLocks(file, WRITE)).isFalse();
        }
    }

    @Test
    void aSecondCloseLeavesTheNextOwnerAlone() throws IOException {
        Path file = folder.resolve("lock");
        LockedFile first = own(file);
        first.close();
        try (LockedFile next = own(file)) {
            first.close();

            assertThat(next).isNotNull();
            assertThat(own(file)).isNull();
        }
    }

    @Test
    void theOwnerLearnsThatItsFileWasReplaced() throws IOException {
        Path file = folder.resolve("lock");
        try (LockedFile owner = own(file)) {
            assertThat(owner.hasItsName()).isTrue();
            Files.delete(file);
            assertThat(owner.hasItsName()).isFalse();
            Files.createFile(file);
            assertThat(owner.hasItsName()).isFalse();
        }
    }
}
