package dev.torc.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Large
class UntrainedArchiveTest {
    /** No JVM starts with this flag, and the training is the only JVM that an archive needs. */
    private static final Map<String, String> NO_TRAINING =
            Map.of("TORC_NO_BUILD", "1", "JAVA_TOOL_OPTIONS", "-XX:+NoSuchFlag");

    @Test
    void anArchiveWorksWithoutItsStartUpCache(@TempDir Path folder) throws Exception {
        Packages.requireJars();

        String said = Commands.run(NO_TRAINING, List.of(Packages.LAUNCHER, "package"));

        assertThat(said).contains("the training failed");
        Path archive = Path.of(said.lines().toList().getLast());
        String files =
                Commands.run("tar", "-xvzf", archive.toString(), "-C", folder.toString(), "--strip-components=1");
        Files.delete(archive); // nobody should take it for a release's
        assertThat(files).contains("runtime/torc.jar", "THIRD-PARTY.md").doesNotContain("torc.aot");
        assertThat(Commands.run(folder.resolve("torc").toString(), "--version")).startsWith("torc ");
    }
}
