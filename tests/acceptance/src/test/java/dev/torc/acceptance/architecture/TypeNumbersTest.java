package dev.torc.acceptance.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.Project;
import dev.torc.values.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The compiler cannot tell that a switch over numbers or a range of them lacks a new type. Constants leave no trace in
 * classes, so this test reads the sources.
 */
class TypeNumbersTest {
    private static final String NUMBER =
            Stream.of(Kind.values()).map(Kind::name).collect(Collectors.joining("|", "Record\\.(", ")\\b"));
    private static final Pattern LISTED =
            Pattern.compile("case Record\\.STRING\\b|(case| [<>]=?) " + NUMBER + "|" + NUMBER + " [<>]");
    private static final Pattern MODULE = Pattern.compile("<module>(.+?)</module>");

    @Test
    void nobodySwitchesOnTheNumbersOfTypesOrComparesTheirOrder() throws IOException {
        List<Path> sources = sources();
        List<Path> offenders = new ArrayList<>();
        for (Path source : sources) {
            if (LISTED.matcher(Files.readString(source)).find()) {
                offenders.add(Project.ROOT.relativize(source));
            }
        }

        assertThat(sources).anyMatch(source -> source.endsWith("Record.java"));
        assertThat(offenders)
                .as("ask ValueType, or switch over it or over Kind")
                .isEmpty();
    }

    @Test
    void theRuleFindsItsOffenders() {
        assertThat(List.of("case Record.LIST ->", "type > Record.HASH", "Record.LIST <= type"))
                .allMatch(LISTED.asPredicate());
        assertThat(List.of("case TYPE_SET -> Record.SET;", "type == Record.HASH"))
                .noneMatch(LISTED.asPredicate());
    }

    private static List<Path> sources() throws IOException {
        List<Path> folders = MODULE.matcher(Files.readString(Project.ROOT.resolve("pom.xml")))
                .results()
                .map(module -> Project.ROOT.resolve(module.group(1)).resolve("src/main/java"))
                .filter(Files::exists)
                .toList();
        List<Path> sources = new ArrayList<>();
        for (Path folder : folders) {
            try (Stream<Path> files = Files.walk(folder)) {
                files.filter(Files::isRegularFile).forEach(sources::add);
            }
        }
        return sources;
    }
}
