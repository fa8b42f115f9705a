package dev.torc.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class JvmOptionsTest {
    private static final Pattern DIRECTIVE = Pattern.compile("(?m)^-XX:CompileCommand=\\w+,(.+)::(.+)$");

    /** The JVM ignores a directive for a method that was renamed, and only a benchmark would show it. */
    @Test
    void compilerDirectivesNameMethodsThatExist() throws Exception {
        String options = Files.readString(Path.of("src/main/jvm/server.options"));
        List<MatchResult> directives = DIRECTIVE.matcher(options).results().toList();
        assertThat(directives).isNotEmpty();
        for (MatchResult directive : directives) {
            Class<?> type = Class.forName(directive.group(1), false, getClass().getClassLoader());
            assertThat(type.getDeclaredMethods())
                    .as(directive.group())
                    .extracting(Method::getName)
                    .contains(directive.group(2));
        }
    }
}
