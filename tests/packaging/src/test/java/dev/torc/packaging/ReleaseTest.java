package dev.torc.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import dev.torc.peers.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The version and what stops a release. {@code .ci/run} makes the files of one, and tries them. */
class ReleaseTest {
    private static final String RELEASE =
            Commands.ROOT.resolve("scripts/release").toString();
    private static final Pattern DEPENDENCY =
            Pattern.compile("<artifactId>torc-[a-z-]+</artifactId>\\s*<version>(.*?)</version>");

    @TempDir
    Path folder;

    @Test
    void theChartNamesTheVersion() throws Exception {
        assertThat(read("charts/torc/Chart.yaml").lines())
                .contains("version: " + version(), "appVersion: " + version());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "docs/java-client.md",
                "docs/java-frameworks.md",
                "examples/frameworks/pom.xml",
                "examples/frameworks/spring-boot/pom.xml"
            })
    void whatApplicationsCopyNamesTheVersion(String file) throws Exception {
        assertThat(DEPENDENCY.matcher(read(file)).results().map(found -> found.group(1)))
                .containsOnly(version());
    }

    @Test
    void aTagOfAnotherVersionIsRefused() throws Exception {
        assertThat(Commands.fail(List.of(RELEASE, "--tag", "v0.0.7"))).contains("v0.0.7 (expected: v" + version());
    }

    @Test
    void anUnknownPartIsRefused() throws Exception {
        assertThat(Commands.fail(List.of(RELEASE, "rpm"))).contains("rpm (expected: ");
    }

    @Large
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "lib-1.jar   |                                       | licence of org:lib, none",
                "lib-1.jar   | {\"license\": {\"id\": \"AGPL-3.0\"}} | licence of org:lib, AGPL-3.0",
                "other-1.jar | {\"license\": {\"id\": \"MIT\"}}      | other-1.jar is shipped",
                "lib-1.jar   | {\"license\": {\"id\": \"MIT\"}}      | THIRD-PARTY.md is out of date"
            })
    void aLibraryNeedsAnAcceptedLicenceAndItsRow(String jar, String licence, String message) throws Exception {
        Programs.require("python3", "python3");
        Path jars = Files.createDirectory(folder.resolve("lib"));
        Files.createFile(jars.resolve(jar));
        Path bill = Files.writeString(folder.resolve("bom.json"), """
                {"components": [{"group": "org", "name": "lib", "version": "1", "licenses": [%s]}]}
                """.formatted(licence == null ? "" : licence));
        String script = Commands.ROOT.resolve("scripts/licences").toString();

        assertThat(Commands.fail(List.of(script, "--bill=" + bill, "--jars=" + jars)))
                .contains(message);
    }

    private static String version() throws IOException {
        return read(".mvn/maven.config").strip().replace("-Drevision=", "");
    }

    private static String read(String file) throws IOException {
        return Files.readString(Commands.ROOT.resolve(file));
    }
}
