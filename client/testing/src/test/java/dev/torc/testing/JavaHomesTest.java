package dev.torc.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.peers.Large;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JavaHomesTest {
    @TempDir
    private Path directory;

    private Path jdk(String version) throws IOException {
        Path home = Files.createDirectories(directory.resolve(version));
        Files.writeString(home.resolve("release"), "IMPLEMENTOR=\"x\"\nJAVA_VERSION=\"" + version + "\"\n");
        return home;
    }

    @Large
    @Test
    void choosesTheFirstRecentJavaOrSaysWhatToInstall() throws IOException {
        List<Path> old = List.of(directory, jdk("1.8.0"), jdk("17.0.9"));
        Path recent = jdk("25.0.1");
        assertThat(JavaHomes.choose(null, List.of(old.getLast(), recent))).startsWith(recent.toString());
        assertThatThrownBy(() -> JavaHomes.choose(null, old)).hasMessageContainingAll("JDK 25", "TORC_JAVA_HOME");
        assertThatThrownBy(() -> JavaHomes.choose(old.getLast().toString(), List.of(recent)))
                .hasMessageContaining("17.0.9 is not one");
    }
}
