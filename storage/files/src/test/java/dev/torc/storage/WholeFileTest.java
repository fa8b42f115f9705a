package dev.torc.storage;

import static java.nio.file.attribute.PosixFilePermission.OWNER_READ;
import static java.nio.file.attribute.PosixFilePermission.OWNER_WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WholeFileTest {
    @Test
    void aWriteThatFailsLeavesTheOldContentAndDoesNotHinderTheNext(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("state"), "old");

        assertThatThrownBy(() -> WholeFile.writePrivate(file, out -> {
                    out.write(new byte[100]);
                    throw new IOException("full");
                }))
                .hasMessage("full");
        assertThat(file).hasContent("old");

        WholeFile.write(file, new byte[] {'n'});
        assertThat(file).hasContent("n");
        assertThat(folder.toFile().list()).containsExactly("state");
    }

    @Test
    void aPrivateFileDoesNotInheritThePermissionsOfAnOldDraft(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("users");
        Files.writeString(folder.resolve("users.part"), "readable");

        WholeFile.writePrivate(file, out -> out.write('n'));

        assertThat(Files.getPosixFilePermissions(file)).containsOnly(OWNER_READ, OWNER_WRITE);
    }
}
