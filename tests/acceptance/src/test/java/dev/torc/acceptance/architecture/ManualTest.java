package dev.torc.acceptance.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.Project;
import dev.torc.peers.Large;
import dev.torc.peers.Programs;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Facts that have one page of the manual as their home. */
class ManualTest {
    /** Hexadecimal digits with a letter and a number among them. In a position or a UUID they follow a hyphen. */
    private static final Pattern COMMIT_HASH =
            Pattern.compile("(?<![\\w-])(?=\\d*[a-f])(?=[a-f]*\\d)[0-9a-f]{7,12}(?![\\w-])");

    private static final Pattern ROW_OF_FIGURES =
            Pattern.compile("(?m)^\\| \\[[^]]+]\\(docs/benchmarks.md#(?<anchor>[a-z-]+)\\)[^|]*(?<cells>.*)$");
    private static final Pattern NUMBER = Pattern.compile("\\d+(\\.\\d+)?");

    @Test
    void onlyThePageOfVersionsNamesCommits() throws IOException {
        Path versions = Project.ROOT.resolve("docs/format/versions.md");

        assertThat(found(COMMIT_HASH, Files.readString(versions))).isNotEmpty();
        List<String> elsewhere = new ArrayList<>();
        for (Path page : Pages.below(Project.ROOT)) {
            if (!page.equals(versions)) {
                found(COMMIT_HASH, Files.readString(page)).forEach(hash -> elsewhere.add(page + ": " + hash));
            }
        }
        assertThat(elsewhere).as("name a release by its format level").isEmpty();
    }

    @Test
    void theReadmeRoundsTheFiguresOfTheSectionsThatItLinks() throws IOException {
        String benchmarks = Files.readString(Project.ROOT.resolve("docs/benchmarks.md"));
        List<MatchResult> rows = ROW_OF_FIGURES
                .matcher(Files.readString(Project.ROOT.resolve("README.md")))
                .results()
                .toList();

        assertThat(rows).hasSizeBetween(1, 8);
        for (MatchResult row : rows) {
            List<BigDecimal> measured = numbers(section(benchmarks, row.group("anchor")));
            for (BigDecimal figure : numbers(row.group("cells"))) {
                assertThat(measured)
                        .as(row.group())
                        .map(exact -> exact.setScale(figure.scale(), RoundingMode.HALF_UP))
                        .contains(figure);
            }
        }
    }

    /** Returns the text from the heading with this anchor up to the next heading. */
    private static String section(String page, String anchor) {
        return Pattern.compile("(?m)^#+ ")
                .splitAsStream(page)
                .filter(text -> text.toLowerCase(Locale.ROOT).replace(' ', '-').startsWith(anchor + "\n"))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no heading for #" + anchor));
    }

    private static List<BigDecimal> numbers(String text) {
        return found(NUMBER, text.replace(",", "")).stream()
                .map(BigDecimal::new)
                .toList();
    }

    private static List<String> found(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(MatchResult::group).toList();
    }

    @Large
    @Test
    void theSiteBuildsAndListsEveryPage(@TempDir Path site) throws Exception {
        Programs.require("mkdocs", "mkdocs-material");
        Process build = new ProcessBuilder("mkdocs", "build", "--strict", "--site-dir", site.toString())
                .directory(Project.ROOT.toFile())
                .redirectErrorStream(true)
                .start();
        String output = build.inputReader().readAllAsString();

        assertThat(build.waitFor()).as(output).isZero();
        assertThat(output).doesNotContain("not included in the");
        assertThat(site.resolve("search/search_index.json")).content().contains("stampede");
    }
}
