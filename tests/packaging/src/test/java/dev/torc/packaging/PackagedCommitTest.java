package dev.torc.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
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
    void createRepository() throws Exception {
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
        write("jdk/release", "JAVA_VERSION=\"25\"\n");
        for (String program : List.of("java", "javac")) {
            write("jdk/bin/" + program, "#!/bin/sh\n");
        }
        write("README", "first");
        run("git", "init");
        run("git", "add", "README");
    }

    @Test
    void aPackageIsRebuiltWhenOnlyTheCommitHasChanged() throws Exception {
        String first = commit();
        write("README", "second");
        run("./torc", "package");
        String second = commit();
        run("./torc", "package");
        run("./torc", "package");

        assertThat(Files.readAllLines(home.resolve("builds"))).containsExactly(first + "-dirty", second);
    }

    @Test
    void otherCommandsKeepTheirBuild() throws Exception {
        String first = commit();
        run("./torc", "package");
        write("README", "second");
        commit();
        run("./torc", "train");

        assertThat(Files.readAllLines(home.resolve("builds"))).containsExactly(first);
    }

    private String commit() throws Exception {
        run("git", "-c", "user.name=test", "-c", "user.email=test@example.com", "commit", "-am", "test");
        return run("git", "rev-parse", "--short=8", "HEAD").strip();
    }

    private String run(String... words) throws Exception {
        List<String> command = new ArrayList<>(List.of("env", "-i", "-C", home.toString()));
        command.add("PATH=" + home + "/jdk/bin:" + System.getenv("PATH"));
        command.add("JAVA_HOME=" + home.resolve("jdk"));
        command.addAll(List.of(words));
        return Commands.run(Map.of(), command);
    }

    private void write(String name, String text) throws IOException {
        Path file = home.resolve(name);
        Files.createDirectories(file.getParent());
        assertThat(Files.writeString(file, text).toFile().setExecutable(true)).isTrue();
    }
}
