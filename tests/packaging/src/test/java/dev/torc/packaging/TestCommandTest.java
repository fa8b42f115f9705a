package dev.torc.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.peers.Large;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code ./torc test} does around Maven. It runs in a copy of its scripts, whose Maven prints what it gets. */
@Large
@SuppressWarnings("NullAway.Init")
class TestCommandTest {
    private Path home;

    @BeforeEach
    void copyScripts(@TempDir Path folder) throws IOException {
        home = folder.toRealPath();
        for (String script : List.of("torc", "scripts/build.sh", "scripts/test.sh", "scripts/programs.sh")) {
            write(script, Files.readString(Commands.ROOT.resolve(script)));
        }
        write("mvnw", """
                #!/bin/sh
                echo "maven $*"
                env
                case $* in *-Panalysis*) echo '[ERROR] a finding'; exit ${ANALYSIS-0} ;; *verify*) exit ${TESTS-0} ;; esac
                """);
        write("app/target/runtime/torc.jar", "");
    }

    @Test
    void theQuickRunLeavesOutTheLargeTestsAndSaysSoLast() throws Exception {
        report("""
                <testsuite xmlns:xsi="x" version="3" name="dev.torc.FastTest" time="2.5" tests="1">
                <testcase name="a" classname="dev.torc.FastTest" time="2.5"/>
                <testsuite xmlns:xsi="x" version="3" name="dev.torc.SlowTest" time="10.1" tests="2">
                <testcase name="b" classname="dev.torc.SlowTest" time="10.1"/>
                <testcase name="c" classname="dev.torc.SlowTest" time="0"><skipped message="disabled"/></testcase>
                """);

        List<String> lines = run("CI=");

        assertThat(lines)
                .anyMatch(line -> line.contains("verify -DexcludedGroups=large -Dtorc.quick=true -pl !tests/"))
                .containsSequence("    10  dev.torc.SlowTest", "     2  dev.torc.FastTest");
        assertThat(lines.getLast()).startsWith("torc: 2 tests passed in ").contains("Left out: ", "./torc test --all");
        assertThat(home.resolve(".torc/analysis.log")).content().contains("-Panalysis");
    }

    @Test
    void theLargeRunRepeatsNothingOfTheQuickOne() throws Exception {
        assertThat(run("CI=", "--large")).anyMatch(line -> line.endsWith("verify -Dgroups=large"));
        assertThat(home.resolve(".torc/analysis.log")).doesNotExist();
    }

    @Test
    void allHasBothSizesAndTheStaticChecks() throws Exception {
        assertThat(run("CI=", "--all", "-Dtorc.seed=7")).anyMatch(line -> line.endsWith("verify -Dtorc.seed=7"));
        assertThat(home.resolve(".torc/analysis.log")).content().contains("-Panalysis");
    }

    @Test
    void aTestIsFoundByItsName() throws Exception {
        for (String module : List.of("storage/store", "lua")) {
            write(module + "/pom.xml", "");
        }
        write("storage/store/src/test/java/dev/torc/store/ModelTest.java", "");
        write("lua/src/test/java/dev/torc/script/ModelTest.java", "");
        report("<testcase name=\"a\" classname=\"dev.torc.store.ModelTest\"/>");

        assertThat(run("CI=", "ModelTest#a*", "-Dtorc.seed=7"))
                .anyMatch(line -> line.matches(".* -pl lua,storage/store -am -Dtest=ModelTest#a\\* .* -Dtorc.seed=7"));
        assertThat(run("CI=", "dev.torc.script.ModelTest")).anyMatch(line -> line.contains(" -pl lua -am "));
    }

    @Test
    void aNameThatMatchesNothingIsNoSuccess() throws Exception {
        write("lua/pom.xml", "");
        write("lua/src/test/java/ModelTest.java", "");

        assertThatThrownBy(() -> run("CI=", "MotelTest")).hasMessageContaining("no test is named MotelTest");
        assertThatThrownBy(() -> run("CI=", "ModelTest#b")).hasMessageContaining("no test matches ModelTest#b");
    }

    @Test
    void aFindingOrAFailedTestFailsTheRun() {
        assertThatThrownBy(() -> run("ANALYSIS=1"))
                .hasMessageContainingAll("[ERROR] a finding", "NullAway has failed")
                .hasMessageNotContaining("passed in");
        assertThatThrownBy(() -> run("TESTS=1")).hasMessageContaining("verify").hasMessageNotContaining("passed in");
    }

    @Test
    void largeTestsFindTheInstalledPrograms() throws Exception {
        Path redis = write(".torc/newer-redis/bin/redis-server", "");
        write(".torc/valkey/bin/valkey-server", "");

        assertThat(run("TORC_VALKEY=/my/valkey", "--all"))
                .contains("TORC_NEWER_REDIS=" + redis, "TORC_VALKEY=/my/valkey")
                .contains("PATH=%s:%2$s/.torc/programs/bin:%2$s/.torc/programs-kubernetes/bin"
                        .formatted(System.getenv("PATH"), home))
                .noneMatch(line -> line.startsWith("TORC_REDIS_PY="));
    }

    /** Surefire writes these three forms for a skipped class, a skipped method, and a test that is disabled. */
    @Test
    void skippedClassesAndMethodsAreNamed() throws Exception {
        report("""
                <testcase name="a" classname="dev.torc.WholeTest" time="0.0">
                  <skipped type="org.opentest4j.TestAbortedException"><![CDATA[%1$s
                  at dev.torc.WholeTest.start(WholeTest.java:1)
                ]]></skipped>
                </testcase>
                <testcase name="b" classname="dev.torc.PartTest" time="0.0">
                  <skipped message="Assumption failed: it&apos;s missing" type="org.opentest4j.TestAbortedException"><![CDATA[%1$s
                ]]></skipped>
                </testcase>
                <testcase name="c" classname="dev.torc.SlowTest" time="0.0">
                  <skipped message="slow"/>
                  <system-out><![CDATA[log: a line]]></system-out>
                </testcase>
                """.formatted("org.opentest4j.TestAbortedException: Assumption failed: it's missing"));

        assertThat(run("CI="))
                .filteredOn(line -> line.startsWith("torc: skipped"))
                .containsExactly("torc: skipped, since it's missing: WholeTest PartTest");
    }

    /** Writes a report that counts as one of the next run. */
    private void report(String xml) throws IOException {
        Path report = write("lua/target/surefire-reports/TEST-all.xml", xml);
        Files.setLastModifiedTime(report, FileTime.from(Instant.now().plus(Duration.ofHours(1))));
    }

    private List<String> run(String variable, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of(
                "env",
                "-i",
                "PATH=" + System.getenv("PATH"),
                "JAVA_HOME=" + System.getProperty("java.home"),
                "TORC_NO_BUILD=1",
                variable,
                home.resolve("torc").toString(),
                "test"));
        command.addAll(List.of(arguments));
        return Commands.run(Map.of(), command).lines().toList();
    }

    private Path write(String name, String text) throws IOException {
        Path file = home.resolve(name);
        Files.createDirectories(file.getParent());
        assertThat(Files.writeString(file, text).toFile().setExecutable(true)).isTrue();
        return file;
    }
}
