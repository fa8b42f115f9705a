package dev.torc.acceptance.architecture;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.Project;
import dev.torc.peers.Large;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Every relative link in a Markdown file leads to a file, and its anchor to a heading there: in the sources, and in
 * what {@code ./torc package} packs. The sources are not packed, so a page in {@code docs/} names their files without a
 * link.
 */
class MarkdownLinksTest {
    private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^ *```.*?^ *```");
    private static final Pattern CODE_SPAN = Pattern.compile("`[^`]*`");
    private static final Pattern HEADING = Pattern.compile("(?m)^#{1,6} +(.+)$");
    private static final Pattern LINK = Pattern.compile("(?:]\\(|<a href=\"|<img src=\")([^\\s\")]+)");
    private static final Pattern URL = Pattern.compile("[a-z]+:.*");

    /** The pages in this folder link as from the archive's top, where they are packed. */
    private static final String ONLY_PACKED = "app/src/main/archive/";

    /** Lays out the folder of the archive and the image, and the Debian package. No jar is needed for that. */
    private static final String PACK = """
            home=$1 work=$2 runtime=$2/runtime flags=$1/app/src/main/jvm
            . "$home/scripts/package.sh"
            mkdir -p "$runtime/lib" "$stage/deb"
            : >"$runtime/torc.jar"
            copy_torc "$stage/bundle"
            cd "$stage/deb"
            lay_out_deb
            """;

    private final Map<Path, Set<String>> anchorsByPage = new HashMap<>();

    @Test
    void everyRelativeLinkLeadsSomewhere() throws IOException {
        assertThat(Pages.below(Project.ROOT)).contains(Project.ROOT.resolve("docs/limits.md"));
        assertThat(brokenLinks(Project.ROOT))
                .filteredOn(link -> !link.startsWith(ONLY_PACKED))
                .isEmpty();
    }

    @Large
    @Test
    void linksOfThePackedPagesLeadToPackedFiles(@TempDir Path work) throws Exception {
        Process packing = new ProcessBuilder("sh", "-ec", PACK, "sh", Project.ROOT.toString(), work.toString())
                .redirectErrorStream(true)
                .start();
        String said = new String(packing.getInputStream().readAllBytes(), UTF_8);
        assertThat(packing.waitFor()).as(said).isZero();

        Path packed = work.resolve("package");
        assertThat(Pages.below(packed))
                .contains(packed.resolve("bundle/README.md"), packed.resolve("deb/usr/share/doc/torc/docs/limits.md"));
        assertThat(brokenLinks(packed)).isEmpty();
    }

    @Test
    void missingFilesAndHeadingsAreFound(@TempDir Path root) throws IOException {
        Files.writeString(root.resolve("b.md"), "# How `old`, then?\n## Twice\n## Twice\n```\n# comment\n```\n");
        Files.writeString(root.resolve("a.md"), """
                # Top
                [good](b.md#how-old-then) [good](b.md#twice-1) [good](#top) [good](https://example.org) `a[0](x)`
                [bad](c.md) [bad](#twice) [bad over
                two lines](b.md#comment) <img src="d.png">
                """);

        assertThat(brokenLinks(root))
                .containsExactly("a.md: c.md", "a.md: #twice", "a.md: b.md#comment", "a.md: d.png");
    }

    private List<String> brokenLinks(Path root) throws IOException {
        List<String> broken = new ArrayList<>();
        for (Path page : Pages.below(root)) {
            Matcher links = LINK.matcher(CODE_SPAN.matcher(prose(page)).replaceAll(""));
            while (links.find()) {
                String link = links.group(1);
                if (!URL.matcher(link).matches() && !leadsSomewhere(page, link)) {
                    broken.add(root.relativize(page) + ": " + link);
                }
            }
        }
        return broken;
    }

    private boolean leadsSomewhere(Path page, String link) {
        String[] parts = link.split("#", 2);
        Path target = parts[0].isEmpty() ? page : page.resolveSibling(parts[0]);
        return Files.exists(target)
                && (parts.length == 1
                        || !Pages.isPage(target)
                        || anchorsByPage
                                .computeIfAbsent(target.normalize(), MarkdownLinksTest::anchors)
                                .contains(parts[1]));
    }

    /** Returns the anchors that GitHub gives to a page's headings. It numbers those that repeat. */
    private static Set<String> anchors(Path page) {
        Set<String> anchors = new HashSet<>();
        Matcher headings = HEADING.matcher(prose(page));
        while (headings.find()) {
            String name = headings.group(1)
                    .strip()
                    .toLowerCase(Locale.ROOT)
                    .replaceAll("]\\([^)]*\\)|[^\\p{L}\\p{N}_ -]", "")
                    .replace(' ', '-');
            String anchor = name;
            for (int repeat = 1; !anchors.add(anchor); repeat++) {
                anchor = name + "-" + repeat;
            }
        }
        return anchors;
    }

    private static String prose(Path page) {
        try {
            return CODE_BLOCK.matcher(Files.readString(page)).replaceAll("");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
