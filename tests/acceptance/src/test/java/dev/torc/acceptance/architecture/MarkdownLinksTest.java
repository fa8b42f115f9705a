package dev.torc.acceptance.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.Project;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every relative link in the project's Markdown files leads to a file, and its anchor to a heading there. */
class MarkdownLinksTest {
    private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^ *```.*?^ *```");
    private static final Pattern CODE_SPAN = Pattern.compile("`[^`]*`");
    private static final Pattern HEADING = Pattern.compile("(?m)^#{1,6} +(.+)$");
    private static final Pattern LINK = Pattern.compile("(?:]\\(|<a href=\"|<img src=\")([^\\s\")]+)");
    private static final Pattern URL = Pattern.compile("[a-z]+:.*");

    @Test
    void everyRelativeLinkLeadsSomewhere() throws IOException {
        assertThat(pages(Project.ROOT)).contains(Project.ROOT.resolve("docs/limits.md"));
        assertThat(brokenLinks(Project.ROOT)).isEmpty();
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

    private static List<String> brokenLinks(Path root) throws IOException {
        List<String> broken = new ArrayList<>();
        for (Path page : pages(root)) {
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

    private static boolean leadsSomewhere(Path page, String link) throws IOException {
        String[] parts = link.split("#", 2);
        Path target = parts[0].isEmpty() ? page : page.resolveSibling(parts[0]);
        return Files.exists(target)
                && (parts.length == 1 || !isPage(target) || anchors(target).contains(parts[1]));
    }

    /** Returns the anchors that GitHub gives to a page's headings. It numbers those that repeat. */
    private static Set<String> anchors(Path page) throws IOException {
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

    private static String prose(Path page) throws IOException {
        return CODE_BLOCK.matcher(Files.readString(page)).replaceAll("");
    }

    private static boolean isPage(Path file) {
        return file.toString().endsWith(".md");
    }

    /** Returns the Markdown files below a folder, without those that builds and tools have put there. */
    private static List<Path> pages(Path root) throws IOException {
        List<Path> pages = new ArrayList<>();
        Files.walkFileTree(root, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                String name = String.valueOf(root.relativize(folder).getFileName());
                boolean isOfTools = name.startsWith(".") || name.equals("target") || name.equals("node_modules");
                return isOfTools ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (isPage(file)) {
                    pages.add(file);
                }
                return FileVisitResult.CONTINUE;
            }
        });
        return pages;
    }
}
