package dev.torc.acceptance.versions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.Build;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A format does not change without its version. Each format level from 3 on has its description in a golden file. */
class FormatVersionsTest {
    static final String FILE = "formats.txt";

    @Test
    void theFormatsAreThoseOfTodaysLevel(@TempDir Path home) throws Exception {
        assertThat(FormatDescription.ofToday(home))
                .as("A format has changed. Follow \"A format\" in CONTRIBUTING.md")
                .isEqualTo(Files.readString(Build.TODAY.golden().resolve(FILE)));
    }

    @Test
    void aVersionMeansTheSameInAllLevels() throws IOException {
        StringBuilder all = new StringBuilder();
        for (Build build : Build.values()) {
            Path file = build.golden().resolve(FILE);
            all.append(Files.exists(file) ? Files.readString(file) : "");
        }

        assertThat(ambiguousVersions(all.toString())).isEmpty();
        assertThat(ambiguousVersions(all + all.toString().replace("EVICTED", "EVICTED, ADDED")))
                .isNotEmpty()
                .allMatch(version -> version.startsWith("journal: "));
    }

    /** Origins need no new journal version, because they use only what level 6 accepts. */
    @Test
    void theLastReleaseAcceptsTheSameEffectsAndExtensions() throws IOException {
        assertThat(accepted(Build.TODAY)).hasSize(2).isEqualTo(accepted(Build.SIXTH));
    }

    private static List<String> accepted(Build build) throws IOException {
        return Files.readAllLines(build.golden().resolve(FILE)).stream()
                .filter(line -> line.startsWith("accepted "))
                .toList();
    }

    /** Returns the headings, each a format and a version, that occur with different sections. */
    private static List<String> ambiguousVersions(String descriptions) {
        Map<String, Long> meanings = Stream.of(descriptions.split("\n# "))
                .filter(section -> !section.isBlank())
                .distinct()
                .collect(Collectors.groupingBy(
                        section -> section.substring(0, section.indexOf('\n')), Collectors.counting()));
        return meanings.keySet().stream()
                .filter(heading -> meanings.get(heading) > 1)
                .toList();
    }
}
