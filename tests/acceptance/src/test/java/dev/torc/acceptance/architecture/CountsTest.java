package dev.torc.acceptance.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.Project;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No tool, log or page prints "1 keys": the sources put no variable number before a fixed plural. */
class CountsTest {
    private static final List<String> FOLDERS = List.of("app", "services", "tools", "cluster", "node");

    /** A number that is no constant, in Java or JavaScript, and a plural. */
    private static final Pattern FIXED_PLURAL = Pattern.compile(
            "(?:%,?\\d*d|%,?\\.0f|\\{\\}|\\$\\{[^}]*\\}|(?<=[a-z)\\]]) \\+ \") "
                    + "(?:more |whole |invalidated )?(?:keys|nodes|slots|shards|seconds|changes|groups|rows|tags|tables|requests"
                    + "|connections|commands|events|machines|libraries|lines|words|columns|elements|copies)\\b(?![/=])");

    /** Statements with a reply, which programs read, or with a number that is above a limit or breaks a format. */
    private static final Pattern EXEMPT = Pattern.compile("\"[-]?[A-Z_]{3,} |\\(expected: (?:at most|1 to|0 to|up to)"
            + "|_MAX\\b|MalformedException|InvalidValueException|\\bSLOTS\\b|Slots\\.COUNT");

    /** A name and a verb that look like a count. */
    private static final Pattern NO_COUNT = Pattern.compile("Replica \\{\\} copies");

    private static List<String> offences(String source) {
        return Stream.of(source.replaceAll("(?s)/\\*.*?\\*/", "").split("[;{]\n"))
                .map(statement -> statement.replaceAll("\\s+", " "))
                .filter(statement -> FIXED_PLURAL
                                .matcher(NO_COUNT.matcher(statement).replaceAll(""))
                                .find()
                        && !EXEMPT.matcher(statement).find())
                .toList();
    }

    @Test
    void noCountHasAFixedPlural() throws IOException {
        List<String> found = new ArrayList<>();
        for (String folder : FOLDERS) {
            try (Stream<Path> files = Files.walk(Project.ROOT.resolve(folder))) {
                for (Path file : files.filter(path -> path.toString().matches(".*/src/main/.*\\.(java|js)"))
                        .toList()) {
                    offences(Files.readString(file)).forEach(text -> found.add(file.getFileName() + ":" + text + "\n"));
                }
            }
        }

        assertThat(found).as("use Plural, or plural() of dom.js").isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"size() + \" keys\"", "\"%,d nodes\"", "\"after {} seconds\"", "`${number(count)} slots`"})
    void theRuleFindsEachForm(String source) {
        assertThat(offences(source)).hasSize(1);
    }
}
