package dev.torc.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A package reports the commit that it was made from. Here Maven only records the commit that it is given. */
@Large
class PackagedCommitTest {
    @TempDir
    private Path home;

    @BeforeEach
    void copyScripts() throws IOException {
        for (String script : List.of("scripts/build.sh", "torc")) {
            write(script, Files.readString(Commands.ROOT.resolve(script)));
        }
        write("scripts/package.sh", "package() { need_build; }\n");
        write("mvnw", """
                #!/bin/sh
                [ "$1" != --version ] || exit 0
                printf '%s\\n' "$@" | sed -n 's/^-Dtorc.commit=//p' >>builds
                mkdir -p app/target/unchecked/lib && : >app/target/unchecked/torc-app.jar
                """);
        write(".git", "");
        write("jdk/release", "JAVA_VERSION=\"25\"\n");
        write("jdk/bin/git", "#!/bin/sh\necho \"$COMMIT\"\n");
        for (String program : List.of("java", "javac")) {
            write("jdk/bin/" + program, "#!/bin/sh\n");
        }
    }

    @Test
    void aPackageIsRebuiltWhenOnlyTheCommitHasChanged() throws Exception {
        run("package", "0000aaaa-dirty");
        run("package", "0000bbbb");
        run("package", "0000bbbb");

        assertThat(Files.readAllLines(home.resolve("builds"))).containsExactly("0000aaaa-dirty", "0000bbbb");
    }

    @Test
    void otherCommandsKeepTheirBuild() throws Exception {
        run("package", "0000aaaa");
        run("train", "0000bbbb");

        assertThat(Files.readAllLines(home.resolve("builds"))).containsExactly("0000aaaa");
    }

    private void run(String command, String commit) throws Exception {
        Commands.run(
                Map.of(),
                List.of(
                        "env",
                        "-i",
                        "PATH=" + home + "/jdk/bin:" + System.getenv("PATH"),
                        "JAVA_HOME=" + home.resolve("jdk"),
                        "COMMIT=" + commit,
                        home.resolve("torc").toString(),
                        command));
    }

    private void write(String name, String text) throws IOException {
        Path file = home.resolve(name);
        Files.createDirectories(file.getParent());
        assertThat(Files.writeString(file, text).toFile().setExecutable(true)).isTrue();
    }
}
