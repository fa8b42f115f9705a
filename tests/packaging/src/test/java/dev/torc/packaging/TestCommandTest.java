package dev.torc.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code ./torc test} does around Maven. It runs in a copy of its scripts, whose Maven prints its variables. */
@SuppressWarnings("NullAway.Init")
class TestCommandTest {
    private Path home;

    @BeforeEach
    void copyScripts(@TempDir Path folder) throws IOException {
        home = folder.toRealPath();
        for (String script : List.of("torc", "build/build.sh", "build/programs.sh")) {
            write(script, Files.readString(Commands.ROOT.resolve(script)));
        }
        write("mvnw", "#!/bin/sh\nenv\n");
        write("app/target/runtime/torc.jar", "");
    }

    @Test
    void testsFindTheProgramsThatCiHasInstalled() throws Exception {
        Path redis = write(".torc/newer-redis/bin/redis-server", "");
        write(".torc/valkey/bin/valkey-server", "");

        assertThat(run("TORC_VALKEY=/my/valkey"))
                .contains("TORC_NEWER_REDIS=" + redis, "TORC_VALKEY=/my/valkey")
                .contains("PATH=%s:%2$s/.torc/programs/bin:%2$s/.torc/programs-kubernetes/bin"
                        .formatted(System.getenv("PATH"), home))
                .noneMatch(line -> line.startsWith("TORC_REDIS_PY="));
    }

    /** Surefire writes these three forms for a skipped class, a skipped method, and a test that is disabled. */
    @Test
    void skippedClassesAndMethodsAreNamed() throws Exception {
        Path report = write("script/target/surefire-reports/TEST-all.xml", """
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
                """.formatted(
                        "org.opentest4j.TestAbortedException: Assumption failed: it's missing"));
        Files.setLastModifiedTime(report, FileTime.from(Instant.now().plus(Duration.ofHours(1))));

        assertThat(run("CI="))
                .filteredOn(line -> line.startsWith("torc: skipped"))
                .containsExactly("torc: skipped, since it's missing: WholeTest PartTest");
    }

    private List<String> run(String variable) throws Exception {
        List<String> command = List.of(
                "env",
                "-i",
                "PATH=" + System.getenv("PATH"),
                "JAVA_HOME=" + System.getProperty("java.home"),
                "TORC_NO_BUILD=1",
                variable,
                home.resolve("torc").toString(),
                "test");
        return Commands.run(Map.of(), command).lines().toList();
    }

    private Path write(String name, String text) throws IOException {
        Path file = home.resolve(name);
        Files.createDirectories(file.getParent());
        assertThat(Files.writeString(file, text).toFile().setExecutable(true)).isTrue();
        return file;
    }
}
