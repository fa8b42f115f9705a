package dev.torc.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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

/** What {@code ./torc test} and {@code lint} ask of Maven and the runner, which here only print their arguments. */
@Large
class TestCommandTest {
    private Path home;

    @BeforeEach
    void copyScripts(@TempDir Path folder) throws IOException {
        home = folder.toRealPath();
        for (String script : List.of("build.sh", "test.sh", "lint.sh", "programs.sh", "../torc")) {
            write("scripts/" + script, Files.readString(Commands.ROOT.resolve("scripts/" + script)));
        }
        write("mvnw", """
                #!/bin/sh
                echo "maven $*"
                case $* in *-Panalysis*) echo '[ERROR] a finding'; exit ${ANALYSIS-0} ;; *package*) exit ${BUILD-0} ;; esac
                """);
        write("lua/pom.xml", "");
        write("jdk/release", "JAVA_VERSION=\"25\"\n");
        write("jdk/bin/java", "#!/bin/sh\nprintf '%s\\n' \"$@\"\nenv\nexit ${TESTS-0}\n");
        for (String program : List.of("javac", "shellcheck", "ruff")) {
            write("jdk/bin/" + program, "#!/bin/sh\n");
        }
    }

    @Test
    void theQuickRunLeavesOutTheLargeTestsAndSaysSoLast() throws Exception {
        List<String> lines = run("CI=");

        assertThat(lines).contains("--quick", "--modules=lua", "-Dtorc.quick=true");
        assertThat(lines.getLast()).contains("./torc test --all");
        assertThat(home.resolve(".torc/build.log")).content().contains("-pl !tests/");
        assertThat(home.resolve(".torc/lint.log")).doesNotExist();
    }

    @Test
    void theLargeRunRepeatsNothingOfTheQuickOne() throws Exception {
        assertThat(run("CI=", "--large")).contains("--large", "-Dtorc.brief=true");
        assertThat(home.resolve(".torc/lint.log")).doesNotExist();
    }

    @Test
    void allHasBothSizesAllUpgradesAndTheStaticChecks() throws Exception {
        assertThat(run("CI=", "--all", "-Dtorc.steps=it's $a *"))
                .contains("--all", "-Dtorc.steps=it's $a *")
                .doesNotContain("-Dtorc.brief=true");
        assertThat(home.resolve(".torc/lint.log")).content().contains("-Panalysis");
    }

    @Test
    void aNamedTestRunsInFull() throws Exception {
        write("lua/src/test/java/SomeTest.java", "");

        assertThat(run("CI=", "--large", "SomeTest"))
                .contains("--name=SomeTest")
                .doesNotContain("-Dtorc.brief=true");
    }

    @Test
    void aTestIsFoundByItsName() throws Exception {
        for (String module : List.of("storage/store", "lua")) {
            write(module + "/pom.xml", "");
        }
        write("storage/store/src/test/java/dev/torc/store/ModelTest.java", "");
        write("lua/src/test/java/dev/torc/script/ModelTest.java", "");

        assertThat(run("CI=", "ModelTest#a*")).contains("--all", "--modules=lua,storage/store", "--name=ModelTest#a*");
        assertThat(run("CI=", "dev.torc.script.ModelTest")).contains("--modules=lua");
        assertThat(run("CI=", "-pl", "lua", "-am", "-Dtest=ModelTest")).contains("--modules=lua", "--name=ModelTest");
        assertThat(run("CI=", "storage/store/")).contains("--quick", "--modules=storage/store");
        assertThatThrownBy(() -> run("CI=", "MotelTest")).hasMessageContaining("no test is named MotelTest");
    }

    @Test
    void aFindingAFailedBuildOrAFailedTestFailsTheRun() {
        assertThatThrownBy(() -> run("ANALYSIS=1", "--all"))
                .hasMessageContaining("[ERROR] a finding")
                .hasMessageNotContaining("passed in");
        assertThatThrownBy(() -> run("BUILD=1")).hasMessageContaining("the build failed");
        assertThatThrownBy(() -> run("TESTS=1"))
                .hasMessageContaining("FAILED after")
                .hasMessageNotContaining("passed in");
    }

    @Test
    void largeTestsFindTheInstalledPrograms() throws Exception {
        Path redis = write(".torc/newer-redis/bin/redis-server", "");
        write(".torc/valkey/bin/valkey-server", "");

        assertThat(run("TORC_VALKEY=/my/valkey", "--all"))
                .contains("TORC_NEWER_REDIS=" + redis, "TORC_VALKEY=/my/valkey")
                .contains("PATH=%2$s/jdk/bin:%1$s:%2$s/.torc/programs/bin:%2$s/.torc/programs-kubernetes/bin"
                        .formatted(System.getenv("PATH"), home))
                .noneMatch(line -> line.startsWith("TORC_REDIS_PY="));
    }

    private List<String> run(String variable, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of(
                "env",
                "-i",
                "PATH=" + home + "/jdk/bin:" + System.getenv("PATH"),
                "JAVA_HOME=" + home.resolve("jdk"),
                "TORC_NO_BUILD=1",
                variable,
                home.resolve("torc").toString(),
                "test"));
        command.addAll(List.of(arguments));
        return Commands.run(Map.of(), command).lines().toList();
    }

    private Path write(String name, String text) throws IOException {
        Path file = home.resolve(name).normalize();
        Files.createDirectories(file.getParent());
        assertThat(Files.writeString(file, text).toFile().setExecutable(true)).isTrue();
        return file;
    }
}
